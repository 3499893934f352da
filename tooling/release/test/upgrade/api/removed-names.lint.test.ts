// Compares the API reports with the previous release's, so that no public name disappears silently.

import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import { previousRelease } from "@quorate/repo/previous-release";
import { root } from "@quorate/repo/workspace";
import { expect, test } from "vitest";
import { type Documents, unannouncedRemovals } from "./removed-names.ts";

test("a changeset or changelog mentions every public name that has been removed", () => {
  const commit = previousRelease();
  const committed = git("ls-tree", "-r", "--name-only", commit).split("\n");
  const before = documents((pattern) =>
    committed
      .filter((path) => matchesGlob(path, pattern))
      .map((path) => git("show", `${commit}:${path}`)),
  );
  const after = documents((pattern) =>
    globSync(pattern, { cwd: root }).map((path) => readFileSync(join(root, path), "utf8")),
  );

  expect(before.reports).not.toEqual([]);
  expect(
    unannouncedRemovals(before, after),
    `Names that were public in ${commit.slice(0, 9)} are gone. Restore them, or run "pnpm changeset" and say what to use instead, with each name in backticks`,
  ).toEqual([]);
});

function documents(read: (pattern: string) => readonly string[]): Documents {
  return {
    reports: read("{apps,packages}/*/api-report.md"),
    notes: [...read(".changeset/*.md"), ...read("{apps,packages}/*/CHANGELOG.md")],
  };
}

function git(...args: readonly string[]): string {
  return execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity });
}
