// Finds the file descriptors that this process has inherited, so that `quorate lock` can pass them
// to its program. Node marks them as close-on-exec like its own descriptors. So that flag cannot
// tell them apart, and this file looks at what each descriptor refers to.

import { fstatSync, lstatSync, readdirSync, readlinkSync } from "node:fs";

/**
 * Returns the inherited descriptors above 2. Call it before this process opens files, sockets or
 * standard streams, which would look inherited too.
 */
export function inheritedDescriptors(): readonly number[] {
  const open = (attempt(() => readdirSync("/dev/fd")) ?? []).map(Number);
  return open.filter((fd) => fd > 2 && isInherited(fd, open));
}

function isInherited(fd: number, open: readonly number[]): boolean {
  const stats = attempt(() => fstatSync(fd));
  if (stats === undefined) return false;
  const target = targetOf("self", fd);
  // Without /proc, the pipes and event queues of Node look like inherited pipes.
  if (target === undefined) return !stats.isFIFO();
  if (target.startsWith("anon_inode:")) return false;
  if (!target.startsWith("pipe:")) return true;
  // Node holds both ends of its own pipes, so a pipe with one end is inherited. The job server of
  // make passes both ends, but then the parent process has the same pipe.
  const ends = open.filter((other) => targetOf("self", other) === target);
  const directions = new Set(ends.map((end) => lstatSync(`/proc/self/fd/${end}`).mode));
  return directions.size === 1 || targetOf(process.ppid, fd) === target;
}

function targetOf(pid: number | "self", fd: number): string | undefined {
  return attempt(() => readlinkSync(`/proc/${pid}/fd/${fd}`));
}

/** Returns the result of a system call, or undefined if it fails. */
export function attempt<Result>(call: () => Result): Result | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
