// A write that resolves survives a loss of power, whichever writes are in flight around it.

import type { LogStorage } from "@quorate/contracts";
import { describe, expect, test } from "vitest";
import { command, findOn, storageOn } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

type Call = (storage: LogStorage) => Promise<void>;

const vote = { term: 2, votedFor: "n2" };
const [first, second, third] = [command(1, 1), command(2, 1), command(3, 1)] as const;
const large = command(3, 1, 70_000);

// Each call follows a write of the second entry. The last column is what it must make durable.
const calls: [string, Call, object][] = [
  ["an entry", (log) => log.write({ entries: [third] }), { indexes: [1, 2, 3] }],
  ["an entry for a new segment", (log) => log.write({ entries: [large] }), { indexes: [1, 2, 3] }],
  ["a vote", (log) => log.write({ hardState: vote, entries: [] }), { hardState: vote }],
  ["a truncation", (log) => log.write({ truncateFrom: 1, entries: [] }), { indexes: [] }],
  ["a write of nothing", (log) => log.write({ entries: [] }), { indexes: [1, 2] }],
  ["a compaction", (log) => log.compact({ index: 1, term: 1 }), { indexes: [2] }],
  ["a compaction of nothing", (log) => log.compact({ index: 0, term: 0 }), { indexes: [1, 2] }],
];

describe.each(["write", "sync"])("during the %s of an earlier entry", (phase) => {
  function nextPhase(disk: TestDisk): Promise<void> {
    return new Promise((resolve) => {
      disk.onOperation = (operation, name) => {
        if (operation === phase && name.endsWith(".log")) resolve();
      };
    });
  }

  test.each(calls)("%s resolves only when it is durable", async (_name, call, expected) => {
    const { disk, storage } = await opened();
    await storage.write({ entries: [first] });
    void storage.write({ entries: [second] });
    await nextPhase(disk);
    await call(storage);
    expect(await afterLossOfPower(disk)).toMatchObject(expected);
    await storage.close();
  });

  test.each(calls)("%s does so behind a queued write too", async (_name, call, expected) => {
    const { disk, storage } = await opened();
    void storage.write({ entries: [first] });
    await nextPhase(disk);
    void storage.write({ entries: [second] });
    await call(storage);
    expect(await afterLossOfPower(disk)).toMatchObject(expected);
    await storage.close();
  });

  test("a queued write does not put off the sync of that entry", async () => {
    const { disk, storage } = await opened();
    const written = storage.write({ entries: [first] });
    await nextPhase(disk);
    void storage.write({ entries: [second] });
    await written;
    expect(await afterLossOfPower(disk)).toMatchObject({ indexes: [1] });
    await storage.close();
  });
});

async function opened() {
  const disk = new TestDisk();
  const storage = storageOn(disk);
  await storage.load();
  await storage.write({ hardState: { term: 1, votedFor: undefined }, entries: [] });
  return { disk, storage };
}

async function afterLossOfPower(disk: TestDisk) {
  const { hardState, entries } = await findOn(disk.cloneSynced());
  return { hardState, indexes: entries.map(({ index }) => index) };
}
