// Finds the descriptors that the caller has passed to this process. Node marks them as
// close-on-exec, like its own, so their kind must decide.

import { fstatSync, lstatSync, readdirSync, readlinkSync } from "node:fs";

/** Returns those above 2. Call it before this process opens files, sockets or standard streams. */
export function inheritedDescriptors(): readonly number[] {
  const open = (attempt(() => readdirSync("/dev/fd")) ?? []).map(Number);
  return open.filter((fd) => {
    const stats = fd > 2 ? attempt(() => fstatSync(fd)) : undefined;
    if (stats === undefined) return false;
    const target = targetOf("self", fd);
    // Without /proc, the pipes and queues of Node cannot be told from inherited pipes.
    if (target === undefined) return !stats.isFIFO();
    if (target.startsWith("anon_inode:")) return false;
    if (!target.startsWith("pipe:")) return true;
    // Node has both ends of its own pipes. A child of make has both too, but so has its parent.
    const ends = open.filter((other) => targetOf("self", other) === target);
    const directions = new Set(ends.map((end) => lstatSync(`/proc/self/fd/${end}`).mode));
    return directions.size === 1 || targetOf(process.ppid, fd) === target;
  });
}

function targetOf(pid: number | "self", fd: number): string | undefined {
  return attempt(() => readlinkSync(`/proc/${pid}/fd/${fd}`));
}

/** Returns undefined if the system call fails. */
export function attempt<Result>(call: () => Result): Result | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
