// Runs a program to its end and keeps its output. Reads the memory and the processor time of
// processes from `/proc`, which only Linux has.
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
  /** `undefined` if the program could not be started, or was killed. */
  readonly exitCode: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
  /**
   * The peak memory of the program's descendants, or of the program itself if it started no
   * process. `undefined` if it is unknown.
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
 * Returns the peak resident memory of a process, and the sum of the peaks of its running
 * descendants. An unknown value is 0.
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

/** Returns these processes and their running children. */
export function withChildren(pids: readonly number[]): readonly number[] {
  const children = allProcesses().filter(({ parent }) => pids.includes(parent));
  return [...pids, ...children.map(({ pid }) => pid)];
}

/** The highest peak of resident memory among these processes, in MiB; NaN if it is unknown. */
export function highestPeakMiB(pids: readonly number[]): number {
  return Math.max(...pids.map((pid) => statusOf(pid)?.bytes ?? Number.NaN)) / 2 ** 20;
}

/**
 * Returns the processor time that the current threads of these processes have used, in ms. Returns
 * NaN if it is unknown.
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

/** The processor time of this process and of its ended children, in ms; NaN if it is unknown. */
export function ownCpuMs(): number {
  if (!existsSync("/proc/self/stat")) return Number.NaN;
  // proc(5): fields 14 to 17, in ticks of 10 ms. Field 2 may contain spaces, and ends with ")".
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fieldsFromThird = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fieldsFromThird.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}

function allProcesses() {
  return globSync("[0-9]*", { cwd: "/proc" }).flatMap((name) => statusOf(Number(name)) ?? []);
}

/**
 * Returns the parent and the peak memory of a process. Returns `undefined` for a process that has
 * ended, and for a kernel thread.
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
