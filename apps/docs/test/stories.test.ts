// Every story is a test: it runs on the core, and each fact that it states must hold.
import { describe, expect, test } from "vitest";
import { readText } from "../src/site/repository.ts";
import { facts } from "../src/story/facts.ts";
import { parse } from "../src/story/grammar.ts";
import { clusterBefore, RunningMove } from "../src/story/running-move.ts";
import { chapters, scenesOf } from "../src/story/stories.ts";

const course = chapters("en");
const stories = [
  ...course,
  { title: "The home page", scenes: scenesOf("home", "en") },
  { title: "The playground", scenes: scenesOf("playground", "en") },
];

describe.for(stories)("$title", ({ scenes }) => {
  test.for(scenes)("$title", (scene) => {
    const cluster = clusterBefore(scene, 0);
    for (const step of scene.steps) {
      expect([...step.until, ...step.expect], `the facts of "${step.caption}"`).not.toEqual([]);
      new RunningMove(cluster, step).finish();
      const untrue = step.expect.filter((sentence) => !parse(facts, sentence)(cluster));
      expect(untrue, `the untrue facts of "${step.caption}"`).toEqual([]);
    }
  });
});

test("the chapters are numbered from 1 to 12", () => {
  expect(course.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
});

test("the chapters show all thirty scenarios", () => {
  const shown = course.flatMap(({ scenes }) => scenes).flatMap(({ scenarios }) => scenarios);
  const all = Array.from({ length: 30 }, (_, at) => `S${String(at + 1).padStart(2, "0")}`);
  expect([...new Set(shown)].toSorted()).toEqual(all);
});

test.for(course)("the source of $title exists", ({ source }) => {
  expect(readText(source.path)).toContain(`function ${source.name}(`);
});

test("Chinese captions are Chinese, and have no space where their lines were joined", () => {
  const steps = chapters("zh-cn").flatMap(({ scenes }) => scenes.flatMap((scene) => scene.steps));
  for (const { caption } of steps) {
    expect(caption).toMatch(/\p{sc=Han}/u);
    expect(caption).not.toMatch(/[\p{sc=Han}，。] \p{sc=Han}/u);
  }
});

test("a sentence of an unknown form is rejected with the known forms", () => {
  expect(() => parse(facts, "s1 rules")).toThrow(
    /can't parse "s1 rules"; expected one of these patterns: no node/,
  );
});
