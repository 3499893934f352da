// Clients with sessions retry a command until it gets a response. The command must take effect
// once, even across leader changes, snapshots and restarts.
import { snapshotBytes } from "@quorate/contracts/internal";
import { checkHistory, counter } from "@quorate/linearizability";
import { byDepth } from "@quorate/repo/depth";
import { describe, expect, test } from "vitest";
import { simulate, SimulationFailure } from "../src/index.ts";
import { sessionCounter } from "./support/session-counter.ts";
import { sumOf } from "./support/sums.ts";

describe("a command that is retried takes effect once", () => {
  test("across faults, leader changes, snapshots and membership changes", async () => {
    const results = [];
    const seeds = byDepth({ normal: 18, deep: 60 });
    for (let seed = 9_000; seed < 9_000 + seeds; seed++) {
      results.push(await simulate({ seed, nodes: 3, thinkMs: 50, ...sessionCounter() }));
    }
    expect(sumOf(results, ({ reached }) => reached.retries)).toBeGreaterThan((500 * seeds) / 60);
    expect(sumOf(results, ({ reached }) => reached.snapshotsInstalled)).toBeGreaterThan(0);
    const verdicts = results.map(
      ({ history }) =>
        checkHistory(
          history.filter(({ f }) => f !== "open"),
          counter(),
        ).verdict,
    );
    expect(verdicts.filter((verdict) => verdict !== "linearizable")).toEqual([]);
  });

  test("unless snapshots lose the sessions, which fails the run", async () => {
    const { stateMachine, workload } = sessionCounter();
    const forgetful = (): ReturnType<typeof stateMachine> => {
      const machine = stateMachine();
      const empty = [snapshotBytes(stateMachine().snapshot())];
      return {
        apply: (batch) => machine.apply(batch),
        query: (query) => machine.query(query),
        // The snapshot has neither sessions nor a value.
        snapshot: () => empty,
        restore: (chunks, last) => machine.restore(chunks, last),
      };
    };
    const broken = async (): Promise<void> => {
      const snapshots = { everyEntries: 5, retainEntries: 0 };
      for (let seed = 1; seed <= 20; seed++) {
        await simulate({
          seed,
          faults: "all",
          snapshots,
          stateMachine: forgetful,
          workload,
          shrinkRuns: 0,
        });
      }
    };
    await expect(broken()).rejects.toThrow(SimulationFailure);
  });
});
