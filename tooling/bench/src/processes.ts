// Helpers for running a program to completion and capturing its output, and for reading a process's
// memory and CPU usage. The usage figures come from `/proc`, so they're only available on Linux.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { cleanUp } from "@quorate/testkit/clean-up";

export type Command = {
  readonly program: string;
  readonly args: readonly string[];
  readonly cwd: string;
};

export interface Ended {
  /** The exit code, or `undefined` if the program was killed or failed to start. */
  readonly exitCode: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
  /**
   * The peak memory of the program's descendants, or of the program itself if it didn't spawn any.
   * This is `undefined` if the memory usage couldn't be read.
   */
  readonly memoryBytes: number | undefined;
}

const MEASURE_EVERY_MS = 500;

export async function execute({ program, args, cwd }: Command): Promise<Ended> {
  const child = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "pipe"] });
  let ownBytes = 0;
  let startedBytes = 0;
  const timer = setInterval(() => {
    const now = peakMemory(child.pid);
    ownBytes = Math.max(ownBytes, now.ownBytes);
    startedBytes = Math.max(startedBytes, now.startedBytes);
  }, MEASURE_EVERY_MS);
  using resources = new DisposableStack();
  resources.use(timer);
  resources.use(cleanUp(() => child.kill()));
  try {
    const [[code], stdout, stderr] = await Promise.all([
      once(child, "close"),
      text(child.stdout),
      text(child.stderr),
    ]);
    return {
      exitCode: code ?? undefined,
      stdout,
      stderr,
      memoryBytes: startedBytes || ownBytes || undefined,
    };
  } catch (error) {
    return { exitCode: undefined, stdout: "", stderr: String(error), memoryBytes: undefined };
  }
}

/**
 * Returns a process's peak resident memory, and the sum of the peaks of its running descendants.
 * Values that can't be read are reported as 0.
 */
export function peakMemory(pid: number | undefined): {
  readonly ownBytes: number;
  readonly startedBytes: number;
} {
  const all = allProcesses();
  const sumBelow = (parent: number | undefined): number =>
    all
      .filter((one) => one.parent === parent)
      .reduce((sum, child) => sum + child.bytes + sumBelow(child.pid), 0);
  return { ownBytes: all.find((one) => one.pid === pid)?.bytes ?? 0, startedBytes: sumBelow(pid) };
}

/** Returns the given process IDs plus those of their running children. */
export function withChildren(pids: readonly number[]): readonly number[] {
  const children = allProcesses().filter(({ parent }) => pids.includes(parent));
  return [...pids, ...children.map(({ pid }) => pid)];
}

/**
 * Returns the highest peak resident memory of the given processes in MiB, or NaN if it can't be
 * read.
 */
export function highestPeakMiB(pids: readonly number[]): number {
  return Math.max(...pids.map((pid) => statusOf(pid)?.bytes ?? Number.NaN)) / 2 ** 20;
}

/**
 * Returns the total CPU time used by the given processes' live threads in ms, or NaN if it can't be
 * read.
 */
export function cpuMs(pids: readonly number[]): number {
  try {
    const threads = pids.flatMap((pid) =>
      readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`),
    );
    let totalNs = 0;
    for (const thread of threads) {
      totalNs += Number.parseInt(readFileSync(`${thread}/schedstat`, "utf8"));
    }
    return totalNs / 1e6;
  } catch {
    return Number.NaN;
  }
}

/**
 * Returns the CPU time used by this process and its exited children in ms, or NaN if it can't be
 * read.
 */
export function ownCpuMs(): number {
  if (!existsSync("/proc/self/stat")) return Number.NaN;
  // The CPU times are in fields 14 to 17, in 10 ms ticks (see proc(5)). Field 2 can contain spaces,
  // so start splitting after its closing ")".
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fieldsFromThird = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fieldsFromThird.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}

function allProcesses() {
  return globSync("[0-9]*", { cwd: "/proc" }).flatMap((name) => statusOf(Number(name)) ?? []);
}

/**
 * Returns a process's parent ID and peak memory, or `undefined` if the process has exited or is a
 * kernel thread.
 */
function statusOf(
  pid: number,
): { readonly pid: number; readonly parent: number; readonly bytes: number } | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, "utf8");
    const found = /^PPid:\s+(\d+)$[^]*^VmHWM:\s+(\d+) kB$/m.exec(status);
    if (found === null) return undefined;
    return { pid, parent: Number(found[1]), bytes: Number(found[2]) * 1024 };
  } catch {
    return undefined;
  }
}
