// The core follows the specification step by step, and a core with a mistake does not.
import { moveSeed } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import {
  countGoals,
  describeGoals,
  findDifference,
  missedGoals,
} from "../../../src/specification/comparison.ts";
import { importWithMistake } from "../../../src/specification/planted.ts";
import { simulate } from "../../../src/specification/quint.ts";
import { raft, runStories } from "../../../src/specification/raft/comparison.ts";
import { RealCluster } from "../../../src/specification/raft/real-cluster.ts";
import type { Core } from "../../../src/specification/raft/real-server.ts";
import type { State } from "../../../src/specification/raft/trace.ts";
import { codeMistakes } from "./code-mistakes.ts";

const stories = runStories();
// Always include the default seed, because it's the only one that we know reaches every goal.
const seeds = new Set([raft.simulation.seed, moveSeed(raft.simulation.seed)]);
const runs = [stories, ...[...seeds].map((seed) => simulate<State>({ ...raft.simulation, seed }))];
const traces = runs.flatMap((run) => run.traces);

test("the runs keep the properties", () => {
  expect(runs.flatMap(({ violated }) => violated)).toEqual([]);
});

test("the runs reach every goal", async ({ annotate }) => {
  const counts = countGoals(raft.goals, traces);
  await annotate(describeGoals(counts));
  expect(missedGoals(counts)).toEqual([]);
  expect(counts.size).toBeGreaterThan(0);
});

test("the code follows every run", async () => {
  expect(await findDifference(raft, traces)).toBeUndefined();
});

test.for(codeMistakes)("the comparison finds that $name", async (mistake) => {
  const core = await importWithMistake<Core>(import.meta.resolve("@quorate/core"), mistake);
  const start = (initial: State) => new RealCluster(core, initial);
  const difference = await findDifference({ ...raft, start }, stories.traces);
  expect(difference).toMatch(new RegExp(`^At \\.[a-d]\\.${mistake.differs}\\b`, "m"));
});
