// The entry point that `--against` runs in each version's workspace. It runs the selected
// benchmarks and writes the results to the `--json` file.
//
// The other commit may be missing any of the working tree's packages or exports, so neither this
// file nor its static imports can depend on a package. Only the files in `benchmarks/` can, because
// each of those is loaded separately.
import assert from "node:assert";
import { writeFileSync } from "node:fs";
import { readArguments } from "./arguments.ts";
import { withoutMissingPrograms } from "./foreign-programs.ts";
import { measure, type Series, summarise } from "./measure.ts";

// Exit via `process.exit` so that the exit handlers stop the servers and remove temporary
// directories.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

const options = await readArguments();
assert(options.json !== undefined, "`--json FILE` is required");
const benchmarks = await withoutMissingPrograms(options.benchmarks, console.error);
assert(
  benchmarks.length > 0,
  "nothing to run: every selected benchmark needs a program that isn't installed",
);

const series: Series[] = [];
for (const members of Map.groupBy(benchmarks, ({ group }) => group).values()) {
  series.push(...(await measure(members, options)));
}
writeFileSync(options.json, JSON.stringify(summarise(series)));
