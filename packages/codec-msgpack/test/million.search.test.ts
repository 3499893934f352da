// Hostile input in bulk: a million cases in a deep search, and otherwise a tenth of that.

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { fuzzCodec } from "@quorate/conformance";
import { byDepth } from "@quorate/repo/depth";
import { moveSeed } from "@quorate/repo/seeds";
import { beforeAll, expect, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";

const runs = byDepth({ normal: 100_000, deep: 1_000_000 });
const seed = moveSeed(1);
const megabyte = 1024 * 1024;

let collectGarbage: () => void;
beforeAll(() => {
  setFlagsFromString("--expose_gc");
  collectGarbage = runInNewContext("gc") as () => void;
  // Most inputs cause an error, and stack traces would dominate the time.
  Error.stackTraceLimit = 0;
});

function keptBytes(): number {
  for (let round = 0; round < 3; round += 1) collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

test(`${runs} hostile inputs (seed ${seed}) are rejected or understood at once, and nothing of them is kept`, () => {
  const codec = msgpackCodec();
  fuzzCodec({ codec, runs: 2000, seed });
  const before = keptBytes();
  const report = fuzzCodec({ codec, runs, seed });
  // The margin is for compiled code. A leak of a few bytes for each input would exceed it.
  expect(keptBytes() - before).toBeLessThan(4 * megabyte);
  expect(report.rejected).toBeGreaterThan(report.accepted);
  expect(report.accepted).toBeGreaterThan(0);
  expect(report.slowestMs).toBeLessThan(2000);
});
