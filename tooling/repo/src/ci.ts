// Prints the summary line at the end of a CI run, from the files that its steps left in `reports`.
// Steps without tests of their own, such as the demo, each count as one pass or failure.
//
// Usage: node ci.ts TEST_STEP,... OTHER_STEP,...
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { addResults, countCheck, countSuite, finish } from "./report.ts";
import { root } from "./workspace.ts";

const [suites = [], checks = []] = process.argv.slice(2).map((names) => names.split(","));
finish(addResults([...suites.map(stepOf).map(countSuite), ...checks.map(stepOf).map(countCheck)]));

function stepOf(name: string) {
  return { name, exitCode: read(`${name}.exit`)?.trim(), summary: read(`${name}.json`) };
}

function read(file: string): string | undefined {
  const path = join(root, "reports", file);
  return existsSync(path) ? readFileSync(path, "utf8") : undefined;
}
