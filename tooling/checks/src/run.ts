// Runs a command of the workspace with its output passed through, and returns its exit code.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { root } from "./workspace.ts";

export interface Command {
  readonly program: string;
  readonly args: readonly string[];
  /** Keeps the program's output back and shows it, on standard error, only if the program fails. */
  readonly quiet?: boolean;
}

/** Resolves with the exit code; a program that a signal ended, or that cannot be started, counts as 1. */
export async function run({ program, args, quiet = false }: Command): Promise<number> {
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: "1", TURBO_NO_UPDATE_NOTIFIER: "1" };
  const child = spawn(program, args, {
    cwd: root,
    env,
    stdio: quiet ? ["ignore", "pipe", "pipe"] : "inherit",
  });
  const held: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (chunk: Buffer) => held.push(chunk));
  const [code] = await once(child, "close").catch((error: Error) => {
    console.error(`${program} could not be started: ${error.message}`);
    return [1];
  });
  if (code !== 0) process.stderr.write(Buffer.concat(held));
  return code ?? 1;
}
