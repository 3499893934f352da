// Runs a command in the root of the workspace.
import { spawn, type StdioOptions } from "node:child_process";
import { once } from "node:events";
import { root } from "./workspace.ts";

export interface Command {
  readonly program: string;
  readonly args: readonly string[];
  /**
   * Where the program's output goes. Default: `"inherit"`.
   *
   * - `"inherit"`: to the streams of this process.
   * - `"onFailure"`: to standard error, and only if the program fails.
   * - A number: to the file with this descriptor.
   */
  readonly output?: "inherit" | "onFailure" | number;
}

/** Resolves with the exit code. That is 1 if the program cannot start, or a signal ends it. */
export async function run({ program, args, output = "inherit" }: Command): Promise<number> {
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: "1", TURBO_NO_UPDATE_NOTIFIER: "1" };
  const child = spawn(program, args, { cwd: root, env, stdio: streamsFor(output) });
  const chunks: Buffer[] = [];
  child.stdout?.on("data", (chunk: Buffer) => chunks.push(chunk));
  child.stderr?.on("data", (chunk: Buffer) => chunks.push(chunk));

  const [code] = await once(child, "close").catch((error: Error) => {
    console.error(`${program} could not be started: ${error.message}`);
    return [1];
  });
  if (code !== 0) process.stderr.write(Buffer.concat(chunks));
  return code ?? 1;
}

function streamsFor(output: NonNullable<Command["output"]>): StdioOptions {
  if (output === "inherit") return "inherit";
  if (output === "onFailure") return ["ignore", "pipe", "pipe"];
  return ["ignore", output, output];
}
