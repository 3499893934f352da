// Makes system calls of a running process fail, or delays them, by means of strace.

import { spawn } from "node:child_process";
import { start } from "../../programs/src/processes.ts";
import { getProgram } from "../../programs/src/programs.ts";
import { obstacleOf } from "./obstacle.ts";

/** The fault of the log's writes, which are synced in the same call: an error or a delay. */
export type Failure = { readonly error: "EIO" | "ENOSPC" } | { readonly delayMs: number };

/** Why calls cannot be made to fail on this machine; undefined if they can. */
export function whyNoFailingCalls(): Promise<string | undefined> {
  return obstacleOf("strace cannot be used", async () => {
    const { path, env } = await getProgram("strace");
    using victim = spawn("sleep", ["60"], { stdio: "ignore" });
    await using tracer = start([path, "-p", String(victim.pid)], { env, deadlineMs: 20_000 });
    await tracer.printed("attached");
  });
}

/** From now on the writes of the process fail, in all its threads. Resolves when it is so, with what ends it. */
export async function failCalls(pid: number, failure: Failure): Promise<() => PromiseLike<void>> {
  const { path, env } = await getProgram("strace");
  const effect =
    "error" in failure ? `error=${failure.error}` : `delay_enter=${failure.delayMs * 1000}`;
  const tracer = start(
    [path, "-f", "-p", `${pid}`, "-e", "trace=pwrite64", "-e", `inject=pwrite64:${effect}`],
    {
      env,
    },
  );
  await tracer.printed("attached");
  return () => tracer[Symbol.asyncDispose]();
}
