// Helpers for the arguments and options of application-defined commands: names, JSON values and
// read consistency.

import type { ClientReadOptions } from "@quorate/client";
import { messageOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { consistencies, needsLeader } from "@quorate/contracts/internal";
import type { JsonValue } from "@quorate/server/http";
import { findInexactNumber } from "@quorate/server/internal";
import { type Command, Option } from "commander";
import { UsageError } from "./cli.ts";
import { milliseconds, wholeNumber } from "./options.ts";

/**
 * The parsed values of the options added by `addReadOptions`. You can pass them directly as a
 * query's options.
 */
export type ReadFlags = Pick<
  ClientReadOptions,
  "consistency" | "maxAgeMs" | "minIndex" | "forward"
>;

/**
 * Parses an argument as JSON, or returns it as a string if it's plain text. Throws `UsageError` if
 * it starts with `{`, `[` or `"` but isn't valid JSON, or if a number in it would be rounded.
 */
export function parseJsonOrString(
  argument: string,
  hint = "To pass text, write it as a JSON string, in double quotes.",
): JsonValue {
  checkArgument(schema.string, "argument", argument);
  let value: JsonValue;
  try {
    value = JSON.parse(argument);
  } catch (error) {
    if (!/^\s*[{["]/.test(argument)) return argument;
    throw new UsageError(`the value starts like JSON but isn't valid: ${messageOf(error)}`, hint);
  }
  const inexact = findInexactNumber(argument);
  if (inexact !== undefined) throw new UsageError(inexact.message, hint);
  return value;
}

/**
 * Adds `--consistency`, `--max-age-ms`, `--min-index` and `--forward` to a command, and returns the
 * command. Passing incompatible options makes the command exit with code 2.
 */
export function addReadOptions(command: Command): Command {
  checkArgument(schema.port("a Commander command", "addOption", "hook"), "command", command);
  const consistency = new Option(
    "--consistency <level>",
    "read consistency (default: linearizable)",
  );
  return command
    .addOption(consistency.choices(consistencies))
    .option(
      "--max-age-ms <ms>",
      "maximum age of the value; requires --consistency stale",
      milliseconds,
    )
    .option(
      "--min-index <index>",
      "minimum log index to read at, such as the index of your last write",
      wholeNumber(0),
    )
    .option("--forward", "let a follower serve the read; can't be used with --consistency stale")
    .hook("preAction", () => checkReadFlags(command.opts()));
}

function checkReadFlags(flags: ReadFlags): void {
  const { consistency = "linearizable", maxAgeMs, forward } = flags;
  if (maxAgeMs !== undefined && needsLeader[consistency]) {
    throw new UsageError(
      "`--max-age-ms` only applies to stale reads",
      "Add `--consistency stale`.",
    );
  }
  if (forward && !needsLeader[consistency]) {
    const hint = "Remove the flag, since any node can already serve stale reads.";
    throw new UsageError("`--forward` doesn't apply to stale reads", hint);
  }
}
