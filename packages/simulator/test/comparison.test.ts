// The nodes themselves report states that differ. The simulator fails a run at that condition.
import { expect, test } from "vitest";
import { simulate } from "../src/index.ts";
import { outlivingState } from "./support/outliving-state.ts";

const options = { seed: 1, snapshots: false, faults: "none", shrinkRuns: 0 } as const;

test.each([
  ["a clock", outlivingState({ amount: ({ clock }) => clock.wallTime() })],
  ["random numbers", outlivingState({ amount: ({ random }) => random() })],
  ["different initial states", outlivingState({ initialSum: (id) => (id === "n2" ? 1 : 0) })],
])("a machine with %s is reported within seconds", async (_, code) => {
  const run = simulate({ ...options, durationMs: 3000, ...code });
  await expect(run).rejects.toThrow("reported QUORATE_SNAPSHOTS_DIFFER");
});

test("a state that outlives a process without a snapshot store is reported", async () => {
  const script = [{ atMs: 2000, fault: "crash", node: "n1", downMs: 100 }] as const;
  const run = simulate({ ...options, script, ...outlivingState() });
  await expect(run).rejects.toThrow("reported QUORATE_SNAPSHOTS_DIFFER");
});
