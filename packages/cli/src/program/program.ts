// Puts the commands together, and runs one of them.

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
import { Cli, type CliIo } from "./cli.ts";
import { createCommandContext } from "./command-context.ts";
import { separateValues } from "./dashed-values.ts";
import { exitCodeOfFailure, reportFailure } from "./failure.ts";
import { addClusterOptions } from "./options.ts";

/** The port of `admin` in the applications of `npm create quorate`. */
const TEMPLATE_ADMIN = "8101";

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
  if (options.state === undefined) cli.defaultAdmin = TEMPLATE_ADMIN;
  io.onCrash?.((exitCode) => exitCodeOfFailure(cli, exitCode));
  // A subcommand copies these settings when it is created, so they come first.
  cli.program.exitOverride().configureOutput({
    writeOut: (text) => io.stdout(text),
    writeErr: (text) => io.stderr(text),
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
    await cli.program.parseAsync(separateValues(cli.program, words), { from: "user" });
    return cli.exitCode;
  } catch (error) {
    return reportFailure(cli, error);
  }
}

/**
 * Returns true if a state has the definition of @quorate/locks under the name `locks`. Without a
 * state, the program may meet any cluster, so it offers the commands for locks too.
 */
export function hasLocks(state: State | undefined): boolean {
  return state === undefined || state["locks"]?.kind === "locks";
}

/** The help lists the commands in this order. */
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
  addArchiveCommands(cli);
  addRestoreCommand(cli, snapshot, adapters);
  addRecoverCommand(cli, adapters);
  addTlsCommands(cli);
  addTokenCommands(cli);
  if (startsNodes) addConfigCommands(cli, adapters);
  addCompletion(cli);
}

/** Lists `--endpoints` and the other shared options in the help of an application's commands. */
function showSharedOptions(command: Command): void {
  if (command.commands.length === 0) addClusterOptions(command);
  for (const subcommand of command.commands) showSharedOptions(subcommand);
}
