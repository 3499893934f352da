// Checks that the test files cited on the test results page still exist. A renamed or deleted file
// would otherwise go unnoticed, because Vitest ignores a filter that matches nothing as long as
// another filter matches.
import { posix } from "node:path";
import { tierOfFile, tierOfTask } from "../../tiers.ts";
import type { Findings, Repository } from "../repository.ts";
import { lineAt } from "../source.ts";

const path = "docs/explanation/test-results.md";
const command = /pnpm -C (?<folder>\S+) (?<script>test[:\w]*) (?<filters>[^`]+)`/g;

/**
 * Checks that every filter in a cited command matches a test file in the right package and tier.
 */
export function* citedTests({ files }: Repository): Findings {
  const page = files.get(path) ?? "";
  for (const { groups = {}, index } of page.matchAll(command)) {
    const { folder = "", script, filters = "" } = groups;
    const tests = [...files.keys()]
      .filter((file) => file.startsWith(`${folder}/`) && tierOfFile(file) === tierOfTask(script))
      .map((file) => posix.relative(folder, file));
    for (const filter of filters.split(/\s+/)) {
      if (filter.startsWith("-") || tests.some((test) => test.includes(filter))) continue;
      const message = `no test file in ${folder} matches "${filter}"; update the command`;
      yield { path, line: lineAt(page, index), message };
    }
  }
}
