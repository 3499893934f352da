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
   */
  readonly output?: "inherit" | "onFailure";
}

/** Resolves with the exit code. That is 1 if the program cannot start, or a signal ends it. */
export async function run({ program, args, output = "inherit" }: Command): Promise<number> {
  const child = spawn(program, args, { cwd: root, stdio: streamsFor(output) });
  const chunks: Buffer[] = [];
  child.stdout?.on("data", (chunk: Buffer) => chunks.push(chunk));
  child.stderr?.on("data", (chunk: Buffer) => chunks.push(chunk));

  // This process outlives the program, so that it can report. Ctrl-C reaches the program directly.
  const ignore = () => {};
  const terminate = () => child.kill("SIGTERM");
  process.on("SIGINT", ignore).on("SIGTERM", terminate);
  const [code] = await once(child, "close").catch((error: Error) => {
    console.error(`${program} could not be started: ${error.message}`);
    return [1];
  });
  process.off("SIGINT", ignore).off("SIGTERM", terminate);
  if (code !== 0) process.stderr.write(Buffer.concat(chunks));
  return code ?? 1;
}

function streamsFor(output: NonNullable<Command["output"]>): StdioOptions {
  return output === "inherit" ? "inherit" : ["ignore", "pipe", "pipe"];
}
