// The options that several commands share, and what their values mean.

import { type Command, InvalidArgumentError, Option } from "commander";
import { describeInexact, findInexactInteger, type JsonValue } from "@quorate/server/http";
import { addCredentialOptions } from "./credentials.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";

/** The shared options as commander collects them. */
export type SharedValues = {
  readonly output?: "text" | "json";
  readonly endpoints?: string;
  readonly timeoutMs?: number;
  readonly consistency?: "linearizable" | "lease" | "stale";
  readonly maxAgeMs?: number;
  readonly minIndex?: number;
  readonly forward?: boolean;
  readonly idempotencyKey?: string;
};

/** The options of every command that talks to a cluster. */
export function addClusterOptions(command: Command): Command {
  command
    .addOption(outputOption())
    .addOption(
      new Option("--endpoints <urls>", "HTTP addresses of nodes, separated by commas (default: QUORATE_ENDPOINTS)"),
    )
    .addOption(new Option("--timeout-ms <ms>", "time limit (default: 10000)").argParser(parseMs));
  return addCredentialOptions(command);
}

/** The form of what is printed. */
export function outputOption(): Option {
  return new Option("-o, --output <format>", "output format").choices(["text", "json"]);
}

/** The options of reads. */
export function addReadOptions(command: Command): Command {
  return addClusterOptions(command)
    .addOption(
      new Option("--consistency <level>", "consistency of the read (default: linearizable)").choices([
        "linearizable",
        "lease",
        "stale",
      ]),
    )
    .addOption(
      new Option("--max-age-ms <ms>", "maximum age of the value; only with --consistency stale").argParser(parseMs),
    )
    .addOption(
      new Option(
        "--min-index <index>",
        "minimum log index of the state, such as the index of your last write",
      ).argParser(wholeNumber(0)),
    )
    .option("--forward", "let a follower answer; not with --consistency stale");
}

/** The options of writes. */
export function addWriteOptions(command: Command): Command {
  return addClusterOptions(command).option(
    "--idempotency-key <key>",
    "key for safe retries: the write takes effect once per key",
  );
}

/** Returns the options of this command and of the program: they may precede or follow the command's name. */
export function valuesOf(command: Command): SharedValues {
  return command.optsWithGlobals<SharedValues>();
}

/** Returns the output of a command: one line of JSON with `-o json`, or else the text. */
export function reportOf(command: Command, facts: object, text: string): string {
  return valuesOf(command).output === "json" ? `${JSON.stringify({ schemaVersion: 1, ...facts })}\n` : text;
}

/** The addresses to ask. */
export function endpointsOf(io: CliIo, values: SharedValues): readonly string[] {
  const text = values.endpoints ?? io.env["QUORATE_ENDPOINTS"] ?? "";
  const endpoints = text.split(",").map((part) => part.trim());
  const named = endpoints.filter((part) => part !== "").map((part) => (part.includes("://") ? part : `http://${part}`));
  if (named.length > 0) return named;
  throw new UsageError(
    "no endpoints",
    "Add the addresses of the nodes: --endpoints http://127.0.0.1:8101,http://127.0.0.1:8102",
  );
}

/** A value of the command line: JSON, or else the text itself. Throws `UsageError` for an integer that would be changed. */
export function parseValue(text: string): JsonValue {
  let value: JsonValue;
  try {
    value = JSON.parse(text) as JsonValue; // JSON.parse makes nothing else
  } catch {
    return text;
  }
  const inexact = findInexactInteger(text);
  if (inexact === undefined) return value;
  throw new UsageError(describeInexact(inexact), "--string takes the whole value as a string.");
}

/** An integer within ±(2^53−1). */
export function parseInteger(text: string): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError("It must be an integer within ±(2^53−1).");
}

/** Returns the parser of an argument that is a whole number, `from` or more. */
export function wholeNumber(from: number): (text: string) => number {
  return (text) => {
    if (/^\d{1,15}$/.test(text) && Number(text) >= from) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number, ${from} or more.`);
  };
}

function parseMs(text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= 1) return value;
  throw new InvalidArgumentError("It must be a whole number of milliseconds, 1 or more.");
}
