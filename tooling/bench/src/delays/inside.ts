// The entry point that `measureWithDelays` runs inside its network namespace.
//
// Usage: `inside REQUEST_AS_JSON`
import { writeFileSync } from "node:fs";
import { loadBenchmarks } from "../all-benchmarks.ts";
import type { Options } from "../arguments.ts";
import { measure } from "../measure.ts";
import { singleWriteProbes } from "./probes.ts";

export interface Request extends Pick<Options, "runs" | "sampleMs" | "keys" | "databaseMiB"> {
  /** The full names of the benchmarks or probes to run. */
  readonly names: readonly string[];
  readonly resultsFile: string;
}

// Exit via `process.exit` so that the exit handlers stop the servers and remove temporary
// directories.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

const request: Request = JSON.parse(process.argv[2] ?? "");
const known = [...(await loadBenchmarks(request)), ...singleWriteProbes];
const benchmarks = known.filter(({ name }) => request.names.includes(name));
writeFileSync(request.resultsFile, JSON.stringify(await measure(benchmarks, request)));
