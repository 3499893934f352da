// The options that several commands share.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { type Command, InvalidArgumentError, Option } from "commander";
import { nameHint, namePattern } from "../config/values.ts";
import { UsageError } from "./cli.ts";

/** The values of `addAddresses`. */
export type Addresses = {
  readonly peer?: string;
  readonly http?: string;
  readonly client?: string;
};

/** Node fires a timer with a longer delay at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Parses a duration that a timer can wait for. */
export const milliseconds = wholeNumber(1, {
  to: MAX_TIMER_MS,
  expected: `a whole number of milliseconds from 1 to ${MAX_TIMER_MS}`,
});

/** Adds the options of every command that sends requests to a cluster. `Cli` reads their values. */
export function addClusterOptions(command: Command): Command {
  return addOutputOption(command)
    .option(
      "--endpoints <urls>",
      "HTTP addresses of nodes, separated by commas (default: QUORATE_ENDPOINTS, or QUORATE_ADMIN)",
    )
    .option("--timeout-ms <ms>", "time limit (default: 10000)", milliseconds)
    .option(
      "--token-file <file>",
      "file with the token (default: QUORATE_TOKEN, or QUORATE_TOKEN_FILE)",
    )
    .option("--ca-file <file>", "authorities of the nodes' certificates (default: QUORATE_CA_FILE)")
    .option(
      "--cert-file <file>",
      "client certificate, instead of a token (default: QUORATE_CERT_FILE)",
    )
    .option("--key-file <file>", "private key of that certificate (default: QUORATE_KEY_FILE)")
    .option(
      "--insecure",
      "send the token without TLS beyond loopback addresses (or QUORATE_INSECURE=true)",
    );
}

export function addOutputOption(command: Command): Command {
  return command.addOption(
    new Option("-o, --output <format>", "output format").choices(["text", "json"]),
  );
}

/** Adds the options for the addresses of a member. */
export function addAddresses(command: Command): Command {
  return command
    .option("--peer <address>", "the node's address for other nodes, HOST:PORT")
    .option("--http <address>", "the node's HTTP address, HOST:PORT")
    .option("--client <address>", "the node's address for the binary protocol, HOST:PORT");
}

/**
 * Returns a parser for an option of commander. It accepts the whole numbers from `from` to `to`,
 * both inclusive. `expected` completes the error message "It must be …".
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

/** Throws `UsageError` unless `name` is a valid name for a cluster, node or token. */
export function requireName(name: string): void {
  if (!namePattern.test(name)) throw new UsageError(`"${name}" is not a valid name`, nameHint);
}
