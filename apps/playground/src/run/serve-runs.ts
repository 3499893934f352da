// The worker's side: runs what the page asks for, keeps the story of it, and reports how it ended.

import {
  simulate,
  SimulationFailure,
  type SimulationOptions,
  type SimulationStep,
} from "@quorate/simulator";
import { narrate } from "./narrate.ts";
import type { FinishedRun, Outcome, RunOptions, ShownStep, WorkerReport } from "./report.ts";

/** How many of the latest steps are kept. */
const MAX_STEPS = 20_000;
/** Interval of progress reports, in steps. */
const PROGRESS_STEPS = 2_000;

/** Code that a link can never bring along. */
type Cluster<Query, Answer, Result> = Pick<
  SimulationOptions<Query, Answer, Result>,
  "stateMachine" | "workload"
>;

/** Waits for the one run that this worker is for. */
export function serveRuns<Query, Answer, Result>(cluster: Cluster<Query, Answer, Result>): void {
  addEventListener(
    "message",
    ({ data }: MessageEvent<RunOptions>) => void run({ ...data, ...cluster }),
  );
}

async function run<Query, Answer, Result>(
  options: SimulationOptions<Query, Answer, Result>,
): Promise<void> {
  const steps: ShownStep[] = [];
  let forgotten = 0;
  const forget = () => (forgotten += steps.splice(0, steps.length - MAX_STEPS).length);
  const latestNodes = () => steps.at(-1)?.nodes ?? [];
  const onStep = (step: SimulationStep): void => {
    steps.push(narrate(step, latestNodes()));
    if (steps.length % PROGRESS_STEPS === 0) send({ type: "running", atMs: step.atMs });
    if (steps.length >= 2 * MAX_STEPS) forget();
  };
  const finish = (
    outcome: Outcome,
    { settings, script }: Pick<FinishedRun, "settings" | "script">,
  ): void => {
    forget();
    send({ type: "finished", run: { outcome, settings, script, steps, forgotten } });
  };
  try {
    const result = await simulate({ ...options, onStep, shrinkRuns: 0 });
    const { simulatedMs, recoveryMs, traceHash, committed, operations } = result;
    finish({ type: "held", simulatedMs, recoveryMs, traceHash, committed, operations }, result);
  } catch (error) {
    if (!(error instanceof SimulationFailure))
      return send({ type: "refused", message: String(error) });
    const { property, finding, atMs } = error;
    const line = { kind: "broken", text: `${property} does not hold: ${finding}` } as const;
    steps.push({ atMs, lines: [line], arrows: [], nodes: latestNodes() });
    finish({ type: "broken", property, finding, atMs }, error);
  }
}

function send(report: WorkerReport): void {
  postMessage(report, { transfer: [] });
}
