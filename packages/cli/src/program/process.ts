// The command line as a process: arguments, environment, streams and exit code.

import { setTimeout as delay } from "node:timers/promises";
import { codeOf, type Transport } from "@quorate/contracts";
import { loadConfig } from "../config/load.ts";
import type { State } from "@quorate/state";
import type { ServiceDefinition } from "../service/definition.ts";
import { nodeVersionProblem } from "../service/node-version.ts";
import { type CliIo, UsageError } from "./cli.ts";
import { isLockCommand } from "../lock/flags.ts";
import { ownProcess } from "../lock/own-process.ts";
import { type Program, runCommand } from "./program.ts";

const flushNodeWithinMs = 1000;

/**
 * Runs the command of this process, then ends the process. A node that it starts gets its transport
 * through `wrap`. The program of `quorate lock` inherits the `descriptors`.
 */
export async function runProcess<S extends State>(
  program: Program & { readonly service: () => Promise<ServiceDefinition<S>> },
  wrap: (transport: Transport) => Transport,
  descriptors: readonly number[] = [],
): Promise<never> {
  const argv = process.argv.slice(2);
  const own = isLockCommand(argv) ? ownProcess(descriptors) : undefined;
  let isNode = false;
  const reading = new AbortController();
  process.stdout.on("error", (error) => {
    // The reader has seen enough, such as head.
    if (codeOf(error) !== "EPIPE") throw error;
    reading.abort();
  });
  process.stderr.on("error", () => {});
  const io: CliIo = {
    stdout: (text) => process.stdout.write(text),
    stderr: (text) => process.stderr.write(text),
    env: process.env,
    isTerminal: process.stdout.isTTY,
    process: own,
    readerLeft: reading.signal,
    startNode: async (file, flags) => {
      isNode = true;
      const problem = nodeVersionProblem(process.versions.node);
      const hint =
        "Use a newer version of Node to start a node. The other commands work with this version.";
      if (problem !== undefined) throw new UsageError(problem, hint);
      // Loaded only here: the other commands need neither the server nor its adapters.
      const { startNode } = await import("../service/start-node.ts");
      return startNode(await program.service(), loadConfig(file, flags), wrap);
    },
  };
  const exitCode = await runCommand(argv, io, program);
  // A command waits until its output is read. A node that has ended must not: its log may have no reader.
  await Promise.race([flushed(), ...(isNode ? [delay(flushNodeWithinMs)] : [])]);
  own?.beforeExit();
  // Not left to Node: the channel to a process manager, or a socket that did not close, would keep the process alive.
  process.exit(exitCode);
}

async function flushed(): Promise<void> {
  const streams = [process.stdout, process.stderr];
  await Promise.all(
    streams.map((stream) => new Promise<void>((resolve) => void stream.write("", () => resolve()))),
  );
}
