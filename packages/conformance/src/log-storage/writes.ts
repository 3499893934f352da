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
  "entries of every kind are found again as they were written": [
    append([
      entry(1, 1),
      entry(2, 1, "n1,n2", "configuration"),
      entry(3, 1, "set x"),
      entry(4, 3, "", "command"),
      entry(5, 3, "n1", "configuration"),
    ]),
    compare,
  ],
  "data that is a Buffer keeps its bytes": [
    append([{ index: 1, term: 1, kind: "command", data: asBuffer(Uint8Array.of(1, 2, 255)) }]),
  ],
  "entries of many writes make one log": entries([1, 30], 2).map((one) => append([one])),
  "large indexes, terms and data are kept exactly": [
    vote(2 ** 45 + 8, "ñ-节点", [{ index: 1, term: 2 ** 45 + 7, kind: "command", data: large }]),
  ],
  "a truncation deletes the entry at its index and all after it": [
    append(entries([1, 10], 1)),
    truncate(4),
  ],
  "a truncation right after the last entry deletes nothing": [
    append(entries([1, 3], 1)),
    truncate(4, entries([4, 4], 1)),
    compare,
  ],
  "a truncation may empty the log, which can then be filled again": [
    append(entries([1, 3], 1)),
    truncate(1),
    restart,
    append([entry(1, 5, "again")]),
  ],
  "one write truncates and appends in its place, term runs and configurations included": [
    append([
      entry(1, 1),
      entry(2, 1, "first", "configuration"),
      entry(3, 1, "lost", "configuration"),
      entry(4, 2, "lost"),
    ]),
    truncate(3, [entry(3, 3, "fresh"), entry(4, 4, "second", "configuration")]),
    compare,
  ],
  "the latest term and vote are kept": [vote(1, "n1"), vote(2, "n3")],
  "a term without a vote differs from a vote for an empty id": [
    vote(4, ""),
    restart,
    vote(5, undefined),
  ],
  "one write takes hard state, truncation and entries together": [
    append(entries([1, 5], 1)),
    append(entries([3, 4], 7), { hardState: { term: 7, votedFor: "n2" }, truncateFrom: 3 }),
  ],
  "a write without hard state leaves it as it was": [
    vote(3, "n2"),
    append([entry(1, 3)]),
    truncate(1),
  ],
  "a write of nothing changes nothing": [vote(3, "n2", [entry(1, 2)]), append([])],
  "writes in flight take effect in call order": [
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

  law("data that is a view into a larger buffer is stored as the view alone", async (session) => {
    const larger = Uint8Array.of(9, 9, 1, 2, 3, 9, 9);
    await run(
      session,
      append([{ index: 1, term: 1, kind: "command", data: larger.subarray(2, 5) }]),
      restart,
    );
    assertEqual(larger, Uint8Array.of(9, 9, 1, 2, 3, 9, 9), "the buffer that was handed over");
  });

  law("of several writes in flight each resolves after all before it", async (session) => {
    const writes = entries([1, 50], 1).map((one) => append([one]));
    await assertResolvedInOrder(session, writes);
  });

  law("large and small writes in flight resolve in call order", async (session) => {
    const first = append([
      { index: 1, term: 1, kind: "command", data: new Uint8Array(500_000).fill(7) },
    ]);
    await assertResolvedInOrder(session, [first, append([entry(2, 1)]), vote(2, undefined)]);
  });

  const rejections: Record<string, LogWrite> = {
    "entries that leave a gap after the log": { entries: [entry(5, 2)] },
    "entries that overlap the log": { entries: [entry(3, 2)] },
    "entries that are not consecutive among themselves": { entries: [entry(4, 2), entry(6, 2)] },
    "entries that leave a gap after a truncation": { truncateFrom: 2, entries: [entry(3, 2)] },
    "entries that overlap what a truncation keeps": { truncateFrom: 3, entries: [entry(2, 2)] },
    "an entry whose term is lower than the log's last": { entries: [entry(4, 1)] },
    "entries whose terms descend": { entries: [entry(4, 5), entry(5, 4)] },
    "a truncation after the end of the log": { truncateFrom: 5, entries: [] },
    "a truncation before the first entry": { truncateFrom: 0, entries: [] },
  };
  for (const [what, write] of Object.entries(rejections)) {
    law(`rejects the whole write, and stays usable: ${what}`, async (session) => {
      await run(session, vote(2, "n1", start));
      await assertRejected(session, { ...write, hardState: { term: 9, votedFor: "n9" } });
      await run(session, append([entry(4, 2, "next")]), restart);
    });
  }

  law("a rejection does not disturb the writes in flight around it", async (session) => {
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
  "a compaction to any entry of the log keeps exactly the entries after it": [
    append(log),
    ...log.flatMap(({ index, term }) => [compact(index, term), compare, restart]),
  ],
  "an empty log can be compacted, and goes on after the base": [
    compact(2 ** 45 + 3, 2 ** 44),
    restart,
    append([entry(2 ** 45 + 4, 2 ** 44, "next")]),
    compare,
  ],
  "a base at or before the present one changes nothing": [
    append(log),
    compact(6, 3),
    ...[compact(6, 3), compact(6, 9), compact(2, 2), compact(0, 0)].flatMap((call) => [
      call,
      compare,
      restart,
    ]),
  ],
  "a compaction leaves identity, term and vote as they were": [
    initialise,
    vote(7, "n2", log),
    compact(8, 3),
    compact(30, 6),
  ],
  // Stores often behave differently above a certain size, for example by rewriting a file or
  // paginating reads.
  "a log of megabytes is compacted, and keeps the later writes": [
    ...range(1, 10).map((index) => append([{ index, term: 1, kind: "command", data: large }])),
    compact(2, 1),
    append(entries([11, 12], 1)),
    restart,
    compact(11, 1),
    vote(2, "n2", entries([13, 14], 2)),
  ],
  "a log of thousands of entries is truncated and compacted": [
    append(entries([1, 5000], 1)),
    restart,
    truncate(3500),
    compact(1500, 1),
  ],
  "compactions and writes in flight take effect in call order": [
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
    "after the end of the log": { index: 15, term: 6 },
    "directly after the end of the log": { index: 11, term: 5 },
    "with a lower term than the log's entry": { index: 6, term: 2 },
    "with a higher term than the log's entry": { index: 6, term: 4 },
    "with another term than the last entry": { index: 10, term: 6 },
  };
  for (const [what, { index, term }] of Object.entries(resets)) {
    law(
      `a compaction to a base ${what} replaces the log with an empty one after the base`,
      async (session) => {
        await run(session, append(log), compact(index, term), compare, restart);
        await run(session, append(entries([index + 1, index + 3], term + 1)), restart);
      },
    );
  }

  law("a compacted log is read, truncated and written to as before", async (session) => {
    await run(session, append(log), compact(6, 3));
    assertEqual(
      await read(session.store, [8, 10], 0),
      log.slice(7, 8),
      "entries 8 to 10 within 0 bytes",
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
    "that begins at the base": [6, 8],
    "that begins before the base": [1, 10],
    "after the end of a compacted log": [10, 11],
  };
  for (const [what, span] of Object.entries(outside)) {
    law(`a range ${what} is out of range at once`, async (session) => {
      await run(session, append(log));
      await Promise.all([begin(session, compact(6, 3)), assertOutOfRange(session.store, span)]);
      await compare(session);
    });
  }

  const rejections: Record<string, LogWrite> = {
    "a truncation at the base": { truncateFrom: 6, entries: [] },
    "a truncation before the base": { truncateFrom: 2, entries: [entry(2, 9)] },
    "a truncation after the end of the compacted log": { truncateFrom: 12, entries: [] },
    "entries that leave a gap after the compacted log": { entries: [entry(12, 9)] },
    "entries that begin at index 1 again": { entries: [entry(1, 9)] },
    "an entry whose term is lower than the base's": { truncateFrom: 7, entries: [entry(7, 2)] },
  };
  for (const [what, write] of Object.entries(rejections)) {
    law(`rejects the whole write, and stays usable: ${what}`, async (session) => {
      await run(session, append(log), compact(6, 3), () => assertRejected(session, write), restart);
    });
  }

  law("compactions and writes in flight resolve in call order", async (session) => {
    const calls = range(1, 10).flatMap((index) => [
      append([entry(index, 1, "x")]),
      compact(index, 1),
    ]);
    await assertResolvedInOrder(session, calls);
  });

  law(
    "a read that began before a compaction gives what the log was when it was called",
    async (session) => {
      await run(session, append(log));
      const [found] = await Promise.all([
        read(session.store, [1, 10]),
        begin(session, compact(30, 6)),
      ]);
      assertEqual(found, log, "entries 1 to 10");
    },
  );

  law("close waits for a compaction that was called before it", async (session) => {
    await run(session, append(log));
    let isDurable = false;
    const compaction = begin(session, compact(9, 5)).finally(() => {
      isDurable = true;
    });
    await session.store.close();
    assertEqual(isDurable, true, "the compaction was settled when close was");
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
  assertEqual(resolved, [...calls.keys()], "order of resolution");
}

/** Asserts that the store rejects an invalid write. The write isn't applied to the model. */
function assertRejected({ store }: LogSession, write: LogWrite): Promise<unknown> {
  return assertRejects(
    store.write(write),
    "QUORATE_STORAGE_REJECTED/invalidWrite",
    describeCall({ type: "write", write }),
  );
}
