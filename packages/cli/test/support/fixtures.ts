// What the tests of other packages take from this one. This entry point is not published.

export { loadConfig } from "../../src/config/load.ts";
export type { CliIo } from "../../src/program/cli.ts";
export { LogOutput } from "../../src/service/log-output.ts";
export { checkSettings } from "./check-settings.ts";
export { failures, type Fetch, forWrites } from "./failures.ts";
export { type FaultyArchive, faultyArchive, leaveGap, outage } from "./faulty-archive.ts";
export { type Nodes, reaching, type Run, runProgram } from "./run.ts";
export { inVirtualTime } from "./virtual-time.ts";
