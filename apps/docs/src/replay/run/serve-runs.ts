// The code of the worker. It runs the simulation that the page requests, describes each step, and
// reports the result.

import {
  simulate,
  SimulationFailure,
  type SimulationOptions,
  type SimulationStep,
} from "@quorate/simulator";
import { narrate } from "./narrate.ts";
import type { FinishedRun, Ending, RunOptions, ShownStep, WorkerReport } from "./report.ts";

/** How many of the latest steps are kept. */
const MAX_STEPS = 20_000;
/** Interval of progress reports, in steps. */
const PROGRESS_STEPS = 2_000;

/** The options that are code, which a link cannot contain. */
type Cluster<Query, QueryResult, Result> = Pick<
  SimulationOptions<Query, QueryResult, Result>,
  "stateMachine" | "workload"
>;

/** Waits for the page to request a run. The page starts a new worker for each run. */
export function serveRuns<Query, QueryResult, Result>(
  cluster: Cluster<Query, QueryResult, Result>,
): void {
  addEventListener(
    "message",
    ({ data }: MessageEvent<RunOptions>) => void run({ ...data, ...cluster }),
  );
}

async function run<Query, QueryResult, Result>(
  options: SimulationOptions<Query, QueryResult, Result>,
): Promise<void> {
  const steps: ShownStep[] = [];
  let forgotten = 0;
  const forget = (): void => {
    const dropped = steps.splice(0, steps.length - MAX_STEPS);
    forgotten += dropped.length;
  };
  const latestNodes = () => steps.at(-1)?.nodes ?? [];
  const onStep = (step: SimulationStep): void => {
    steps.push(narrate(step, latestNodes()));
    if (steps.length % PROGRESS_STEPS === 0) send({ type: "running", atMs: step.atMs });
    if (steps.length >= 2 * MAX_STEPS) forget();
  };
  const finish = (
    ending: Ending,
    { settings, script }: Pick<FinishedRun, "settings" | "script">,
  ): void => {
    forget();
    send({ type: "finished", run: { ending, settings, script, steps, forgotten } });
  };
  try {
    const result = await simulate({ ...options, onStep, shrinkRuns: 0 });
    const { simulatedMs, recoveryMs, traceHash, committed, operations } = result;
    finish({ type: "held", simulatedMs, recoveryMs, traceHash, committed, operations }, result);
  } catch (error) {
    if (!(error instanceof SimulationFailure)) {
      send({ type: "rejected", message: String(error) });
      return;
    }
    const { property, finding, atMs } = error;
    const line = { kind: "broken", text: `${property} does not hold: ${finding}` } as const;
    steps.push({ atMs, lines: [line], arrows: [], nodes: latestNodes() });
    finish({ type: "broken", property, finding, atMs }, error);
  }
}

function send(report: WorkerReport): void {
  postMessage(report, { transfer: [] });
}
