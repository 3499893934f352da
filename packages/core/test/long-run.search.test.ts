// Checks that memory use stays within the configured limits while five cores commit up to a million
// proposals.
import { byDepth } from "@quorate/repo/depth";
import { expect, test } from "vitest";
import { LongRun } from "./support/long-run.ts";

const proposals = byDepth({ normal: 200_000, deep: 1_000_000 });

/** How many 8-byte entries fit in 64 KiB, allowing for the per-entry overhead. */
const CACHED = 910;

test(`five cores commit ${proposals} proposals within their memory limits`, async () => {
  const run = new LongRun({ maxCachedBytes: 64 * 1024 });
  const parts: { readonly heapBytes: number; readonly entries: number }[] = [];
  for (let part = 1; part <= 10; part++) {
    run.propose(proposals / 10);
    parts.push(await run.memory());
  }
  expect(run.committed()).toEqual(Array<number>(5).fill(proposals + 1));
  // Allow three times the limit, because eviction only starts at twice the limit and a follower can
  // be one batch behind.
  expect(Math.max(...parts.map(({ entries }) => entries))).toBeLessThanOrEqual(3 * CACHED);
  const growth = (parts.at(-1)?.heapBytes ?? 0) - (parts[1]?.heapBytes ?? 0);
  expect(growth, "bytes of heap between the second part and the last").toBeLessThan(
    8 * 1024 * 1024,
  );
});
