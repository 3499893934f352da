// A few runs of whole clusters. QUORATE_SEED selects other seeds, and `test:search` runs many more.
import { moveSeed } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";
import { verdictsOf } from "./support/linearizable.ts";

/** No search uses these seeds. */
const firstSeed = moveSeed(3_000_010);

test.each([1, 2, 3, 4, 5])("every property holds in a cluster of %i", async (nodes) => {
  const result = await simulate({ seed: firstSeed + nodes, nodes, ...registers() });
  expect(verdictsOf(result).filter((verdict) => verdict !== "linearizable")).toEqual([]);
});

test("commands whose bytes are corrupted are rejected on every server", async () => {
  const options = {
    seed: 1,
    faults: "all",
    thinkMs: 20,
    ...registers({ corrupted: 0.3 }),
  } as const;
  const { history, committed } = await simulate(options);
  const rejected = history.filter(({ f, type }) => f === "write" && type === "fail");
  expect(committed).toBeGreaterThan(100);
  expect(rejected.length).toBeGreaterThan(10);
});

test("without faults, a cluster elects once, responds to every call and recovers at once", async () => {
  const result = await simulate({ seed: 1, nodes: 5, faults: "none", ...registers() });
  expect(result.reached.leaderships).toBe(1);
  expect(result.operations.unknown).toBe(0);
  expect(result.recoveryMs).toBeLessThan(1_000);
});

test("messages that overtake each other during the recovery do not count as a fault", async () => {
  const { reached } = await simulate({
    seed: 1,
    nodes: 5,
    durationMs: 0,
    clients: 20,
    thinkMs: 1,
    ...registers(),
  });
  expect(reached.reorderedMessages).toBe(0);
});

test("a workload's commands can be Buffers", async () => {
  const { workload, ...others } = registers();
  const { committed } = await simulate({
    ...others,
    seed: 1,
    faults: "none",
    durationMs: 1000,
    shrinkRuns: 0,
    workload(context) {
      const operation = workload(context);
      if (!("command" in operation)) return operation;
      return { ...operation, command: Buffer.from(operation.command) };
    },
  });
  expect(committed).toBeGreaterThan(1);
});
