// Runs child processes and captures their output. They're killed if they time out or this process
// exits.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cleanUp } from "./clean-up.ts";

/** A program name followed by its arguments. */
export type Command = readonly [string, ...string[]];

export type Place = {
  readonly cwd: string;
  /** Environment variables to set in addition to the ones inherited from this process. */
  readonly env?: NodeJS.ProcessEnv;
  /** How long to let the program run before killing it. Defaults to ten minutes. */
  readonly deadlineMs?: number;
};

export type Ended = {
  /** `undefined` if the program was killed or failed to start. */
  readonly exitCode: number | undefined;
  /** The combined stdout and stderr. */
  readonly output: string;
};

export interface Started extends AsyncDisposable {
  readonly ended: Promise<Ended>;
  /** Resolves once the output contains `text`. Rejects if the program exits first. */
  printed(text: string): Promise<void>;
}

/**
 * Runs a program and resolves to its output. If the exit code isn't 0, rejects with an error that
 * includes the end of the output.
 */
export async function run(command: Command, place: Partial<Place> = {}): Promise<string> {
  const ended = await start(command, place).ended;
  if (ended.exitCode !== 0) throw failure(command, ended);
  return ended.output;
}

/**
 * Starts a program in the background. Disposing of the result kills the program and its children.
 */
export function start(
  command: Command,
  { cwd, env, deadlineMs = 600_000 }: Partial<Place> = {},
): Started {
  let output = "";
  let grown = Promise.withResolvers<undefined>();
  // Give the program its own process group, so that a single signal kills its children too.
  const child = spawn(command[0], command.slice(1), {
    cwd,
    env: { ...process.env, NO_COLOR: "1", ...env },
    stdio: ["ignore", "pipe", "pipe"],
    detached: true,
  });
  const kill = (): void => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
    } catch {
      // The process group has already exited.
    }
  };
  const timer = setTimeout(() => {
    output += `\nkilled after timing out (${deadlineMs} ms)`;
    kill();
  }, deadlineMs);
  const killer = cleanUp(kill);
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      grown.resolve(undefined);
      grown = Promise.withResolvers();
    });
  }
  const ended = once(child, "close")
    .then(([code]): Ended => ({ exitCode: code ?? undefined, output }))
    .catch((error: unknown): Ended => ({ exitCode: undefined, output: String(error) }))
    .finally(() => {
      clearTimeout(timer);
      killer[Symbol.dispose]();
    });
  return {
    ended,
    async printed(text) {
      while (!output.includes(text)) {
        const next = await Promise.race([grown.promise, ended]);
        if (next !== undefined) throw failure(command, next);
      }
    },
    async [Symbol.asyncDispose]() {
      kill();
      await ended;
    },
  };
}

function failure(command: Command, { exitCode, output }: Ended): Error {
  const tail = output.trimEnd().split("\n").slice(-40).join("\n");
  return new Error(`${command.join(" ")}: exit code ${exitCode ?? "none"}\n${tail}`);
}
