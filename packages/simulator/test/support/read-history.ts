// Runs clients that mostly read one register, and checks their history.
import { checkHistory, register } from "@quorate/linearizability";
import { registers, simulate } from "../../src/index.ts";
import type { Situation } from "../mutants/read-mutants.ts";

export async function verdictIn(situation: Situation, seed: number): Promise<string> {
  const { history } = await simulate({
    seed,
    faults: "none",
    durationMs: 3500,
    clients: 12,
    thinkMs: 100,
    snapshots: false,
    shrinkRuns: 0,
    // A deposed leader would otherwise step down within moments. Reads must not rely on that.
    raft: { checkQuorum: false, leaderLease: false },
    ...situation,
    ...registers({ keys: 1, reads: 0.8, compareAndSets: 0 }),
  });
  return checkHistory(history, register(), { shrinkMs: 0 }).verdict;
}
