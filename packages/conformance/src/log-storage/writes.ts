// Tests the calls that modify the log. Writes must be atomic and applied in order, and invalid
// writes must be rejected. Section 3.8 of the Raft thesis lists the state that must be durable.
// Compaction must only affect the start of the log (thesis 5.1).

import type { LogWrite } from "@quorate/contracts";
import { assertEqual, assertRejects, range } from "../harness.ts";
import { asBuffer } from "../node-buffer.ts";
import {
  append,
  compact,
  describeCall,
  entries,
  entry,
  initialise,
  type Span,
  type StorageCall,
  truncate,
  vote,
} from "./calls.ts";
import {
  assertOutOfRange,
  begin,
  compare,
  declareScripts,
  type LogSession,
  type LogSuite,
  read,
  restart,
  run,
  type Step,
} from "./model.ts";

const large = Uint8Array.from({ length: 300_000 }, (_, position) => (position * 31) % 251);

const writeScripts: Record<string, readonly Step[]> = {
  "persists every kind of entry unchanged": [
    append([
      entry(1, 1),
      entry(2, 1, "n1,n2", "configuration"),
      entry(3, 1, "set x"),
      entry(4, 3, "", "command"),
      entry(5, 3, "n1", "configuration"),
    ]),
    compare,
  ],
  "accepts a Buffer as entry data": [
    append([{ index: 1, term: 1, kind: "command", data: asBuffer(Uint8Array.of(1, 2, 255)) }]),
  ],
  "combines entries from many writes into a single log": entries([1, 30], 2).map((one) =>
    append([one]),
  ),
  "persists large indexes, terms and data exactly": [
    vote(2 ** 45 + 8, "ñ-节点", [{ index: 1, term: 2 ** 45 + 7, kind: "command", data: large }]),
  ],
  "truncation deletes the entry at truncateFrom and all later entries": [
    append(entries([1, 10], 1)),
    truncate(4),
  ],
  "truncating just past the last entry doesn't delete anything": [
    append(entries([1, 3], 1)),
    truncate(4, entries([4, 4], 1)),
    compare,
  ],
  "the log can be truncated completely and then appended to": [
    append(entries([1, 3], 1)),
    truncate(1),
    restart,
    append([entry(1, 5, "again")]),
  ],
  "a single write can replace entries, updating term runs and configurations": [
    append([
      entry(1, 1),
      entry(2, 1, "first", "configuration"),
      entry(3, 1, "lost", "configuration"),
      entry(4, 2, "lost"),
    ]),
    truncate(3, [entry(3, 3, "fresh"), entry(4, 4, "second", "configuration")]),
    compare,
  ],
  "persists the latest term and vote": [vote(1, "n1"), vote(2, "n3")],
  "distinguishes between no vote and a vote for an empty ID": [
    vote(4, ""),
    restart,
    vote(5, undefined),
  ],
  "a single write can update the hard state, truncate and append": [
    append(entries([1, 5], 1)),
    append(entries([3, 4], 7), { hardState: { term: 7, votedFor: "n2" }, truncateFrom: 3 }),
  ],
  "a write that omits the hard state leaves it unchanged": [
    vote(3, "n2"),
    append([entry(1, 3)]),
    truncate(1),
  ],
  "an empty write has no effect": [vote(3, "n2", [entry(1, 2)]), append([])],
  "concurrent writes are applied in call order": [
    together(
      append(entries([1, 8], 1)),
      truncate(5, entries([5, 6], 2)),
      append([], { hardState: { term: 3, votedFor: "n1" }, truncateFrom: 2 }),
      append(entries([2, 3], 3)),
    ),
    compare,
  ],
};

export function declareWriteLaws(suite: LogSuite): void {
  const { law } = suite;
  const start = entries([1, 3], 2);
  declareScripts(suite, writeScripts);

  law("only stores the viewed bytes when data is a view into a larger buffer", async (session) => {
    const larger = Uint8Array.of(9, 9, 1, 2, 3, 9, 9);
    await run(
      session,
      append([{ index: 1, term: 1, kind: "command", data: larger.subarray(2, 5) }]),
      restart,
    );
    assertEqual(larger, Uint8Array.of(9, 9, 1, 2, 3, 9, 9), "the caller's buffer");
  });

  law("concurrent writes resolve in call order", async (session) => {
    const writes = entries([1, 50], 1).map((one) => append([one]));
    await assertResolvedInOrder(session, writes);
  });

  law("concurrent writes of different sizes resolve in call order", async (session) => {
    const first = append([
      { index: 1, term: 1, kind: "command", data: new Uint8Array(500_000).fill(7) },
    ]);
    await assertResolvedInOrder(session, [first, append([entry(2, 1)]), vote(2, undefined)]);
  });

  const rejections: Record<string, LogWrite> = {
    "entries that leave a gap after the log": { entries: [entry(5, 2)] },
    "entries that overlap the log": { entries: [entry(3, 2)] },
    "entries with non-consecutive indexes": { entries: [entry(4, 2), entry(6, 2)] },
    "entries that leave a gap after a truncation": { truncateFrom: 2, entries: [entry(3, 2)] },
    "entries that overlap the log after a truncation": { truncateFrom: 3, entries: [entry(2, 2)] },
    "an entry with a lower term than the last entry": { entries: [entry(4, 1)] },
    "entries with decreasing terms": { entries: [entry(4, 5), entry(5, 4)] },
    "a truncation past the end of the log": { truncateFrom: 5, entries: [] },
    "a truncation before the first entry": { truncateFrom: 0, entries: [] },
  };
  for (const [what, write] of Object.entries(rejections)) {
    law(`rejects the whole write and remains usable: ${what}`, async (session) => {
      await run(session, vote(2, "n1", start));
      await assertRejected(session, { ...write, hardState: { term: 9, votedFor: "n9" } });
      await run(session, append([entry(4, 2, "next")]), restart);
    });
  }

  law("a rejected write doesn't affect other writes in flight", async (session) => {
    const before = begin(session, append(start));
    const rejected = assertRejected(session, { entries: [entry(9, 2)] });
    await Promise.all([before, rejected, begin(session, append([entry(4, 2, "after")]))]);
    await compare(session);
  });
}

/**
 * Spans terms 2, 3 and 5, and has two configuration entries so that a compaction can fall between
 * them.
 */
const log = [
  ...entries([1, 3], 2),
  entry(4, 2, "first", "configuration"),
  ...entries([5, 8], 3),
  entry(9, 5, "second", "configuration"),
  entry(10, 5, "last"),
];

const compactScripts: Record<string, readonly Step[]> = {
  "compacting to any entry keeps exactly the entries after it": [
    append(log),
    ...log.flatMap(({ index, term }) => [compact(index, term), compare, restart]),
  ],
  "an empty log can be compacted, and continues from the new base": [
    compact(2 ** 45 + 3, 2 ** 44),
    restart,
    append([entry(2 ** 45 + 4, 2 ** 44, "next")]),
    compare,
  ],
  "compacting to the current base or an earlier one has no effect": [
    append(log),
    compact(6, 3),
    ...[compact(6, 3), compact(6, 9), compact(2, 2), compact(0, 0)].flatMap((call) => [
      call,
      compare,
      restart,
    ]),
  ],
  "compaction doesn't affect the identity, term or vote": [
    initialise,
    vote(7, "n2", log),
    compact(8, 3),
    compact(30, 6),
  ],
  // Stores often behave differently above a certain size, for example by rewriting a file or
  // paginating reads.
  "compacts a multi-megabyte log without losing later writes": [
    ...range(1, 10).map((index) => append([{ index, term: 1, kind: "command", data: large }])),
    compact(2, 1),
    append(entries([11, 12], 1)),
    restart,
    compact(11, 1),
    vote(2, "n2", entries([13, 14], 2)),
  ],
  "truncates and compacts a log with thousands of entries": [
    append(entries([1, 5000], 1)),
    restart,
    truncate(3500),
    compact(1500, 1),
  ],
  "concurrent compactions and writes are applied in call order": [
    together(
      append(entries([1, 8], 1)),
      compact(4, 1),
      truncate(6, entries([6, 9], 2)),
      compact(6, 2),
      compact(20, 3),
      append(entries([21, 23], 3)),
      compact(21, 3),
    ),
    compare,
  ],
};

export function declareCompactLaws(suite: LogSuite): void {
  const { law } = suite;
  declareScripts(suite, compactScripts);

  const resets = {
    "well past the end of the log": { index: 15, term: 6 },
    "just past the end of the log": { index: 11, term: 5 },
    "with a lower term than the entry at that index": { index: 6, term: 2 },
    "with a higher term than the entry at that index": { index: 6, term: 4 },
    "whose term doesn't match the last entry": { index: 10, term: 6 },
  };
  for (const [what, { index, term }] of Object.entries(resets)) {
    law(
      `compacting to a base ${what} discards the whole log and continues from that base`,
      async (session) => {
        await run(session, append(log), compact(index, term), compare, restart);
        await run(session, append(entries([index + 1, index + 3], term + 1)), restart);
      },
    );
  }

  law("a compacted log can still be read, truncated and appended to", async (session) => {
    await run(session, append(log), compact(6, 3));
    assertEqual(
      await read(session.store, [8, 10], 0),
      log.slice(7, 8),
      "entries 8 to 10, read with `maxBytes: 0`",
    );
    await run(
      session,
      truncate(9, [entry(9, 8, "new"), entry(10, 8, "c", "configuration")]),
      restart,
    );
    await run(session, truncate(7), restart, append([entry(7, 3, "again")]), restart);
  });

  const outside: Record<string, Span> = {
    "that ends at the base": [5, 6],
    "that starts at the base": [6, 8],
    "that starts before the base": [1, 10],
    "past the end of a compacted log": [10, 11],
  };
  for (const [what, span] of Object.entries(outside)) {
    law(`rejects a read ${what}, even while the compaction is in flight`, async (session) => {
      await run(session, append(log));
      await Promise.all([begin(session, compact(6, 3)), assertOutOfRange(session.store, span)]);
      await compare(session);
    });
  }

  const rejections: Record<string, LogWrite> = {
    "a truncation at the base": { truncateFrom: 6, entries: [] },
    "a truncation before the base": { truncateFrom: 2, entries: [entry(2, 9)] },
    "a truncation past the end of the compacted log": { truncateFrom: 12, entries: [] },
    "entries that leave a gap after the compacted log": { entries: [entry(12, 9)] },
    "entries that restart from index 1": { entries: [entry(1, 9)] },
    "an entry with a lower term than the base": { truncateFrom: 7, entries: [entry(7, 2)] },
  };
  for (const [what, write] of Object.entries(rejections)) {
    law(`rejects the whole write and remains usable: ${what}`, async (session) => {
      await run(session, append(log), compact(6, 3), () => assertRejected(session, write), restart);
    });
  }

  law("concurrent compactions and writes resolve in call order", async (session) => {
    const calls = range(1, 10).flatMap((index) => [
      append([entry(index, 1, "x")]),
      compact(index, 1),
    ]);
    await assertResolvedInOrder(session, calls);
  });

  law("a read isn't affected by a compaction that starts after it", async (session) => {
    await run(session, append(log));
    const [found] = await Promise.all([
      read(session.store, [1, 10]),
      begin(session, compact(30, 6)),
    ]);
    assertEqual(found, log, "entries 1 to 10");
  });

  law("close() waits for a pending compaction", async (session) => {
    await run(session, append(log));
    let isDurable = false;
    const compaction = begin(session, compact(9, 5)).finally(() => {
      isDurable = true;
    });
    await session.store.close();
    assertEqual(isDurable, true, "whether `compact` had settled when `close` resolved");
    await compaction;
    await restart(session);
  });
}

/** Returns a step that starts all of the calls concurrently and waits for them to finish. */
function together(...calls: readonly StorageCall[]): Step {
  return (session) => Promise.all(calls.map((call) => begin(session, call)));
}

async function assertResolvedInOrder(
  session: LogSession,
  calls: readonly StorageCall[],
): Promise<void> {
  const resolved: number[] = [];
  await Promise.all(
    calls.map((call, position) => begin(session, call).then(() => resolved.push(position))),
  );
  assertEqual(resolved, [...calls.keys()], "the order in which the calls resolved");
}

/** Asserts that the store rejects an invalid write. The write isn't applied to the model. */
function assertRejected({ store }: LogSession, write: LogWrite): Promise<unknown> {
  return assertRejects(
    store.write(write),
    "QUORATE_STORAGE_REJECTED/invalidWrite",
    describeCall({ type: "write", write }),
  );
}
