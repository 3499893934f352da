// Registers all the CLI's commands and runs the one that was requested.

import {
  checkVariableEncoding,
  databaseVariables,
  driverVariables,
} from "@quorate/contracts/internal";
import type { State } from "@quorate/state";
import type { Command } from "commander";
import { defaultAdapters } from "../adapters.ts";
import type { CliOptions } from "../cli-options.ts";
import { addArchiveCommands } from "../commands/archive.ts";
import { addCompletion } from "../commands/completion.ts";
import { addConfigCommands, addStartCommand } from "../commands/config.ts";
import { addDiskCommands } from "../commands/disk.ts";
import { addDoctorCommand } from "../commands/doctor.ts";
import { addJobCommands } from "../commands/jobs.ts";
import { addLeaderCommands } from "../commands/leader.ts";
import { checkVariableNames } from "../config/flags.ts";
import { separateProgram } from "../lock/flags.ts";
import { addLockCommand } from "../lock/lock-command.ts";
import { addLockCommands } from "../commands/locks.ts";
import { addMemberCommands } from "../commands/members.ts";
import { addRecoverCommand } from "../commands/recover.ts";
import { addRestoreCommand } from "../commands/restore.ts";
import { addSnapshotCommands } from "../commands/snapshot.ts";
import { addStatusCommand } from "../commands/status.ts";
import { addTlsCommands } from "../commands/tls.ts";
import { addTokenCommands } from "../commands/token.ts";
import { checkArgumentBytes } from "./bytes.ts";
import { Cli, type CliIo } from "./cli.ts";
import { createCommandContext } from "./command-context.ts";
import { separateValues } from "./dashed-values.ts";
import { exitCodeOfFailure, reportFailure } from "./failure.ts";
import { addClusterOptions } from "./options.ts";
import { checkPathArguments } from "./path-arguments.ts";
import { refuseRepeatedOptions } from "./repeated-options.ts";
import { withoutValues } from "./usage-text.ts";

/** The `admin` port used by applications generated with `npm create quorate`. */
const TEMPLATE_ADMIN = "8101";

/**
 * Runs a command and resolves with its exit code. `argv` shouldn't include the program name. Only
 * rejects if the `commands` callback throws.
 */
export async function runCommand<S extends State>(
  argv: readonly string[],
  io: CliIo,
  options: CliOptions<S>,
): Promise<number> {
  const cli = new Cli(options.name, io);
  if (options.state === undefined) cli.defaultAdmin = TEMPLATE_ADMIN;
  io.onCrash?.((exitCode) => exitCodeOfFailure(cli, exitCode));
  // Apply these settings first, because subcommands copy them when they're created.
  cli.program.exitOverride().configureOutput({
    writeOut: (text) => io.stdout(text),
    writeErr: (text) => io.stderr(text),
    // Commander's errors quote the arguments, and may end with a suggestion on a second line.
    outputError: (text) =>
      cli.tell(...withoutValues(text.trimEnd()).split(/\n(?=\(Did you mean .*$)/)),
    getOutHasColors: () => false,
    getErrHasColors: () => false,
  });
  addClusterOptions(cli.program)
    .description(options.description ?? "")
    .version(options.version, "-V, --version", "print the version")
    .showHelpAfterError("(run with --help to list commands and options)");
  cli.program.hook("preAction", (_program, command) => {
    checkVariableEncoding(io.env);
    // Commands often run with a node's environment, whichever kind of node that is.
    checkVariableNames(io.env, [...databaseVariables, ...driverVariables]);
    checkPathArguments(command);
  });
  await addCommands(cli, options);
  refuseRepeatedOptions(cli.program);
  try {
    checkArgumentBytes(argv, io.env);
    const words = hasLocks(options.state) ? separateProgram(argv) : argv;
    await cli.program.parseAsync(separateValues(cli.program, words), { from: "user" });
    return cli.exitCode;
  } catch (error) {
    return await reportFailure(cli, error);
  } finally {
    cli.progress.keep();
    await Promise.all(cli.writers.map((client) => client.close()));
  }
}

/**
 * Returns true if the state includes the @quorate/locks definition under the name `locks`. Also
 * returns true if there's no state, because the CLI could then be used with any cluster and should
 * offer the lock commands.
 */
export function hasLocks(state: State | undefined): boolean {
  return state === undefined || state["locks"]?.kind === "locks";
}

/** Registers the commands in the order they should appear in the help. */
async function addCommands<S extends State>(cli: Cli, options: CliOptions<S>): Promise<void> {
  const startsNodes = options.state !== undefined;
  const { adapters = defaultAdapters } = options;
  if (startsNodes) addStartCommand(cli, adapters);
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
  const snapshot = cli.program.command("snapshot").description("take, save and inspect snapshots");
  addSnapshotCommands(cli, snapshot);
  addDiskCommands(cli, snapshot);
  addArchiveCommands(cli, adapters);
  addRestoreCommand(cli, snapshot, adapters);
  addRecoverCommand(cli, adapters);
  addTlsCommands(cli);
  addTokenCommands(cli);
  if (startsNodes) addConfigCommands(cli, adapters);
  addCompletion(cli);
}

/**
 * Makes `--endpoints` and the other shared options appear in the help for application-defined
 * commands.
 */
function showSharedOptions(command: Command): void {
  if (command.commands.length === 0) addClusterOptions(command);
  for (const subcommand of command.commands) showSharedOptions(subcommand);
}
