// Arguments and options for the commands of an application: names, JSON values, and the consistency
// of a read.

import type { ClientReadOptions } from "@quorate/client";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { consistencies, needsLeader } from "@quorate/contracts/internal";
import type { JsonValue } from "@quorate/server/http";
import { findInexactInteger } from "@quorate/server/internal";
import { type Command, Option } from "commander";
import { UsageError } from "./cli.ts";
import { milliseconds, wholeNumber } from "./options.ts";

/** The values of the options of `addReadOptions`. Pass them to a query as its options. */
export type ReadFlags = Pick<
  ClientReadOptions,
  "consistency" | "maxAgeMs" | "minIndex" | "forward"
>;

/**
 * Returns the value of an argument that is valid JSON, and any other argument as a string. Throws
 * `UsageError` for an integer that JavaScript would round.
 */
export function parseJsonOrString(
  argument: string,
  hint = "Put the integer in quotes.",
): JsonValue {
  checkArgument(schema.string, "argument", argument);
  let value: JsonValue;
  try {
    value = JSON.parse(argument);
  } catch {
    return argument;
  }
  const inexact = findInexactInteger(argument);
  if (inexact !== undefined) throw new UsageError(inexact.message, hint);
  return value;
}

/**
 * Adds `--consistency`, `--max-age-ms`, `--min-index` and `--forward` to a command, and returns the
 * command. If the user combines options that exclude each other, the exit code is 2.
 */
export function addReadOptions(command: Command): Command {
  checkArgument(schema.port("command of commander", "addOption", "hook"), "command", command);
  const consistency = new Option(
    "--consistency <level>",
    "consistency of the read (default: linearizable)",
  );
  return command
    .addOption(consistency.choices(consistencies))
    .option(
      "--max-age-ms <ms>",
      "maximum age of the value; only with --consistency stale",
      milliseconds,
    )
    .option(
      "--min-index <index>",
      "minimum log index of the state, such as the index of your last write",
      wholeNumber(0),
    )
    .option("--forward", "let a follower respond; not with --consistency stale")
    .hook("preAction", () => checkReadFlags(command.opts()));
}

function checkReadFlags(flags: ReadFlags): void {
  const { consistency = "linearizable", maxAgeMs, forward } = flags;
  if (maxAgeMs !== undefined && needsLeader[consistency]) {
    throw new UsageError("--max-age-ms is only for stale reads", "Add --consistency stale.");
  }
  if (forward && !needsLeader[consistency]) {
    const hint = "Remove it: any node serves stale reads.";
    throw new UsageError("--forward is not for stale reads", hint);
  }
}
