// The command `quorate`: its commands, and how any of them ends.

import { Command, CommanderError } from "commander";
import { exitCodes } from "../errors/catalogue.ts";
import { addCompletion } from "./completion.ts";
import { addConfigCommands, addStartCommand } from "./config-commands.ts";
import { addCounterCommands } from "./counter-commands.ts";
import { withCredentials } from "./credentials.ts";
import { addDiskCommands } from "./disk-commands.ts";
import { addDoctorCommand } from "./doctor-command.ts";
import { reportFailure } from "./failure.ts";
import type { CliIo } from "./io.ts";
import { addLeaderCommands } from "./leader-commands.ts";
import { addLockCommands } from "./lock-commands.ts";
import { addMemberCommands } from "./member-commands.ts";
import { addOfflineCommands } from "./offline-commands.ts";
import { addClusterOptions } from "./options.ts";
import { addRegisterCommands } from "./register-commands.ts";
import { addStatusCommand } from "./status-command.ts";
import { addSnapshotCommands } from "./snapshot-commands.ts";
import { addTlsCommands } from "./tls-commands.ts";
import { addTokenCommands } from "./token-commands.ts";

/** Runs one command; `argv` begins after the program's name. Resolves with the exit code and never rejects. */
export async function runCli(argv: readonly string[], io: CliIo, version: string): Promise<number> {
  let exitCode: number = exitCodes.ok;
  const program = createProgram(io, version, (code) => {
    exitCode = code;
  });
  try {
    await program.parseAsync([...argv], { from: "user" });
    return exitCode;
  } catch (error) {
    // Commander has written its message already; help and version end with code 0.
    if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage;
    return reportFailure(io, error, wantsJson(argv) ? "json" : "text");
  }
}

function createProgram(given: CliIo, version: string, setExitCode: (code: number) => void): Command {
  const program = new Command("quorate");
  const io = withCredentials(given, program);
  // Set first: subcommands inherit them when they are made.
  program.exitOverride().configureOutput({
    writeOut: (text) => io.stdout(text),
    writeErr: (text) => io.stderr(text),
    getOutHasColors: () => false,
    getErrHasColors: () => false,
  });
  addClusterOptions(program)
    .description("Replicated counters and registers.")
    .version(version, "-V, --version", "print the version")
    .showHelpAfterError("(--help lists commands and options)");
  addStartCommand(program, io, setExitCode);
  addStatusCommand(program, io, setExitCode);
  addDoctorCommand(program, io, setExitCode);
  addLeaderCommands(program, io);
  addMemberCommands(program, io);
  addCounterCommands(program, io);
  addRegisterCommands(program, io);
  addLockCommands(program, io, setExitCode);
  addSnapshotCommands(program, io);
  addDiskCommands(program, io, setExitCode);
  addOfflineCommands(program, io, setExitCode);
  addTlsCommands(program, io);
  addTokenCommands(program, io);
  addConfigCommands(program, io);
  addCompletion(program, io);
  return program;
}

function wantsJson(argv: readonly string[]): boolean {
  return argv.some(
    (word, i) =>
      /^(?:-o=?json|--output=json)$/.test(word) || (/^(?:-o|--output)$/.test(word) && argv[i + 1] === "json"),
  );
}
