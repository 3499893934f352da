// Runs a command in the root of the workspace.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { root } from "./workspace.ts";

export interface Command {
  readonly program: string;
  readonly args: readonly string[];
}

/** Resolves with the exit code. That is 1 if the program cannot start, or a signal ends it. */
export async function run({ program, args }: Command): Promise<number> {
  const child = spawn(program, args, { cwd: root, stdio: "inherit" });

  // This process outlives the program, so that it can report. Ctrl-C reaches the program directly.
  const ignore = () => {};
  const terminate = () => child.kill("SIGTERM");
  process.on("SIGINT", ignore).on("SIGTERM", terminate);
  const [code] = await once(child, "close").catch((error: Error) => {
    console.error(`${program} could not be started: ${error.message}`);
    return [1];
  });
  process.off("SIGINT", ignore).off("SIGTERM", terminate);
  return code ?? 1;
}
