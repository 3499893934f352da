// Uses strace to make the disk writes of a running process fail or stall.

import { spawn } from "node:child_process";
import { start } from "@quorate/testkit/processes";
import { getProgram } from "@quorate/testkit/programs";
import { obstacleOf } from "./obstacle.ts";

/** An error or a delay for `pwrite64`. The log writes and syncs in that one system call. */
export type Failure = { readonly error: "EIO" | "ENOSPC" } | { readonly delayMs: number };

/** Returns why strace cannot attach to a process on this machine, or undefined if it can. */
export function whyNoFailingCalls(): Promise<string | undefined> {
  return obstacleOf("strace cannot be used", async () => {
    const { path, env } = await getProgram("strace");
    using victim = spawn("sleep", ["60"], { stdio: "ignore" });
    await using tracer = start([path, "-p", String(victim.pid)], { env, deadlineMs: 20_000 });
    await tracer.printed("attached");
  });
}

/**
 * Injects the failure into the writes of all threads of a process. Resolves when the injection is
 * active, with a function that ends it.
 */
export async function failCalls(pid: number, failure: Failure): Promise<() => PromiseLike<void>> {
  const { path, env } = await getProgram("strace");
  const effect =
    "error" in failure ? `error=${failure.error}` : `delay_enter=${failure.delayMs * 1000}`;
  const injection = ["-e", "trace=pwrite64", "-e", `inject=pwrite64:${effect}`];
  const tracer = start([path, "-f", "-p", `${pid}`, ...injection], { env });
  await tracer.printed("attached");
  return () => tracer[Symbol.asyncDispose]();
}
