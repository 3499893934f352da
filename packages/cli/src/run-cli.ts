// Connects the command line to the process: its arguments, variables, streams and exit code.
// `program/` runs a command without a process, so that tests can call it.

import { setTimeout as delay } from "node:timers/promises";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { State } from "@quorate/state";
import { type CliOptions, checkCliOptions } from "./cli-options.ts";
import { loadConfig } from "./config/load.ts";
import { isLockCommand } from "./lock/flags.ts";
import { ownProcess } from "./lock/own-process.ts";
import { type CliIo, UsageError } from "./program/cli.ts";
import { hasLocks, runCommand } from "./program/program.ts";
import { checkAdapters } from "./service/compose.ts";
import { nodeVersionProblem } from "./service/node-version.ts";

/** How long a node that has stopped waits for the reader of its output. */
const NODE_FLUSH_MS = 1000;

/**
 * Runs the command in the arguments of this process, and then ends the process with the exit code
 * of the command. Rejects with `QUORATE_OPTIONS_INVALID` or `QUORATE_STATE_INVALID`.
 *
 * @example
 * await runCli({ name: "shop", version: "1.0.0", state: { carts } });
 */
export async function runCli<S extends State>(options: CliOptions<S>): Promise<never> {
  checkCliOptions(options);
  const argv = process.argv.slice(2);
  const runsUnderLock = hasLocks(options.state) && isLockCommand(argv);
  const lockProcess = runsUnderLock ? ownProcess(options.descriptors ?? []) : undefined;
  let isNode = false;
  const io: CliIo = {
    stdout: (text) => process.stdout.write(text),
    stderr: (text) => process.stderr.write(text),
    env: process.env,
    isTerminal: process.stdout.isTTY,
    process: lockProcess,
    readerLeft: watchOutput(),
    catchInterrupt,
    onCrash,
    startNode: (file, flags) => {
      isNode = true;
      return startNode(options, file, flags);
    },
  };
  const exitCode = await runCommand(argv, io, options);
  if (isNode) {
    // The log of a node may have no reader.
    await Promise.race([flushOutput(), delay(NODE_FLUSH_MS)]);
  } else {
    await flushOutput();
  }
  lockProcess?.beforeExit();
  // An open socket, or the channel to a process manager, would keep the process alive.
  process.exit(exitCode);
}

async function startNode<S extends State>(
  options: CliOptions<S>,
  file: string | undefined,
  flags: Readonly<Record<string, unknown>>,
): Promise<number> {
  const { state, adapters } = options;
  if (state === undefined) throw new Error("a program without a state has no command start");
  const problem = nodeVersionProblem(process.versions.node);
  if (problem !== undefined) {
    const hint = "Use a newer version of Node.";
    throw new UsageError(problem, hint);
  }
  // The other commands do not need the server, and start faster without it.
  const { runNode } = await import("./service/run-node.ts");
  const checked = loadConfig(file, flags, { adapters });
  const { warnings } = await checkAdapters(checked);
  return runNode({ ...options, state }, { ...checked, warnings });
}

/** Node still prints the exception and ends the process. Only the exit code changes. */
function onCrash(replaceExitCode: (exitCode: number) => number): void {
  process.once("uncaughtExceptionMonitor", () => {
    // If the program handles the exception, the process does not crash.
    if (process.listenerCount("uncaughtException") > 0) return;
    process.once("exit", (exitCode) => {
      process.exitCode = replaceExitCode(exitCode);
    });
  });
}

/** The listeners stay after the first signal, because npx forwards Ctrl-C a second time. */
function catchInterrupt(): AbortSignal {
  const interrupt = new AbortController();
  for (const name of ["SIGINT", "SIGTERM"]) {
    process.on(name, () => {
      const message = `the command was interrupted by ${name}`;
      const hint = "It has removed its incomplete files. Run it again.";
      interrupt.abort(new QuorateError({ code: "QUORATE_ABORTED", message, hint }));
    });
  }
  return interrupt.signal;
}

/** Returns a signal that is aborted when the reader of stdout, such as `head`, has closed it. */
function watchOutput(): AbortSignal {
  const reading = new AbortController();
  process.stdout.on("error", (error) => {
    if (codeOf(error) !== "EPIPE") throw error;
    reading.abort();
  });
  // An error of stderr cannot be reported anywhere.
  process.stderr.on("error", () => {});
  return reading.signal;
}

async function flushOutput(): Promise<void> {
  const flushing = [process.stdout, process.stderr].map(
    (stream) => new Promise((resolve) => stream.write("", resolve)),
  );
  await Promise.all(flushing);
}
