// Uses strace to make a running process's disk writes fail or stall.

import { spawn } from "node:child_process";
import { start } from "@quorate/testkit/processes";
import { getProgram } from "@quorate/testkit/programs";
import { obstacleOf } from "./obstacle.ts";

/**
 * An error or delay to inject into `pwrite64`, the one system call the log uses to write and flush.
 */
export type Failure = { readonly error: "EIO" | "ENOSPC" } | { readonly delayMs: number };

/** Returns the reason strace can't attach to processes on this host, or undefined if it can. */
export function whyNoFailingCalls(): Promise<string | undefined> {
  return obstacleOf("strace isn't usable", async () => {
    const { path, env } = await getProgram("strace");
    using victim = spawn("sleep", ["60"], { stdio: "ignore" });
    await using tracer = start([path, "-p", String(victim.pid)], { env, deadlineMs: 20_000 });
    await tracer.printed("attached");
  });
}

/**
 * Injects `failure` into the writes made by every thread of a process. Waits for the injection to
 * take effect, then returns a function that stops it.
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
