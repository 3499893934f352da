// `simulateDeploys` and its check of the writes. To repeat the seed 17, run
// `pnpm --filter @quorate/simulator deploys --first 17 --seeds 1`.
import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { describe, expect, test } from "vitest";
import { steps } from "../src/deploys/steps.ts";
import { Writes } from "../src/deploys/writes.ts";
import { type DeployResult, simulateDeploys } from "../src/index.ts";
import { World } from "../src/world/world.ts";
import { runProgram } from "./support/run-program.ts";

const SEEDS = byDepth({ normal: 20, deep: 40 });

test("deploys keep one cluster and all writes, and end with the wanted voters", async () => {
  const withBroker: DeployResult[] = [];
  // Test the broker faults explicitly, because only every third seed has a broker and the seeds
  // below might miss them.
  for (const step of ["splitBroker", "brokerOutage"] as const) {
    withBroker.push(await simulateDeploys({ seed: 2, broker: true, steps: [step] }));
  }
  await search({
    seeds: seedsOf(SEEDS),
    run: (seed) => simulateDeploys({ seed }),
    expectGoals: (runs) => {
      const taken = [...runs, ...withBroker].flatMap((run) => run.steps);
      expect(new Set(taken)).toEqual(new Set(Object.keys(steps)));
    },
  });
});

test("deploys of a pair keep one cluster and all writes", async () => {
  await search({
    seeds: seedsOf(byDepth({ normal: 1, deep: 6 })),
    run: (seed) => simulateDeploys({ seed, voters: 2 }),
    expectGoals: (runs) => {
      for (const run of runs) expect(run.acknowledgedWrites).toBeGreaterThan(0);
    },
  });
});

test("a seed repeats its run", async () => {
  const options = { seed: 3, steps: ["restartAll"] } as const;
  expect(await simulateDeploys(options)).toEqual(await simulateDeploys(options));
});

test("the command runs deploys, and rejects the flags of registers beside them", async () => {
  const ended = await runProgram("src/cli.ts", "--deploys", "--seeds", "1", "-o", "json");
  expect(JSON.parse(ended.stdout)).toMatchObject({ seeds: 1, failures: 0 });
  const rejected = await runProgram("src/cli.ts", "--deploys", "--nodes", "3");
  expect(rejected).toMatchObject({ code: 2, stderr: expect.stringContaining("`--nodes` can't") });
});

describe("the check of the writes", () => {
  /** Returns the properties that these writes violate, if each ends before the next begins. */
  function violationsOf(results: readonly string[]): string[] {
    const violated: string[] = [];
    const writes = new Writes(new World(), (property) => void violated.push(property));
    for (const [clusterId, value] of results.map((result) => result.split(" "))) {
      writes.begin()({ clusterId, value: Number(value) });
    }
    return violated;
  }

  test("finds a counter that goes back", () => {
    expect(violationsOf(["x 1", "x 3", "x 2"])).toEqual(["no lost write"]);
  });

  test("finds a second cluster", () => {
    expect(violationsOf(["x 1", "y 1"])).toEqual(["one cluster"]);
  });
});
