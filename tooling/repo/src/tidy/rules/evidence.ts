// The commands on the page of evidence name test files. This rule keeps them true when a file is
// renamed, moved or deleted: vitest ignores a filter without a file if another filter has one.
import { posix } from "node:path";
import { tierOfFile, tierOfTask } from "../../tiers.ts";
import type { Findings, Repository } from "../repository.ts";
import { lineAt } from "../source.ts";

const path = "docs/explanation/evidence.md";
const command = /pnpm -C (?<folder>\S+) (?<script>test[:\w]*) (?<filters>[^`]+)`/g;

/** Each filter of a command matches a test file of its package and its tier. */
export function* citedTests({ files }: Repository): Findings {
  const page = files.get(path) ?? "";
  for (const { groups = {}, index } of page.matchAll(command)) {
    const { folder = "", script, filters = "" } = groups;
    const tests = [...files.keys()]
      .filter((file) => file.startsWith(`${folder}/`) && tierOfFile(file) === tierOfTask(script))
      .map((file) => posix.relative(folder, file));
    for (const filter of filters.split(/\s+/)) {
      if (filter.startsWith("-") || tests.some((test) => test.includes(filter))) continue;
      const message = `${folder} has no test file "${filter}": correct the command`;
      yield { path, line: lineAt(page, index), message };
    }
  }
}
