// Starts a program of this folder in a child process, which loads modules as this process does.

import { type ChildProcess, spawn } from "node:child_process";
import { extname, isAbsolute } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { CHILD_VARIABLE, type SetupExport } from "./protocol.ts";

const MAX_OUTPUT_LENGTH = 4000;
const LAST_OUTPUT_MS = 250;
/** The options of Node that decide how modules load. Others, such as `--test`, must not pass. */
const LOADER_OPTION = /^(-C|-r|--conditions|--require|--import|--(experimental-)?loader)(=|$)/;
const LOADER_FLAG = /^--experimental-(strip-types|transform-types|sqlite)$/;
/** The unit of `ulimit -f`. */
const BLOCK_BYTES = 512;

export type Program = {
  readonly process: ChildProcess;
  /** Resolves when the process has ended, and its pipes are empty. */
  readonly ended: Promise<unknown>;
  /** Returns the end of what the process has printed. */
  output(): string;
};

/**
 * Starts the program, and sends it the job. With `maxFileBytes`, the operating system fails every
 * write beyond that size of a file.
 */
export function startProgram(name: string, job: SetupExport, maxFileBytes?: number): Program {
  const [command = "", ...args] = [...limitOf(maxFileBytes), ...commandOf(name)];
  const child = spawn(command, args, {
    env: { ...process.env, [CHILD_VARIABLE]: "true" },
    stdio: ["ignore", "pipe", "pipe", "ipc", "pipe"],
    serialization: "advanced",
  });
  let output = "";
  const record = (text: unknown): void => {
    output = (output + String(text)).slice(-MAX_OUTPUT_LENGTH);
  };
  child.on("error", record);
  child.stdout?.on("data", record);
  child.stderr?.on("data", record);
  // A process that the store has started may keep these pipes open, and so prevent `close`.
  child.on("exit", () => {
    const closePipes = () => [child.stdout, child.stderr].forEach((pipe) => pipe?.destroy());
    setTimeout(closePipes, LAST_OUTPUT_MS).unref();
  });
  const ended = new Promise((resolve) => child.on("close", resolve));

  const module = isAbsolute(job.module) ? pathToFileURL(job.module).href : job.module;
  try {
    child.send({ ...job, module });
  } catch (cause) {
    child.kill("SIGKILL");
    const message = "A child process cannot receive the location. Use plain data, such as a path.";
    throw new Error(message, { cause });
  }
  return { process: child, ended, output: () => output };
}

function commandOf(name: string): readonly string[] {
  const file = new URL(`${name}${extname(import.meta.url)}`, import.meta.url);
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
