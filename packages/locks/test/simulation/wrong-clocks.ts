// The workload for jobs under wall clocks that jump. Every instance schedules a job, and resets it
// when it is reported as blocked. Once the clocks are correct, the job must run again.

import { codeOf } from "@quorate/contracts";
import { simulateApplication } from "@quorate/simulator";
import { locks } from "../../src/index.ts";
import { oncePer } from "../../src/schedulers/interval.ts";
import type { Member, Variant } from "./holders.ts";
import { CALM_MS, EVERY_MS, jobCluster } from "./job-cluster.ts";

/** Rejects if a due time starts twice without a reset, or if the job does not run in the end. */
export async function simulateWrongClocks(seed: number, variant?: Variant) {
  const counts = { runs: 0, resets: 0 };
  /** For each due time, the number of resets that had completed when an instance requested it. */
  const started = new Map<number, number>();
  let endedResets = 0;
  let lastRunMs = 0;

  const main = async ({ node, clock, sleep, signal, trueMs, report }: Member) => {
    const api = locks(node, { clock });
    const reset = async () => {
      counts.resets += 1;
      try {
        await api.resetJob("job");
        endedResets += 1;
      } catch {
        // A reset that fails may still take effect, so it never counts as ended.
      }
    };
    const onError = (error: unknown) => {
      if (codeOf(error) === "QUORATE_JOB_BLOCKED") void reset();
    };
    const options = { name: "job", everyMs: EVERY_MS, onError, onIncomplete: () => {} };
    while (!signal.aborted) {
      const endedBefore = endedResets;
      const guard = oncePer(api, options, ({ dueAt }) => {
        if (started.get(dueAt) === counts.resets) {
          report("one start", `${node.id} starts ${dueAt} again without a reset`);
        }
        started.set(dueAt, endedBefore);
        counts.runs += 1;
        lastRunMs = trueMs();
      });
      void guard();
      await sleep(EVERY_MS / 2);
    }
  };

  const check = ({ trueMs, report }: Member) => {
    const idleMs = trueMs() - lastRunMs;
    if (idleMs > 4 * EVERY_MS) {
      report("job continues", `the job has not run for ${idleMs} ms`);
    }
  };

  await simulateApplication({
    ...jobCluster(seed, variant),
    durationMs: 300_000,
    faults: { clockJump: 30, duplicate: 0.02, isolate: 1, crash: 1, transfer: 2 },
    main,
    settle: { calmMs: CALM_MS, check },
  });
  return counts;
}
