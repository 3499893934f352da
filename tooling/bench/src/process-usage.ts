// Reads the memory and the processor time of processes from /proc, which only Linux has.
import { readdirSync, readFileSync } from "node:fs";

export interface PeakMemory {
  /** Peak resident memory of the process itself; 0 if it is unknown. */
  readonly ownBytes: number;
  /** The sum for all processes that it started, directly or not, and that still run. */
  readonly startedBytes: number;
}

export function peakMemory(pid: number | undefined): PeakMemory {
  const all = processes();
  const sumOfChildren = (parent: number): number =>
    all
      .filter((one) => one.parent === parent)
      .reduce((sum, { pid: child, bytes }) => sum + bytes + sumOfChildren(child), 0);
  const own = all.find((one) => one.pid === pid);
  return own === undefined
    ? { ownBytes: 0, startedBytes: 0 }
    : { ownBytes: own.bytes, startedBytes: sumOfChildren(own.pid) };
}

/** The highest peak of resident memory among these processes, in MiB; NaN if it is unknown. */
export function highestPeakMiB(pids: readonly number[]): number {
  return Math.max(...pids.map((pid) => describe(pid)[0]?.bytes ?? Number.NaN)) / 2 ** 20;
}

/** The time that the present threads of these processes have run, in ms; NaN if it is unknown. */
export function cpuMs(pids: readonly number[]): number {
  try {
    const files = pids.flatMap((pid) =>
      readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}/schedstat`),
    );
    return files.reduce((sum, file) => sum + Number(readFileSync(file, "utf8").split(" ")[0]), 0) / 1e6;
  } catch {
    return Number.NaN;
  }
}

interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly bytes: number;
}

function processes(): readonly Process[] {
  try {
    return readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name))
      .flatMap((name) => describe(Number(name)));
  } catch {
    return [];
  }
}

/** Nothing for a process that has ended meanwhile, and for threads of the kernel. */
function describe(pid: number): readonly Process[] {
  try {
    const status = readFileSync(`/proc/${pid}/status`, "utf8");
    const parent = /^PPid:\s+(\d+)$/m.exec(status)?.[1];
    const kibibytes = /^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1];
    if (parent === undefined || kibibytes === undefined) return [];
    return [{ pid, parent: Number(parent), bytes: Number(kibibytes) * 1024 }];
  } catch {
    return [];
  }
}
