// Puts the commands together, runs one of them, and turns its error into a message and an exit
// code.

import { codeOf, type QuorateError } from "@quorate/contracts";
import type { State } from "@quorate/state";
import { type Command, CommanderError } from "commander";
import { TLS_HINT } from "../cluster/http.ts";
import type { CliOptions } from "../cli-options.ts";
import { addCompletion } from "../commands/completion.ts";
import { addConfigCommands, addStartCommand } from "../commands/config.ts";
import { addDiskCommands } from "../commands/disk.ts";
import { addDoctorCommand } from "../commands/doctor.ts";
import { addJobCommands } from "../commands/jobs.ts";
import { addLeaderCommands } from "../commands/leader.ts";
import { separateProgram } from "../lock/flags.ts";
import { addLockCommand } from "../lock/lock-command.ts";
import { addLockCommands } from "../commands/locks.ts";
import { addMemberCommands } from "../commands/members.ts";
import { addOfflineCommands } from "../commands/offline.ts";
import { addSnapshotCommands } from "../commands/snapshot.ts";
import { addStatusCommand } from "../commands/status.ts";
import { addTlsCommands } from "../commands/tls.ts";
import { addTokenCommands } from "../commands/token.ts";
import { Cli, type CliIo, UsageError } from "./cli.ts";
import { createCommandContext } from "./command-context.ts";
import { describeCode, exitCodes } from "./exit-codes.ts";
import { addClusterOptions } from "./options.ts";

/**
 * Runs one command, and resolves with its exit code. `argv` begins after the name of the program.
 * Rejects only if the option `commands` throws.
 */
export async function runCommand<S extends State>(
  argv: readonly string[],
  io: CliIo,
  options: CliOptions<S>,
): Promise<number> {
  const cli = new Cli(options.name, io);
  const translate = (text: string): string => cli.programName.translate(text);
  // A subcommand copies these settings when it is created, so they come first.
  cli.program.exitOverride().configureOutput({
    writeOut: (text) => io.stdout(translate(text)),
    writeErr: (text) => io.stderr(translate(text)),
    getOutHasColors: () => false,
    getErrHasColors: () => false,
  });
  addClusterOptions(cli.program)
    .description(options.description ?? "")
    .version(options.version, "-V, --version", "print the version")
    .showHelpAfterError("(--help lists commands and options)");
  await addCommands(cli, options);
  try {
    const words = hasLocks(options.state) ? separateProgram(argv) : argv;
    await cli.program.parseAsync(words, { from: "user" });
    return cli.exitCode;
  } catch (error) {
    return reportFailure(cli, error);
  }
}

/** Returns true if a state has the definition of @quorate/locks under the name `locks`. */
export function hasLocks(state: object): boolean {
  const { locks } = state as { readonly locks?: { readonly queries?: object } }; // as in `State`
  return Object.hasOwn(locks?.queries ?? {}, "listJobs");
}

/** The help lists the commands in this order. */
async function addCommands<S extends State>(cli: Cli, options: CliOptions<S>): Promise<void> {
  addStartCommand(cli);
  addStatusCommand(cli);
  addDoctorCommand(cli);
  addLeaderCommands(cli);
  addMemberCommands(cli);
  const builtIn = cli.program.commands.length;
  await options.commands?.(createCommandContext(cli, options));
  for (const command of cli.program.commands.slice(builtIn)) showSharedOptions(command);
  if (hasLocks(options.state)) {
    addLockCommand(cli);
    addLockCommands(cli);
    addJobCommands(cli);
  }
  const snapshot = cli.program
    .command("snapshot")
    .description("take, save, restore and inspect snapshots");
  addSnapshotCommands(cli, snapshot);
  addDiskCommands(cli, snapshot);
  addOfflineCommands(cli, snapshot);
  addTlsCommands(cli);
  addTokenCommands(cli);
  addConfigCommands(cli);
  addCompletion(cli);
}

/** Lists `--endpoints` and the other shared options in the help of an application's commands. */
function showSharedOptions(command: Command): void {
  if (command.commands.length === 0) addClusterOptions(command);
  for (const subcommand of command.commands) showSharedOptions(subcommand);
}

/** Prints the error and its remedy, and returns the exit code. */
function reportFailure(cli: Cli, error: unknown): number {
  // Commander has printed its message already. It also throws after the help and the version.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage;
  if (error instanceof UsageError) {
    printError(cli, error);
    return exitCodes.usage;
  }
  const code = codeOf(error);
  if (code === undefined || !(error instanceof Error)) {
    const trace = error instanceof Error ? error.stack : undefined;
    cli.io.stderr(`error: ${trace ?? String(error)}\n`);
    return exitCodes.failure;
  }
  // An error of the operating system has a code, but none of the other fields.
  const facts: Partial<QuorateError> = error;
  const { retryable = false, details = {} } = facts;
  // A storage reports every failure with an unknown outcome, even if it only fails to open.
  const outcome = cli.isWriting ? (facts.outcome ?? "none") : "none";
  const general = describeCode(code);
  let ownHint = facts.hint;
  // A node's hint for a missing token names an HTTP header, which the user cannot set here.
  if (code === "QUORATE_UNAUTHENTICATED") ownHint = undefined;
  if (code === "QUORATE_UNREACHABLE" && cli.mayNeedTls) ownHint = TLS_HINT;
  const hint = cli.programName.translate(ownHint || general.hint);
  cli.print({ error: { code, message: error.message, hint, outcome, retryable, details } }, "");
  printError(cli, { message: `${code}: ${error.message}`, hint });
  // An unknown outcome matters more to a script than its cause.
  return outcome === "unknown" ? exitCodes.outcomeUnknown : general.exitCode;
}

function printError(cli: Cli, { message, hint }: { message: string; hint: string }): void {
  cli.io.stderr(`error: ${message}\n  ${hint.replaceAll("\n", "\n  ")}\n`);
}
