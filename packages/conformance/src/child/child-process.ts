// Starts a child process, follows its progress, and kills it.

import { type ChildProcess, spawn } from "node:child_process";
import { extname, isAbsolute } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { fileURLToPath, pathToFileURL } from "node:url";
import { eventually } from "../harness.ts";
import { CHILD_VARIABLE, type Job, type Progress, PROGRESS_FD } from "./protocol.ts";

/** A child that reports nothing for this long has a call that never settles. */
const SILENCE_MS = 60_000;
const MAX_OUTPUT_LENGTH = 4000;
/** The options of Node that decide how modules load. Others, such as `--test`, must not pass. */
const LOADER_OPTION = /^(-C|-r|--conditions|--require|--import|--(experimental-)?loader)(=|$)/;
const LOADER_FLAG = /^--experimental-(strip-types|transform-types|sqlite)$/;

/** The unit of `ulimit -f`. */
const BLOCK_BYTES = 512;

/** A child process that runs a job. */
export class Child {
  /** The latest report of each trial that has begun. */
  readonly trials: Progress[] = [];
  readonly #process: ChildProcess;
  readonly #ended: Promise<unknown>;
  #hasEnded = false;
  #output = "";
  #reports = 0;

  /** With `maxFileBytes`, the operating system fails every write beyond that size of a file. */
  constructor(job: Job, maxFileBytes?: number) {
    const [command = "", ...args] = [...limitOf(maxFileBytes), ...commandOf("main")];
    this.#process = spawn(command, args, {
      env: childEnvironment(),
      stdio: ["ignore", "pipe", "pipe", "ipc", "pipe"],
      serialization: "advanced",
    });
    this.#ended = new Promise((resolve) => this.#process.on("close", resolve));
    this.#process.on("close", () => (this.#hasEnded = true));
    this.#process.on("error", (error) => this.#record(error.message));
    for (const stream of [this.#process.stdout, this.#process.stderr]) {
      stream?.on("data", (text: Buffer) => this.#record(String(text)));
    }
    // `stdio` above makes this descriptor a pipe.
    const input = this.#process.stdio[PROGRESS_FD] as Readable;
    createInterface({ input }).on("line", (line) => {
      const progress: Progress = JSON.parse(line);
      this.trials[progress.trial] = progress;
      this.#reports += 1;
    });
    try {
      this.#process.send({ ...job, module: urlOf(job.module) });
    } catch (cause) {
      this.#process.kill("SIGKILL");
      const message =
        "A child process cannot receive the location. Use plain data, such as a path.";
      throw new Error(message, { cause });
    }
  }

  /**
   * Waits until the condition holds, or until the child has killed itself. Fails if the child ends
   * in another way, or stops reporting.
   */
  async until(condition: () => boolean): Promise<void> {
    while (!condition() && !this.#hasEnded) {
      const seen = this.#reports;
      const what = `every call of the store settles${this.#afterFault()}`;
      await eventually(() => this.#reports > seen || this.#hasEnded, what, SILENCE_MS);
    }
    if (!this.#hasEnded || this.trials.at(-1)?.fault?.startsWith("a kill") === true) return;
    const rule =
      this.trials.length === 0
        ? "a child process can import the setup's module"
        : `the store reports errors by rejecting calls, and keeps its process${this.#afterFault()}`;
    throw new Error(`Expected: ${rule}. The process ended with:\n${this.#output}`);
  }

  /** Resolves when the process has ended, and all its reports have arrived. */
  async kill(): Promise<void> {
    this.#process.kill("SIGKILL");
    await this.#ended;
  }

  #afterFault(): string {
    const fault = this.trials.at(-1)?.fault;
    return fault === undefined ? "" : `, even after ${fault}`;
  }

  #record(text: string): void {
    this.#output = (this.#output + text).slice(-MAX_OUTPUT_LENGTH);
  }
}

/** Returns the command line of a program in this folder. */
function commandOf(program: string): readonly string[] {
  const file = new URL(`${program}${extname(import.meta.url)}`, import.meta.url);
  const options = process.execArgv.filter((option, position, all) => {
    const previous = all[position - 1] ?? "";
    const isValue = LOADER_OPTION.test(previous) && !previous.includes("=");
    return isValue || LOADER_OPTION.test(option) || LOADER_FLAG.test(option);
  });
  return [process.execPath, ...options, fileURLToPath(file)];
}

function limitOf(maxFileBytes: number | undefined): readonly string[] {
  if (maxFileBytes === undefined) return [];
  return ["/bin/sh", "-c", `ulimit -f ${maxFileBytes / BLOCK_BYTES} && exec "$@"`, "sh"];
}

function childEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, [CHILD_VARIABLE]: "true" };
}

function urlOf(module: string): string {
  return isAbsolute(module) ? pathToFileURL(module).href : module;
}
