// Prints the summary line at the end of a CI run. Each additional command counts as one test.
//
// Usage: node ci.ts TEST_EXIT_CODE NAME=EXIT_CODE...
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { combine, finish } from "./report.ts";
import { root } from "./workspace.ts";

const [testCode, ...checks] = process.argv.slice(2);
const path = join(root, "reports/summary.json");
const summary = existsSync(path) ? readFileSync(path, "utf8") : undefined;
finish(combine({ testCode, summary, checks }));
