// Decides on macOS whether the process that has created a claim still runs.
//
// The id alone is no proof, because another process gets it later. That process would keep the
// directory locked for as long as it runs. But it has started after the claim was created.

import { stat } from "node:fs/promises";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";

/** Some file systems round their times to this. */
const TOLERANCE_MS = 2000;

/** In doubt, the result is true. It compares two recorded times, and never the present time. */
export async function creatorMayLive(path: string, creatorId: number): Promise<boolean> {
  // This process runs, so the queues of its own sockets are not full.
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

/** Returns the start of a process in milliseconds since 1970. */
async function startOf(processId: number): Promise<number | undefined> {
  const { execFile } = await import("node:child_process");
  const env = { ...process.env, LC_ALL: "C", TZ: "UTC" };
  const args = ["-o", "lstart=", "-p", String(processId)];
  const { stdout } = await promisify(execFile)("ps", args, { env });
  const startedAtMs = Date.parse(`${stdout.trim()} UTC`);
  return Number.isNaN(startedAtMs) ? undefined : startedAtMs;
}
