// The program that `--against` runs in the workspace of each version. It measures the selected
// benchmarks, and writes their results to the file of `--json`.
//
// Another commit may lack any package or export of the working tree. So this file and its static
// imports use no package. Only the files in `benchmarks/` do, and each of them is loaded
// separately.
import assert from "node:assert";
import { writeFileSync } from "node:fs";
import { readArguments } from "./arguments.ts";
import { withoutMissingPrograms } from "./foreign-programs.ts";
import { measure, type Series, summarise } from "./measure.ts";

// `process.exit` runs the handlers that stop servers and remove temporary folders.
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(1));

const options = await readArguments();
assert(options.json !== undefined, "--json FILE is required");
const benchmarks = await withoutMissingPrograms(options.benchmarks, console.error);
assert(benchmarks.length > 0, "all selected benchmarks need a program that is missing");

const series: Series[] = [];
for (const members of Map.groupBy(benchmarks, ({ group }) => group).values()) {
  series.push(...(await measure(members, options)));
}
writeFileSync(options.json, JSON.stringify(summarise(series)));
