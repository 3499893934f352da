// The core follows the specification step by step, and a core with a mistake does not.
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
const random = simulate<State>(raft.simulation);
const traces = [...stories.traces, ...random.traces];

test("the runs keep the properties", () => {
  expect([...stories.violated, ...random.violated]).toEqual([]);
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
