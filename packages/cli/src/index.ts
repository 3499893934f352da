// The public API of @quorate/cli.

export { runCli } from "./run-cli.ts";
export type {
  AdapterFactory,
  Adapters,
  ArchiveFactory,
  StorageContext,
  TransportContext,
  TransportRow,
} from "./adapters.ts";
export type { CliOptions } from "./cli-options.ts";
export type { CommandContext, ReadingClient } from "./program/command-context.ts";
export type { WriteResult } from "./program/write.ts";
export { addReadOptions, parseJsonOrString, type ReadFlags } from "./program/arguments.ts";
export { checkName } from "@quorate/server/internal";
export { UsageError } from "./program/cli.ts";
export { allowDashedValues } from "./program/dashed-values.ts";
export { wholeNumber } from "./program/options.ts";
export { quoteName } from "./program/terminal.ts";
