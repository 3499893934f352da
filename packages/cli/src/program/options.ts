// Options that are shared by several commands.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { type Command, InvalidArgumentError, Option } from "commander";
import { nameHint, namePattern } from "../config/values.ts";
import { UsageError } from "./cli.ts";

/** The parsed values of the options added by `addAddresses`. */
export type Addresses = {
  readonly peer?: string;
  readonly http?: string;
  readonly client?: string;
};

/** The longest delay that Node.js timers support. Anything longer fires immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Parses a duration in milliseconds, rejecting values that would overflow a timer. */
export const milliseconds = wholeNumber(1, {
  to: MAX_TIMER_MS,
  expected: `a whole number of milliseconds from 1 to ${MAX_TIMER_MS}`,
});

/**
 * Adds the options common to all commands that talk to a cluster. Their values are read by `Cli`.
 */
export function addClusterOptions(command: Command): Command {
  return addOutputOption(command)
    .option(
      "--endpoints <urls>",
      "comma-separated HTTP addresses of the nodes (default: QUORATE_ENDPOINTS or QUORATE_ADMIN)",
    )
    .option("--timeout-ms <ms>", "timeout (default: 10000)", milliseconds)
    .option(
      "--token-file <file>",
      "file containing the access token (default: QUORATE_TOKEN or QUORATE_TOKEN_FILE)",
    )
    .option(
      "--ca-file <file>",
      "CA certificates for verifying the nodes (default: QUORATE_CA_FILE)",
    )
    .option(
      "--cert-file <file>",
      "client certificate to use instead of a token (default: QUORATE_CERT_FILE)",
    )
    .option(
      "--key-file <file>",
      "private key for the client certificate (default: QUORATE_KEY_FILE)",
    )
    .option(
      "--insecure",
      "allow sending the token to non-loopback addresses without TLS (or set " +
        "QUORATE_INSECURE=true)",
    );
}

export function addOutputOption(command: Command): Command {
  return command.addOption(
    new Option("-o, --output <format>", "output format").choices(["text", "json"]),
  );
}

/** Adds the options that specify a member's addresses. */
export function addAddresses(command: Command): Command {
  return command
    .option("--peer <address>", "the node's peer address (HOST:PORT)")
    .option("--http <address>", "the node's HTTP address (HOST:PORT)")
    .option("--client <address>", "the node's binary protocol address (HOST:PORT)");
}

/**
 * Returns a Commander option parser that accepts whole numbers between `from` and `to`, inclusive.
 * `expected` completes the error message "It must be …".
 */
export function wholeNumber(
  from: number,
  options: { readonly to?: number; readonly expected?: string } = {},
): (text: string) => number {
  checkArgument(schema.count, "from", from);
  checkArgument(schema.anyObject, "options", options);
  const { to = Infinity } = options;
  const range = to === Infinity ? `, ${from} or more` : ` from ${from} to ${to}`;
  const { expected = `a whole number${range}` } = options;
  return (text: string): number => {
    const value = Number(text);
    if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= from && value <= to) {
      return value;
    }
    throw new InvalidArgumentError(`It must be ${expected}.`);
  };
}

/** Throws `UsageError` if `name` isn't a valid cluster, node or token name. */
export function requireName(name: string): void {
  if (!namePattern.test(name)) throw new UsageError(`"${name}" is not a valid name`, nameHint);
}
