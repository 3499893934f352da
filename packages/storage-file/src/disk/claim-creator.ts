// Checks whether the process that created a lock claim is still running. Only used on macOS.
//
// Checking the process ID isn't enough, because IDs get reused and an unrelated process would then
// keep the directory locked until it exits. We detect reuse by checking whether the process started
// after the claim was created.

import { stat } from "node:fs/promises";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";

/** Some file systems only store timestamps with two-second granularity. */
const TOLERANCE_MS = 2000;

/**
 * Returns true if the claim's creator may still be running, erring on the side of true. Compares
 * the process start time with the file's mtime, so the result doesn't depend on the current time.
 */
export async function creatorMayLive(path: string, creatorId: number): Promise<boolean> {
  // Our own process clearly isn't suspended, so its sockets can't have a full listen backlog.
  if (creatorId === process.pid || !exists(creatorId)) return false;
  const claim = await stat(path).catch(() => undefined);
  if (claim === undefined) return false;
  const startedAtMs = await startOf(creatorId).catch(() => undefined);
  return startedAtMs === undefined || startedAtMs <= claim.mtimeMs + TOLERANCE_MS;
}

function exists(processId: number): boolean {
  try {
    return process.kill(processId, 0);
  } catch (error) {
    return codeOf(error) === "EPERM";
  }
}

/** Returns a process's start time in milliseconds since the Unix epoch. */
async function startOf(processId: number): Promise<number | undefined> {
  const { execFile } = await import("node:child_process");
  const env = { ...process.env, LC_ALL: "C", TZ: "UTC" };
  const args = ["-o", "lstart=", "-p", String(processId)];
  const { stdout } = await promisify(execFile)("ps", args, { env });
  const startedAtMs = Date.parse(`${stdout.trim()} UTC`);
  return Number.isNaN(startedAtMs) ? undefined : startedAtMs;
}
