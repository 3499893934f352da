// Runs a command from the workspace root.
import { spawn, type StdioOptions } from "node:child_process";
import { once } from "node:events";
import { root } from "./workspace.ts";

/** Stops Turborepo from sending telemetry, and the AWS SDK from asking for EC2 metadata. */
const noOutsideServices = { TURBO_TELEMETRY_DISABLED: "1", AWS_EC2_METADATA_DISABLED: "true" };

export interface Command {
  readonly program: string;
  readonly args: readonly string[];
  /** Replaces this process's environment variables. */
  readonly env?: NodeJS.ProcessEnv;
  /**
   * Where to send the program's output. Defaults to `"inherit"`.
   *
   * - `"inherit"`: use this process's standard streams.
   * - `"onFailure"`: buffer the output, and write it to stderr only if the program fails.
   */
  readonly output?: "inherit" | "onFailure";
}

/** Resolves to the program's exit code, or 1 if it fails to start or is killed by a signal. */
export async function run(command: Command): Promise<number> {
  const { program, args, output = "inherit" } = command;
  const env = { ...(command.env ?? process.env), ...noOutsideServices };
  const child = spawn(program, args, { cwd: root, env, stdio: streamsFor(output) });
  const chunks: Buffer[] = [];
  child.stdout?.on("data", (chunk: Buffer) => chunks.push(chunk));
  child.stderr?.on("data", (chunk: Buffer) => chunks.push(chunk));

  // Stay alive until the child exits so that we can report the result. There's no need to forward
  // SIGINT, because the terminal sends Ctrl-C to the child as well.
  const ignore = () => {};
  const terminate = () => child.kill("SIGTERM");
  process.on("SIGINT", ignore).on("SIGTERM", terminate);
  const [code] = await once(child, "close").catch((error: Error) => {
    console.error(`couldn't start "${program}": ${error.message}`);
    return [1];
  });
  process.off("SIGINT", ignore).off("SIGTERM", terminate);
  if (code !== 0) process.stderr.write(Buffer.concat(chunks));
  return code ?? 1;
}

function streamsFor(output: NonNullable<Command["output"]>): StdioOptions {
  return output === "inherit" ? "inherit" : ["ignore", "pipe", "pipe"];
}
