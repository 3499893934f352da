// Command-line options for `quorate lock`. Every flock(1) option is either supported or rejected
// with an explanation.

import { Command, InvalidArgumentError, Option } from "commander";
import { UsageError } from "../program/cli.ts";
import { addClusterOptions, wholeNumber } from "../program/options.ts";

export type LockFlags = {
  readonly ttlMs: number;
  readonly owner?: string;
  /** How long to wait for the lock, in milliseconds, or false if `--no-wait` was given. */
  readonly wait?: number | false;
  readonly timeout?: number;
  readonly nonblock?: boolean;
  readonly conflictExitCode?: number;
  readonly command?: string;
};

// Node.js timers overflow at about 2,147,000 seconds, so stay below that.
const MAX_WAIT_SECONDS = 2_000_000;

/** Maps each unsupported flock(1) option to the hint shown when it's used. */
const rejected: Readonly<Record<string, string>> = {
  "-s, --shared": "All locks are exclusive. If you remove this option, readers will take turns.",
  "-u, --unlock":
    "The lock is released when the program exits. To revoke a lock, run `quorate locks release " +
    "NAME`.",
  "-F, --no-fork": "This process has to keep running so that it can renew the lock.",
};

export function addLockOptions(command: Command): Command {
  const exitCode = wholeNumber(0, { to: 255, expected: "an exit code from 0 to 255" });
  addClusterOptions(command)
    .option(
      "-w, --wait <seconds>",
      "how long to wait for the lock (default: forever)",
      parseSeconds,
    )
    .option("-n, --no-wait", "give up immediately if the lock is held")
    .option(
      "-E, --conflict-exit-code <code>",
      "exit code to use when giving up (default: 5)",
      exitCode,
    )
    .option("-c, --command <line>", "run a command line with $SHELL")
    .option(
      "--ttl-ms <ms>",
      "how long the lock stays held if this process dies",
      wholeNumber(100),
      10_000,
    )
    .option("--owner <name>", "owner name shown to others (default: host name and process ID)");
  const addHidden = (flags: string) => command.addOption(new Option(flags).hideHelp());
  // Accept flock's aliases for --no-wait and --wait.
  addHidden("--nb, --nonblock");
  command.addOption(
    new Option("--timeout <seconds>").argParser(parseSeconds).conflicts("wait").hideHelp(),
  );
  // Accept and ignore these flock options, since they ask for behaviour that we always provide.
  for (const flags of ["-x, --exclusive", "-e", "--close"]) addHidden(flags);
  for (const [flags, hint] of Object.entries(rejected)) {
    addHidden(flags).on(`option:${new Option(flags).name()}`, () => {
      throw new UsageError(`flock's \`${flags}\` option isn't supported`, hint);
    });
  }
  return command;
}

/** Returns how long to wait, in milliseconds, if someone else holds the lock. */
export function waitMsOf({ timeout = Infinity, wait = timeout, nonblock }: LockFlags): number {
  return wait === false || nonblock === true ? 0 : wait;
}

/**
 * Inserts `--` before the program name in a `quorate lock` command if the user left it out.
 * Otherwise the `-n` in `quorate lock NAME echo -n` would be parsed as one of our own options.
 */
export function separateProgram(argv: readonly string[]): readonly string[] {
  const [, , program] = operandPositions(argv);
  return isLockCommand(argv) && program !== undefined ? argv.toSpliced(program, 0, "--") : argv;
}

export function isLockCommand(argv: readonly string[]): boolean {
  const [command] = operandPositions(argv);
  return command !== undefined && argv[command] === "lock";
}

/**
 * Returns the indexes of the positional arguments before `--`, skipping options and their values.
 */
function operandPositions(argv: readonly string[]): readonly number[] {
  const withValue = addLockOptions(new Command()).options.filter((option) => option.required);
  const flags = withValue.flatMap(({ long, short }) => [long, short]);
  const positions: number[] = [];
  for (let at = 0; at < argv.length && argv[at] !== "--"; at += 1) {
    const word = argv[at] ?? "";
    // When short options are combined, as in `-nw 5`, the value belongs to the last one.
    const takesValue = flags.includes(word.replace(/^-[nxe]+/, "-"));
    if (takesValue) {
      at += 1;
    } else if (!word.startsWith("-")) {
      positions.push(at);
    }
  }
  return positions;
}

/** Parses a number of seconds, such as "2.5", and converts it to milliseconds. */
function parseSeconds(text: string): number {
  const seconds = Number(text);
  if (/^[\d.]+$/.test(text) && seconds <= MAX_WAIT_SECONDS) return Math.ceil(seconds * 1000);
  throw new InvalidArgumentError(
    `It must be a number of seconds from 0 to ${MAX_WAIT_SECONDS}, such as 2.5.`,
  );
}
