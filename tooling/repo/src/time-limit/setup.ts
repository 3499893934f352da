// Puts a time limit on search tests. Vitest runs this before each test file.
//
// Vitest's own timeout doesn't work for searches. It limits a test's total time, which depends on
// the number of seeds, and it can't fire during an endless loop or an endless chain of microtasks.
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { afterAll, beforeEach, expect } from "vitest";
import { byDepth } from "../depth.ts";
import { logVariable, record, setTimeLimit } from "./progress.ts";

const MINUTE_MS = 60_000;

const log = join(tmpdir(), `quorate-progress-${process.pid}`);
const removeLog = () => rmSync(log, { force: true });

removeLog();
// Test files share a process, so only the first one starts the watchdog.
if (process.env[logVariable] !== log) {
  process.env[logVariable] = log;
  new Worker(join(import.meta.dirname, "watchdog.ts"), { workerData: log, execArgv: [] }).unref();
}

record({ type: "file", path: expect.getState().testPath ?? "" });
// The slowest steps take under a minute at the normal depth, and a few minutes in a deep search.
setTimeLimit(byDepth({ normal: 3, deep: 15, deepest: 24 * 60 }) * MINUTE_MS);

beforeEach(({ task: { id, name }, onTestFinished }) => {
  record({ type: "testStarted", id, name });
  onTestFinished(() => record({ type: "testEnded", id }));
});
afterAll(removeLog);
