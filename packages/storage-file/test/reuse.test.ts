// A busy log overwrites its compacted segments instead of creating new ones.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { inspectLogIn } from "../src/inspect.ts";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import type { FileLogEvent } from "../src/options.ts";
import { TestDisk } from "./test-disk.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

/** Fills about ten segments and compacts them, twice, and then fills a few more. */
async function busyLog(freeBytes = Number.POSITIVE_INFINITY) {
  const disk = new TestDisk();
  const events: FileLogEvent[] = [];
  const onEvent = (event: FileLogEvent) => void events.push(event);
  const fileSystem = { ...disk.fileSystem, freeBytes: async () => freeBytes };
  const open = () =>
    openFileLogStorage({ directory: "/disk", segmentBytes: 16_384, onEvent }, fileSystem, 0);
  const log = open();
  await log.load();
  await log.initialise({ clusterName: "c1", nodeId: "n1", incarnation: "i1" });
  for (let index = 1; index <= 85; index += 1) {
    const data = new Uint8Array(3000).fill(index);
    await log.write({ entries: [{ index, term: 1, kind: "command", data }] });
    if (index % 40 === 0) await log.compact({ index, term: 1 });
    await vi.advanceTimersByTimeAsync(1);
  }
  const spentFiles = () => disk.fileNames.filter((name) => name.endsWith(".tmp"));
  return { disk, log, open, events, spentFiles };
}

test("old data in a reused segment is neither read nor reported as a torn write", async () => {
  const { disk, log, open, events, spentFiles } = await busyLog();
  await log.close();
  expect(spentFiles()).toEqual([]);
  const { report } = await inspectLogIn("/disk", disk.fileSystem);
  expect(report).toMatchObject({ last: { index: 85 }, torn: undefined });
  const reopened = open();
  expect((await reopened.load()).log.lastIndex).toBe(85);
  const entries = await reopened.read({ firstIndex: 81, lastIndex: 85, maxBytes: 1e6 });
  expect(entries.map(({ data }) => data.at(-1))).toEqual([81, 82, 83, 84, 85]);
  expect(events).toEqual([]);
  await reopened.close();
});

test("a log that's no longer busy gives its spent files back", async () => {
  const { log, spentFiles } = await busyLog();
  expect(spentFiles().length).toBeGreaterThan(5);
  await vi.advanceTimersByTimeAsync(6000);
  // One of them may be reserved for the next segment.
  expect(spentFiles().length).toBeLessThanOrEqual(1);
  await log.close();
});

test("no files are kept if the disk has less than 4 GiB free", async () => {
  const { log, spentFiles } = await busyLog(2 ** 32 - 1);
  expect(spentFiles()).toEqual([]);
  await log.close();
});
