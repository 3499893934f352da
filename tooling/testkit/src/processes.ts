// Starts programs, keeps their output, and ends them at a deadline or when this process ends.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cleanUp } from "./clean-up.ts";

/** A program and its arguments. */
export type Command = readonly [string, ...string[]];

export type Place = {
  readonly cwd: string;
  /** Variables that are added to the environment of this process. */
  readonly env?: NodeJS.ProcessEnv;
  /** The program is killed after this time. Default: ten minutes. */
  readonly deadlineMs?: number;
};

export type Ended = {
  /** `undefined` if the program was killed or could not start. */
  readonly exitCode: number | undefined;
  /** Standard output and standard error together. */
  readonly output: string;
};

export interface Started extends AsyncDisposable {
  readonly ended: Promise<Ended>;
  /** Resolves when the output contains `text`. Rejects if the program ends first. */
  printed(text: string): Promise<void>;
}

/**
 * Runs a program, and resolves with its output. Unless the exit code is 0, rejects with the last
 * lines of the output.
 */
export async function run(command: Command, place: Partial<Place> = {}): Promise<string> {
  const ended = await start(command, place).ended;
  if (ended.exitCode !== 0) throw failure(command, ended);
  return ended.output;
}

/** Starts a program. Disposing of the result kills the program and its children. */
export function start(
  command: Command,
  { cwd, env, deadlineMs = 600_000 }: Partial<Place> = {},
): Started {
  let output = "";
  let grown = Promise.withResolvers<undefined>();
  // The program gets a process group of its own, so that one signal also ends its children.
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
      // The group has ended already.
    }
  };
  const timer = setTimeout(() => {
    output += `\nstill running after ${deadlineMs} ms: killed`;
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
