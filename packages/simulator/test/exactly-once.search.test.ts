// Clients with sessions retry a command until it gets a response. The command must take effect
// once, even across leader changes, snapshots and restarts.
import { snapshotBytes } from "@quorate/contracts/internal";
import { checkHistory, counter } from "@quorate/linearizability";
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { describe, expect, test } from "vitest";
import { simulate, SimulationFailure } from "../src/index.ts";
import { sessionCounter } from "./support/session-counter.ts";
import { sumOf } from "./support/sums.ts";

describe("a command that is retried takes effect once", () => {
  test("across faults, leader changes, snapshots and membership changes", async () => {
    const seeds = byDepth({ normal: 18, deep: 20, deepest: 60 });
    await search({
      seeds: seedsOf(seeds, 9_000),
      run: async (seed) => {
        const result = await simulate({ seed, nodes: 3, thinkMs: 50, ...sessionCounter() });
        const history = result.history.filter(({ f }) => f !== "open");
        expect(checkHistory(history, counter()).verdict, `seed ${seed}`).toBe("linearizable");
        return result;
      },
      expectGoals: (results) => {
        expect(sumOf(results, ({ reached }) => reached.retries)).toBeGreaterThan(
          (500 * seeds) / 60,
        );
        expect(sumOf(results, ({ reached }) => reached.snapshotsInstalled)).toBeGreaterThan(0);
      },
    });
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
