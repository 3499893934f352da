// The options of `quorate lock`. Each option of flock(1) either works or is rejected with a reason.

import { Command, InvalidArgumentError, Option } from "commander";
import { UsageError } from "../program/cli.ts";
import { addClusterOptions, wholeNumber } from "../program/options.ts";

export type LockFlags = {
  readonly ttlMs: number;
  readonly owner?: string;
  /** The longest wait in milliseconds. False with `--no-wait`. */
  readonly wait?: number | false;
  readonly nonblock?: boolean;
  readonly conflictExitCode?: number;
  readonly command?: string;
};

// Node's timers overflow at about 2,147,000 seconds.
const MAX_WAIT_SECONDS = 2_000_000;

/** The options of flock that this command rejects, each with the hint of its error. */
const rejected: Readonly<Record<string, string>> = {
  "-s, --shared": "Every lock is exclusive. Remove the option, and readers take turns.",
  "-u, --unlock": "The lock ends with its program. quorate locks release NAME revokes a lock.",
  "-F, --no-fork": "This process must keep running, because it renews the lock.",
};

export function addLockOptions(command: Command): Command {
  const exitCode = wholeNumber(0, { to: 255, expected: "an exit code from 0 to 255" });
  addClusterOptions(command)
    .option("-w, --wait <seconds>", "give up after this time (default: never)", parseSeconds)
    .option("-n, --no-wait", "give up at once if the lock is held")
    .option("-E, --conflict-exit-code <code>", "exit code after giving up (default: 5)", exitCode)
    .option("-c, --command <line>", "run a command line with $SHELL")
    .option("--ttl-ms <ms>", "how long the lock outlives this process", wholeNumber(100), 10_000)
    .option("--owner <name>", "name that others see (default: host and process id)");
  const addHidden = (flags: string) => command.addOption(new Option(flags).hideHelp());
  // flock has second names for --no-wait and --wait.
  addHidden("--nb, --nonblock");
  command.addOption(new Option("--timeout <seconds>").argParser(parseSeconds).hideHelp());
  command.on("option:timeout", (text: string) =>
    command.setOptionValue("wait", parseSeconds(text)),
  );
  // These options of flock select behaviour that this command always has.
  for (const flags of ["-x, --exclusive", "-e", "--close"]) addHidden(flags);
  for (const [flags, hint] of Object.entries(rejected)) {
    addHidden(flags).on(`option:${new Option(flags).name()}`, () => {
      throw new UsageError(`the option ${flags} of flock is not supported`, hint);
    });
  }
  return command;
}

/** Returns how long the command waits for a lock that is held. */
export function waitMsOf({ wait = Infinity, nonblock }: LockFlags): number {
  return wait === false || nonblock === true ? 0 : wait;
}

/**
 * Inserts `--` before the program of `quorate lock`, if it is missing. Otherwise the `-n` in
 * `quorate lock NAME echo -n` would be read as an option of the lock.
 */
export function separateProgram(argv: readonly string[]): readonly string[] {
  const [, , program] = operandPositions(argv);
  return isLockCommand(argv) && program !== undefined ? argv.toSpliced(program, 0, "--") : argv;
}

export function isLockCommand(argv: readonly string[]): boolean {
  const [command] = operandPositions(argv);
  return command !== undefined && argv[command] === "lock";
}

/** Returns the positions of the words before `--` that are neither options nor their values. */
function operandPositions(argv: readonly string[]): readonly number[] {
  const withValue = addLockOptions(new Command()).options.filter((option) => option.required);
  const flags = withValue.flatMap(({ long, short }) => [long, short]);
  const positions: number[] = [];
  for (let at = 0; at < argv.length && argv[at] !== "--"; at += 1) {
    const word = argv[at] ?? "";
    // Short options can be combined, as in `-nw 5`. Then the last letter takes the value.
    const takesValue = flags.includes(word.replace(/^-[nxe]+/, "-"));
    if (takesValue) {
      at += 1;
    } else if (!word.startsWith("-")) {
      positions.push(at);
    }
  }
  return positions;
}

/** Parses seconds such as "2.5", and returns milliseconds. */
function parseSeconds(text: string): number {
  const seconds = Number(text);
  if (/^[\d.]+$/.test(text) && seconds <= MAX_WAIT_SECONDS) return Math.ceil(seconds * 1000);
  throw new InvalidArgumentError(`It must be seconds from 0 to ${MAX_WAIT_SECONDS}, such as 2.5.`);
}
