// A node that restarts on an older copy of its disk is detected. The simulator injects this fault
// only within the documented limits of the detection.
import { describe, expect, test } from "vitest";
import { type LinkName, registers, simulate, type TimedAction } from "../src/index.ts";

const oldCopy = { fault: "oldCopy", node: "n1", generations: 1, downMs: 100, atMs: 3_000 } as const;
const links: readonly LinkName[] = ["n1>n2", "n2>n1", "n1>n3", "n3>n1"];

/** Returns how often an older copy was injected, and 1 if any copy was detected. */
async function copiesOf(
  nodes: number,
  script: readonly TimedAction[],
): Promise<readonly [number, number]> {
  const { faults, reached } = await simulate({
    seed: 1,
    nodes,
    faults: "none",
    script,
    ...registers(),
  });
  return [faults.oldCopy, Math.min(1, reached.oldCopiesRejected)];
}

describe("an older copy of a disk", () => {
  test("stops the node that starts from it", async () => {
    expect(await copiesOf(3, [oldCopy])).toEqual([1, 1]);
  });

  test("is not put in place while no peer knows a later generation of the store", async () => {
    const isolated = { fault: "isolate", links, forMs: 4_000, atMs: 1_000 } as const;
    const restarted = { fault: "crash", node: "n1", downMs: 100, atMs: 1_500 } as const;
    expect(await copiesOf(3, [isolated, restarted, oldCopy])).toEqual([0, 0]);
  });

  test.each([
    ["is not forgotten by a wiped peer before it is rejected", 3_050, 0],
    ["may be forgotten by a wiped peer after it was rejected", 3_200, 1],
  ])("%s", async (_title, atMs, wipes) => {
    const script = [oldCopy, { fault: "wipe", node: "n2", downMs: 100, atMs }] as const;
    const { faults } = await simulate({
      seed: 1,
      nodes: 5,
      faults: "none",
      script,
      ...registers(),
    });
    expect(faults).toMatchObject({ oldCopy: 1, wipe: wipes });
  });

  test("is not put in place where the other disks are too few for a quorum", async () => {
    expect(await copiesOf(1, [oldCopy])).toEqual([0, 0]);
    expect(await copiesOf(2, [oldCopy])).toEqual([0, 0]);
  });
});
