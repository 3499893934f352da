// Connects the CLI to the process's arguments, environment, streams and exit code. The code in
// `program/` runs commands without depending on the process, so that tests can call it directly.

import { setTimeout as delay } from "node:timers/promises";
import { codeOf, QuorateError } from "@quorate/contracts";
import { exitIfRuntimeUnsupported } from "@quorate/contracts/internal";
import type { State } from "@quorate/state";
import { type CliOptions, checkCliOptions } from "./cli-options.ts";
import { loadConfig } from "./config/load.ts";
import { isLockCommand } from "./lock/flags.ts";
import { ownProcess } from "./lock/own-process.ts";
import type { CliIo } from "./program/cli.ts";
import { hasLocks, runCommand } from "./program/program.ts";
import { checkAdapters } from "./service/compose.ts";

/** How long to wait for output to be flushed after a node stops. */
const NODE_FLUSH_MS = 1000;

/**
 * Runs the command given in this process's arguments, then exits the process with the command's
 * exit code. Rejects with `QUORATE_OPTIONS_INVALID` or `QUORATE_STATE_INVALID` if the options are
 * invalid.
 *
 * @category Start here
 * @example
 * await runCli({ name: "shop", version: "1.0.0", state: { carts } });
 */
export async function runCli<S extends State>(options: CliOptions<S>): Promise<never> {
  exitIfRuntimeUnsupported(process);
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
    showsProgress: process.stderr.isTTY && process.env["TERM"] !== "dumb",
    flush: flushOutput,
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
    // Don't wait indefinitely, because there might be nothing reading the node's log.
    await Promise.race([flushOutput(), delay(NODE_FLUSH_MS)]);
  } else {
    await flushOutput();
  }
  lockProcess?.beforeExit();
  // Exit explicitly, since an open socket or an IPC channel to a process manager would keep the
  // process alive.
  process.exit(exitCode);
}

async function startNode<S extends State>(
  options: CliOptions<S>,
  file: string | undefined,
  flags: Readonly<Record<string, unknown>>,
): Promise<number> {
  const { state, adapters } = options;
  if (state === undefined) {
    throw new Error("the `start` command isn't available without the `state` option");
  }
  // Load the server lazily so that the other commands, which don't need it, start faster.
  const { runNode } = await import("./service/run-node.ts");
  const checked = loadConfig(file, flags, { adapters });
  const { warnings } = await checkAdapters(checked);
  return runNode({ ...options, state }, { ...checked, warnings });
}

/**
 * Overrides the exit code after an uncaught exception. Node.js still prints the exception and exits
 * as usual.
 */
function onCrash(replaceExitCode: (exitCode: number) => number): void {
  process.once("uncaughtExceptionMonitor", () => {
    // If the application has its own handler for uncaught exceptions, the process isn't going to
    // crash.
    if (process.listenerCount("uncaughtException") > 0) return;
    process.once("exit", (exitCode) => {
      process.exitCode = replaceExitCode(exitCode);
    });
  });
}

/**
 * Returns a signal that aborts on SIGINT or SIGTERM. The listeners stay installed after the first
 * signal, because npx forwards Ctrl-C and we receive it twice.
 */
function catchInterrupt(): AbortSignal {
  const interrupt = new AbortController();
  for (const name of ["SIGINT", "SIGTERM"]) {
    process.on(name, () => {
      const message = `the command was interrupted by ${name}`;
      const hint = "Any incomplete files have been removed. Run the command again.";
      interrupt.abort(new QuorateError({ code: "QUORATE_ABORTED", message, hint }));
    });
  }
  return interrupt.signal;
}

/**
 * Returns a signal that aborts when the process reading stdout, such as `head`, closes the pipe.
 */
function watchOutput(): AbortSignal {
  const reading = new AbortController();
  process.stdout.on("error", (error) => {
    if (codeOf(error) !== "EPIPE") throw error;
    reading.abort();
  });
  // Ignore errors on stderr, since there's nowhere left to report them.
  process.stderr.on("error", () => {});
  return reading.signal;
}

async function flushOutput(): Promise<void> {
  const flushing = [process.stdout, process.stderr].map(
    (stream) => new Promise((resolve) => stream.write("", resolve)),
  );
  await Promise.all(flushing);
}
