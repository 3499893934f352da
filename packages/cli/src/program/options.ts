// The options that several commands share.

import { type Command, InvalidArgumentError, Option } from "commander";
import { nameHint, namePattern } from "../config/values.ts";
import { UsageError } from "./cli.ts";

/** The values of `addAddresses`. */
export type Addresses = {
  readonly peer?: string;
  readonly http?: string;
  readonly client?: string;
};

/** A longer timer would expire at once. */
const maxTimerMs = 2 ** 31 - 1;

/** Parses a duration that a timer can wait for. */
export const milliseconds = wholeNumber(1, {
  to: maxTimerMs,
  expected: `a whole number of milliseconds from 1 to ${maxTimerMs}`,
});

/** Adds the options of every command that sends requests to a cluster. `Cli` reads their values. */
export function addClusterOptions(command: Command): Command {
  return addOutputOption(command)
    .option(
      "--endpoints <urls>",
      "HTTP addresses of nodes, separated by commas (default: QUORATE_ENDPOINTS)",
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
    .option("--key-file <file>", "its private key (default: QUORATE_KEY_FILE)")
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
    .option("--peer <address>", "its address for other nodes, HOST:PORT")
    .option("--http <address>", "its HTTP address, HOST:PORT")
    .option("--client <address>", "its address for the binary protocol, HOST:PORT");
}

/** Returns the parser of a whole number from `from` to `to`, both inclusive. */
export function wholeNumber(
  from: number,
  { to = Infinity, expected = `a whole number, ${from} or more` } = {},
) {
  return (text: string): number => {
    const value = Number(text);
    if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= from && value <= to)
      return value;
    throw new InvalidArgumentError(`It must be ${expected}.`);
  };
}

/** Throws `UsageError` unless this may be the name of a cluster, node or token. */
export function requireName(name: string): void {
  if (!namePattern.test(name)) throw new UsageError(`"${name}" is not a valid name`, nameHint);
}
