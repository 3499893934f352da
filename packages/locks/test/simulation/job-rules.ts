// The workload for the rules of jobs. Every instance schedules a slow job with `noOverlap` and
// `maxAttempts`, asks for a job with `maxRuns`, and closes its locks from time to time.

import { simulateApplication } from "@quorate/simulator";
import { type JobRun, type Locks, locks } from "../../src/index.ts";
import type { Member, Variant } from "./holders.ts";
import { CALM_MS, EVERY_MS, jobCluster } from "./job-cluster.ts";

const TTL_MS = 6000;
const MAX_RUNS = 6;
const DURATION_MS = 150_000;
const faults = { loss: 0.01, duplicate: 0.02, isolate: 3, partition: 1, crash: 3, transfer: 3 };

/** Rejects if runs overlap, an attempt starts twice, a run is abandoned, or too many runs start. */
export async function simulateJobRules(seed: number, variant?: Variant) {
  const counts = { runs: 0, retried: 0, closed: 0, limitedRuns: 0 };
  const attempts = new Set<string>();
  const unfinished = new Set<number>();
  let latest: { readonly member: Member; readonly run: JobRun } | undefined;

  const slowWork = async (member: Member, run: JobRun) => {
    const { dueAt, attempt, signal } = run;
    const details = `${member.node.id} starts attempt ${attempt} of ${dueAt}`;
    if (attempts.has(`${dueAt}/${attempt}`)) member.report("one start", `${details} again`);
    if (latest?.member.isRunning() === true && !latest.run.signal.aborted) {
      member.report("no overlap", `${details} during the run of ${latest.run.dueAt}`);
    }
    const own = { member, run };
    latest = own;
    attempts.add(`${dueAt}/${attempt}`);
    unfinished.add(dueAt);
    counts.runs += 1;
    counts.retried += attempt > 1 ? 1 : 0;
    await member.sleep(member.random() * 2 * EVERY_MS);
    if (latest === own) {
      latest = undefined;
    }
    if (member.isRunning() && !signal.aborted) {
      unfinished.delete(dueAt);
    }
  };

  const main = async (member: Member) => {
    const { node, clock, random, sleep, signal, trueMs } = member;
    const rules = { everyMs: EVERY_MS, ttlMs: TTL_MS, noOverlap: true, maxAttempts: 100 };
    const options = { ...rules, onError() {}, onIncomplete() {} };
    while (!signal.aborted) {
      const api = locks(node, { clock });
      api.every("slow", options, (run) => slowWork(member, run));
      await askForLimited(member, api, counts);
      await sleep(random() * 10 * EVERY_MS);
      if (trueMs() > DURATION_MS) return;
      await api.close({ timeoutMs: random() * EVERY_MS });
      counts.closed += 1;
    }
  };

  const check = ({ clock, report }: Member) => {
    const old = [...unfinished].filter((dueAt) => dueAt < clock.wallTime() - 60_000);
    if (old.length > 0) report("retry", `the runs of ${old.join(", ")} never finished`);
  };

  await simulateApplication({
    ...jobCluster(seed, variant),
    durationMs: DURATION_MS,
    faults,
    main,
    settle: { calmMs: CALM_MS, check },
  });
  return counts;
}

async function askForLimited(member: Member, api: Locks, counts: { limitedRuns: number }) {
  const run = { dueAt: Math.floor(member.clock.wallTime()), maxRuns: MAX_RUNS, onIncomplete() {} };
  const count = () => {
    counts.limitedRuns += 1;
    if (counts.limitedRuns > MAX_RUNS) member.report("max runs", "one run too many");
  };
  await api.runOnce("limited", run, count).catch(() => {});
}
