// Spawns main.ts as a child process, exchanges messages with it and kills it when asked.

import { type ChildProcess, spawn } from "node:child_process";
import { Socket } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { messageOf, type QuorateError } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import { memoryOfProcess } from "@quorate/node/internal";
import { removeScratchFiles } from "../wal/database-files.ts";
import { encodeMessage, MessageDecoder } from "./channel.ts";
import { noProcess, processEnded } from "./errors.ts";
import {
  CHANNEL,
  type Completion,
  LINK_PREFIX,
  type ProcessMessage,
  type Task,
} from "./protocol.ts";

const KEPT_OUTPUT_LENGTH = 2000;

/** The child doesn't keep the event loop alive, except between a call to `kill` and its exit. */
export class Child {
  /**
   * Resolves once the process has exited and its files have been removed. The value is the error to
   * report for any unfinished read.
   */
  readonly ended: Promise<QuorateError>;
  readonly #process: ChildProcess;
  readonly #sockets: readonly Socket[];

  /** Throws `QUORATE_WORKER_FAILED` if the process can't be spawned. */
  constructor(directory: string, onMessage: (message: ProcessMessage) => void) {
    const child = inEmptyContext(startProgram);
    this.#process = child;
    // There are no sockets if the process failed to start.
    this.#sockets = [child.stdio ?? []].flat().filter((each) => each instanceof Socket);
    let output = "";
    let failure: string | undefined;
    child.on("error", (error) => (failure = error.message));
    child.stderr?.on("data", (chunk) => (output = (output + chunk).slice(-KEPT_OUTPUT_LENGTH)));
    // Ignore socket errors, since the `close` event will tell us that the process has exited.
    for (const socket of this.#sockets) socket.on("error", () => {});
    const decoder = new MessageDecoder();
    this.#channel?.on("data", (chunk: Buffer) => {
      decoder.add(chunk);
      for (let message = decoder.take(); message; message = decoder.take()) {
        // The cast is safe because the child runs the same release as we do.
        onMessage(message as ProcessMessage);
      }
    });
    this.ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        removeLeftovers(join(directory, LINK_PREFIX + child.pid));
        resolve(processEnded(failure ?? signal ?? `exit code ${code}`, output));
      });
    });
    for (const handle of [child, ...this.#sockets]) handle.unref();
  }

  get #channel(): Socket | undefined {
    const socket = this.#process.stdio?.[CHANNEL];
    return socket instanceof Socket ? socket : undefined;
  }

  send(message: Task | Completion): void {
    this.#channel?.write(encodeMessage(message));
  }

  /** Idempotent. */
  kill(): void {
    for (const handle of [this.#process, ...this.#sockets]) handle.ref();
    // If the process never started, it has no PID and the signal would go to our entire process
    // group.
    if (this.#process.pid !== undefined) this.#process.kill("SIGKILL");
  }
}

function startProgram(): ChildProcess {
  // Bun doesn't have this module, so a static import would fail before `openDatabase` could report
  // a helpful error.
  const sea = process.getBuiltinModule("node:sea");
  // In a single executable application, spawning `process.execPath` would start another copy of the
  // application.
  if (sea.isSea()) throw noProcess("the application is a single executable");
  const extension = /\.ts(\?.*)?$/.test(import.meta.url) ? "ts" : "js";
  const program = fileURLToPath(new URL(`main.${extension}`, import.meta.url));
  // Match the node's heap size, so that the child can hold as many rows as the node can.
  const flags = [`--max-old-space-size=${Math.ceil(memoryOfProcess().heapBytes / 2 ** 20)}`];
  // With the default semi-space size, discarded messages build up to 200 MB before they're garbage
  // collected.
  flags.push("--max-semi-space-size=2");
  if (extension === "ts") flags.push("--conditions=quorate-source");
  try {
    return spawn(process.execPath, [...flags, program, String(process.pid)], {
      stdio: ["ignore", "ignore", "pipe", "pipe"],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" },
    });
  } catch (error) {
    throw noProcess(messageOf(error));
  }
}

/**
 * Removes the scratch files that a process leaves behind if it's killed while opening the database.
 */
function removeLeftovers(link: string): void {
  try {
    removeScratchFiles(link);
  } catch {
    // The node will remove the files the next time it starts.
  }
}
