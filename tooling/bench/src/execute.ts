// Runs a program to its end, keeps its output and measures the memory of its processes.
import { spawn } from "node:child_process";
import { peakMemory } from "./process-usage.ts";

export interface Command {
  readonly program: string;
  readonly args: readonly string[];
  readonly cwd: string;
}

export interface Ended {
  /** `undefined` if it could not be started, or was killed. */
  readonly exitCode: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
  /** Peak memory of the processes that it started, or its own if it started none; `undefined` if the system does not tell. */
  readonly memoryBytes: number | undefined;
}

export type Execute = (command: Command) => Promise<Ended>;

const MEASURE_EVERY_MS = 500;

export const execute: Execute = ({ program, args, cwd }) =>
  new Promise((resolve) => {
    const child = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "pipe"] });
    const stop = (): void => void child.kill();
    process.once("exit", stop);
    const memory = { ownBytes: 0, startedBytes: 0 };
    const measure = (): void => {
      const now = peakMemory(child.pid);
      memory.ownBytes = Math.max(memory.ownBytes, now.ownBytes);
      memory.startedBytes = Math.max(memory.startedBytes, now.startedBytes);
    };
    const timer = setInterval(measure, MEASURE_EVERY_MS);
    const output = { stdout: "", stderr: "" };
    child.stdout.setEncoding("utf8").on("data", (text: string) => (output.stdout += text));
    child.stderr.setEncoding("utf8").on("data", (text: string) => (output.stderr += text));
    const end = (exitCode: number | undefined): void => {
      clearInterval(timer);
      process.off("exit", stop);
      resolve({ exitCode, ...output, memoryBytes: memory.startedBytes || memory.ownBytes || undefined });
    };
    child.once("error", ({ message }) => {
      output.stderr += message;
      end(undefined);
    });
    child.once("close", (code) => end(code ?? undefined));
  });
