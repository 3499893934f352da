// The log that a search test uses to tell the watchdog what it's running. It's a file so that child
// processes and worker threads can write to it too, even if they block immediately afterwards.
//
// Importing this module also records the seed of every simulation that the thread starts. Outside
// the search tier there's no log, and nothing is recorded.
import { subscribe } from "node:diagnostics_channel";
import { appendFileSync } from "node:fs";
import { threadId } from "node:worker_threads";

/** The environment variable that holds the log's path. */
export const logVariable = "SEARCH_PROGRESS_LOG";

/** One line in the log. */
export type Progress =
  | { readonly type: "file"; readonly path: string }
  | { readonly type: "limit"; readonly limitMs: number }
  | { readonly type: "testStarted"; readonly id: string; readonly name: string }
  | { readonly type: "testEnded"; readonly id: string }
  | { readonly type: "seed"; readonly seed: number; readonly thread: string };

subscribe("quorate:simulator:seed", (seed) => reportSeed(Number(seed)));

/** Call this before running each seed in a loop. It also restarts the time limit. */
export function reportSeed(seed: number): void {
  record({ type: "seed", seed, thread: `${process.pid}/${threadId}` });
}

/** Changes how long a single test or seed may take, for the rest of the current test file. */
export function setTimeLimit(limitMs: number): void {
  record({ type: "limit", limitMs });
}

export function record(progress: Progress): void {
  const path = process.env[logVariable];
  if (path !== undefined) appendFileSync(path, `${JSON.stringify(progress)}\n`);
}
