// Replays the stories in test/stories, each of which is a readable, step-by-step trace of the core.
// If you change the core's behaviour on purpose, run with QUORATE_STORIES=write to update the
// traces, and review the diff before committing it.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { openingOf, tellAgain } from "./support/story-file.ts";

const folder = join(import.meta.dirname, "stories");
const stories = readdirSync(folder).map((name) => {
  const path = join(folder, name);
  const story = readFileSync(path, "utf8");
  return { name, path, story, sentence: openingOf(story) };
});

describe("a story", () => {
  test.each(stories)("$name: $sentence", ({ path, story }) => {
    const told = tellAgain(story);
    if (process.env["QUORATE_STORIES"] === "write") writeFileSync(path, told);
    expect(told).toBe(readFileSync(path, "utf8"));
  });

  test("exists for every major topic (at least 40 in total)", () => {
    expect(stories.length).toBeGreaterThanOrEqual(40);
  });
});
