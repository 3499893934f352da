// The command `quorate`: its commands, and how any of them ends.

import { codeOf, type QuorateError } from "@quorate/contracts";
import { CommanderError } from "commander";
import { describeCode, exitCodes } from "./exit-codes.ts";
import { Cli, type CliIo, UsageError } from "./cli.ts";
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
import { addClusterOptions } from "./options.ts";
import { addSnapshotCommands } from "../commands/snapshot.ts";
import { addStatusCommand } from "../commands/status.ts";
import { addTlsCommands } from "../commands/tls.ts";
import { addTokenCommands } from "../commands/token.ts";

/** What a service adds to the command line. */
export type Program = { readonly version: string; readonly commands?: (cli: Cli) => void };

/** Runs one command; `argv` begins after the program's name. Resolves with the exit code and never rejects. */
export async function runCommand(
  argv: readonly string[],
  io: CliIo,
  { version, commands }: Program,
): Promise<number> {
  const cli = new Cli(io);
  // Set first: subcommands inherit them when they are made.
  cli.program.exitOverride().configureOutput({
    writeOut: (text) => io.stdout(text),
    writeErr: (text) => io.stderr(text),
    getOutHasColors: () => false,
    getErrHasColors: () => false,
  });
  addClusterOptions(cli.program)
    .description("Replicated counters and registers.")
    .version(version, "-V, --version", "print the version")
    .showHelpAfterError("(--help lists commands and options)");
  addStartCommand(cli);
  addStatusCommand(cli);
  addDoctorCommand(cli);
  addLeaderCommands(cli);
  addMemberCommands(cli);
  commands?.(cli);
  addLockCommand(cli);
  addLockCommands(cli);
  addJobCommands(cli);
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
  try {
    await cli.program.parseAsync(separateProgram(argv), { from: "user" });
    return cli.exitCode;
  } catch (error) {
    return reportFailure(cli, error);
  }
}

/** Prints the error and its remedy, and returns the exit code. */
function reportFailure(cli: Cli, error: unknown): number {
  // Commander has written its message already; help and version end with code 0.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage;
  const print = (message: string, hint: string) =>
    cli.io.stderr(`error: ${message}\n  ${hint.replaceAll("\n", "\n  ")}\n`);
  if (error instanceof UsageError) {
    print(error.message, error.hint);
    return exitCodes.usage;
  }
  const code = codeOf(error);
  if (code === undefined || !(error instanceof Error)) {
    cli.io.stderr(
      `error: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`,
    );
    return exitCodes.failure;
  }
  // Errors of the system have a code, but none of the other facts.
  const facts: Partial<QuorateError> = error;
  const { retryable = false, details = {} } = facts;
  // A storage reports its failures as unknown outcomes, even if it only fails to open.
  const outcome = cli.isWriting ? (facts.outcome ?? "none") : "none";
  const general = describeCode(code);
  // The hint of a node is about HTTP headers.
  const hint = code === "QUORATE_UNAUTHENTICATED" ? general.hint : facts.hint || general.hint;
  cli.print({ error: { code, message: error.message, hint, outcome, retryable, details } }, "");
  print(`${code}: ${error.message}`, hint);
  // An unknown outcome matters more to a script than its cause.
  return outcome === "unknown" ? exitCodes.outcomeUnknown : general.exitCode;
}
