// Finds the file descriptors this process inherited, so that `quorate lock` can pass them on to the
// program it runs. Node.js sets close-on-exec on inherited descriptors as well as its own, so we
// can't use that flag to tell them apart and have to look at what each descriptor refers to.

import { fstatSync, lstatSync, readdirSync, readlinkSync } from "node:fs";

/**
 * Returns the inherited file descriptors above 2. Call this before the process opens any files,
 * sockets or standard streams, because those would be mistaken for inherited descriptors.
 */
export function inheritedDescriptors(): readonly number[] {
  const open = (attempt(() => readdirSync("/dev/fd")) ?? []).map(Number);
  return open.filter((fd) => fd > 2 && isInherited(fd, open));
}

function isInherited(fd: number, open: readonly number[]): boolean {
  const stats = attempt(() => fstatSync(fd));
  if (stats === undefined) return false;
  const target = targetOf("self", fd);
  // Without /proc, we can't distinguish inherited pipes from Node.js's own pipes and event queues,
  // so skip them all.
  if (target === undefined) return !stats.isFIFO();
  if (target.startsWith("anon_inode:")) return false;
  if (!target.startsWith("pipe:")) return true;
  // Node.js holds both ends of its own pipes, so if we only have one end, the pipe must be
  // inherited. The make jobserver does pass both ends, but we can detect that because the parent
  // process has the same pipe open.
  const ends = open.filter((other) => targetOf("self", other) === target);
  const directions = new Set(ends.map((end) => lstatSync(`/proc/self/fd/${end}`).mode));
  return directions.size === 1 || targetOf(process.ppid, fd) === target;
}

function targetOf(pid: number | "self", fd: number): string | undefined {
  return attempt(() => readlinkSync(`/proc/${pid}/fd/${fd}`));
}

/** Runs a system call and returns its result, or undefined if it fails. */
export function attempt<Result>(call: () => Result): Result | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
