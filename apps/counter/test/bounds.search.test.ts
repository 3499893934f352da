// Runs the service's counters under the simulator's faults, and checks that bounded increments are
// linearizable. A refusal reports the counter's value, so the checker treats it as a read.

import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { simulateBounds } from "./support/simulated-bounds.ts";

test("bounded increments and their refusals are linearizable under faults", async () => {
  await search({
    seeds: seedsOf(byDepth({ normal: 20, deep: 200 })),
    run: simulateBounds,
    expectGoals: (runs) => {
      const reached = new Set(runs.flatMap((run) => [...run]));
      expect(reached).toEqual(new Set(["granted", "clamped", "refused", "retried"]));
    },
  });
});
