// Runs one of this directory's entry points in a child process, using the same module loader
// settings as the parent.

import { type ChildProcess, spawn } from "node:child_process";
import { extname, isAbsolute } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { CHILD_VARIABLE, type SetupExport } from "./protocol.ts";

const MAX_OUTPUT_LENGTH = 4000;
const LAST_OUTPUT_MS = 250;
/**
 * Matches the Node.js options that affect module loading. Other options, such as `--test`, must not
 * be forwarded to the child.
 */
const LOADER_OPTION = /^(-C|-r|--conditions|--require|--import|--(experimental-)?loader)(=|$)/;
const LOADER_FLAG = /^--experimental-(strip-types|transform-types|sqlite)$/;
/** `ulimit -f` measures file sizes in blocks of this size. */
const BLOCK_BYTES = 512;

export type Program = {
  readonly process: ChildProcess;
  /** Resolves once the process has exited and its pipes have been drained. */
  readonly ended: Promise<unknown>;
  /** Returns the tail of the process's combined stdout and stderr. */
  output(): string;
};

/**
 * Spawns the named program and sends it the job. If `maxFileBytes` is set, the operating system
 * will fail any write that would grow a file beyond that size.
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
  // If the store spawned its own subprocess, that process may hold these pipes open, which would
  // stop the `close` event from firing.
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
    const message =
      "The location can't be sent to a child process. Use plain data, such as a path.";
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
