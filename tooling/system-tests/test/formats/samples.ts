// Gives tests their own copies of the stored data samples (see samples/README.md).

import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "@quorate/cli/fixtures";
import { program } from "@quorate/counter/main";
import type { NodeStatus } from "@quorate/raft";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect } from "vitest";

const SAMPLES = join(import.meta.dirname, "../../samples");

/** Each sample stores the same kinds of record in its snapshot and in the log that follows it. */
export const places = ["snapshot", "tail"] as const;
export type Place = (typeof places)[number];

/** Keeps expected warnings, such as those about an outdated copy, out of the tests' output. */
export const logger = { debug() {}, info() {}, warn() {}, error() {} };

/** Copies a sample to a temporary directory, and returns that directory's path. */
export function copySample(format: string, name: string): string {
  const directory = temporaryDirectory();
  cpSync(join(SAMPLES, format, name), join(directory, name), { recursive: true });
  const empty = readFileSync(join(SAMPLES, format, "empty-directories.txt"), "utf8");
  for (const path of empty.split("\n").filter((line) => line.startsWith(`${name}/`))) {
    mkdirSync(join(directory, path), { recursive: true });
  }
  return join(directory, name);
}

/** Returns the values that were recorded when a sample was written, as JSON. */
export function recordedWith(format: string, name: string): unknown {
  return JSON.parse(readFileSync(join(SAMPLES, format, name, "recorded.json"), "utf8"));
}

/** Runs a `quorate-counter` command that must succeed, and returns its output. */
export async function quorate(...argv: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await runProgram(program, argv);
  expect(exitCode, `${stdout}${stderr}`).toBe(0);
  return stdout;
}

/** Restores an archive or a backup file, and returns the new data directory. */
export async function restore(source: string, ...flags: readonly string[]): Promise<string> {
  const data = join(temporaryDirectory(), "data");
  await quorate("restore", source, "--data", data, ...flags);
  return data;
}

/** Waits until everything that a leader has committed so far is in its archive. */
export async function untilArchived(raft: { currentStatus(): NodeStatus }): Promise<void> {
  const { commitIndex } = raft.currentStatus();
  await expect
    .poll(() => raft.currentStatus().archive?.archivedIndex)
    .toBeGreaterThanOrEqual(commitIndex);
}
