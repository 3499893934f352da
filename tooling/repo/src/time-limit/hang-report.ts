// Works out from the progress log which test and seed are hanging, and how to replay them.
import { relative } from "node:path";
import { replayCommand } from "../replay.ts";
import { seedOfRun } from "../seeds.ts";
import type { Progress } from "./progress.ts";

/** Returns undefined if the search is still within its time limit, or no test file is running. */
export function describeHang(log: readonly Progress[], stalledMs: number): string | undefined {
  const file = log.find((entry) => entry.type === "file");
  const limit = log.findLast((entry) => entry.type === "limit");
  if (file === undefined || limit === undefined || stalledMs < limit.limitMs) return undefined;

  const path = relative(process.cwd(), file.path);
  const name = runningTest(log);
  const subject = name === undefined ? `Code outside the tests in ${path}` : `"${name}" in ${path}`;
  const replay = { directory: process.cwd(), task: "test:search", file: path, title: name };
  return [
    `${subject} made no progress for ${limit.limitMs / 1000} s, so it was killed.`,
    `Seed: ${describeSeeds(latestSeeds(log)) ?? `QUORATE_SEED=${seedOfRun()}`}`,
    `Replay: ${replayCommand(replay)}`,
  ].join("\n");
}

function runningTest(log: readonly Progress[]): string | undefined {
  const ended = new Set(log.filter((entry) => entry.type === "testEnded").map(({ id }) => id));
  const started = log.filter((entry) => entry.type === "testStarted");
  return started.find(({ id }) => !ended.has(id))?.name;
}

/** Returns the last seed that each thread started during the current test, oldest first. */
function latestSeeds(log: readonly Progress[]): readonly number[] {
  const start = log.findLastIndex(({ type }) => type === "testStarted" || type === "testEnded");
  const seeds = new Map<string, number>();
  for (const entry of log.slice(start + 1)) {
    if (entry.type !== "seed") continue;
    seeds.delete(entry.thread);
    seeds.set(entry.thread, entry.seed);
  }
  return [...seeds.values()];
}

function describeSeeds(seeds: readonly number[]): string | undefined {
  if (seeds.length === 0) return undefined;
  if (seeds.length === 1) return String(seeds[0]);
  return `one of ${seeds.join(", ")} (the last seed on each thread, oldest first)`;
}
