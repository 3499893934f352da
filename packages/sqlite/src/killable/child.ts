// Starts the program main.ts, exchanges messages with it, and kills it.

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

/** Keeps no script alive, except from `kill` until its end. */
export class Child {
  /** Resolves when the process and its files are gone, with the error for an unfinished read. */
  readonly ended: Promise<QuorateError>;
  readonly #process: ChildProcess;
  readonly #sockets: readonly Socket[];

  /** Throws `QUORATE_WORKER_FAILED`. */
  constructor(directory: string, onMessage: (message: ProcessMessage) => void) {
    const child = inEmptyContext(startProgram);
    this.#process = child;
    // A process that could not start has no sockets.
    this.#sockets = [child.stdio ?? []].flat().filter((each) => each instanceof Socket);
    let output = "";
    let failure: string | undefined;
    child.on("error", (error) => (failure = error.message));
    child.stderr?.on("data", (chunk) => (output = (output + chunk).slice(-KEPT_OUTPUT_LENGTH)));
    // The event `close` reports the end of the process.
    for (const socket of this.#sockets) socket.on("error", () => {});
    const decoder = new MessageDecoder();
    this.#channel?.on("data", (chunk: Buffer) => {
      decoder.add(chunk);
      for (let message = decoder.take(); message; message = decoder.take()) {
        // The same release has written it.
        onMessage(message as ProcessMessage);
      }
    });
    this.ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        removeLeftovers(join(directory, LINK_PREFIX + child.pid));
        resolve(processEnded(failure ?? signal ?? `the exit code ${code}`, output));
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
    // Without a process id, the signal would go to the whole process group.
    if (this.#process.pid !== undefined) this.#process.kill("SIGKILL");
  }
}

function startProgram(): ChildProcess {
  // Bun lacks this module. With a static import, it would fail before `openDatabase` could say why.
  const sea = process.getBuiltinModule("node:sea");
  // The executable would start the application again.
  if (sea.isSea()) throw noProcess("the application is a single executable");
  const extension = /\.ts(\?.*)?$/.test(import.meta.url) ? "ts" : "js";
  const program = fileURLToPath(new URL(`main.${extension}`, import.meta.url));
  // The process must hold as many rows as the node.
  const flags = [`--max-old-space-size=${Math.ceil(memoryOfProcess().heapBytes / 2 ** 20)}`];
  // With the default size, garbage of the messages takes 200 MB before it is collected.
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

/** A process has files only while it opens the database. */
function removeLeftovers(link: string): void {
  try {
    removeScratchFiles(link);
  } catch {
    // The next start of the node removes them.
  }
}
