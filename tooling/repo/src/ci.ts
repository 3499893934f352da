// Prints the last line of a CI run: the counts of the tests, plus one for each further command.
// Usage: node ci.ts TEST_EXIT_CODE NAME=EXIT_CODE...
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { combine, finish } from "./report.ts";
import { root } from "./workspace.ts";

const [testCode, ...checks] = process.argv.slice(2);
const path = join(root, "reports/summary.json");
const summary = existsSync(path) ? readFileSync(path, "utf8") : undefined;
finish(combine({ testCode, summary, checks }));
