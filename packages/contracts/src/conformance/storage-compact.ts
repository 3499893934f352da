// Tests of compaction: it changes only the beginning of the log. Thesis 5.1.

import type { Entry } from "@quorate/core";
import { assertEqual, assertRejects, inFlight, type TestFramework } from "./harness.ts";
import {
  assertContent,
  assertContentReopened,
  entries,
  entry,
  someIdentity,
  type StorageConformance,
} from "./storage-session.ts";
import { storeLaws } from "./store-session.ts";

const unlimited = Number.MAX_SAFE_INTEGER;

/** Terms 2, 3 and 5, with a configuration in each part that a compaction may separate. */
const log: readonly Entry[] = [
  ...entries({ firstIndex: 1, lastIndex: 3, term: 2 }),
  entry(4, 2, "first", "configuration"),
  ...entries({ firstIndex: 5, lastIndex: 8, term: 3 }),
  entry(9, 5, "second", "configuration"),
  entry(10, 5, "last"),
];

export function declareCompactLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  declareBaseLaws(framework, options);
  declareSequelLaws(framework, options);
  declareOrderLaws(framework, options);
}

function declareBaseLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const { reopenLaw } = storeLaws(framework, options);

  reopenLaw("a compaction to any entry of the log keeps exactly the entries after it", async (session) => {
    await session.store.write({ entries: log });
    for (const { index, term } of log) {
      const content = { base: { index, term }, entries: log.slice(index) };
      await session.store.compact({ index, term });
      await assertContent(session.store, content);
      await assertContentReopened(session, content);
    }
  });

  const resets = [
    { what: "behind the end of the log", base: { index: 15, term: 6 } },
    { what: "directly after the end of the log", base: { index: 11, term: 5 } },
    { what: "with a lower term than the log's entry", base: { index: 6, term: 2 } },
    { what: "with a higher term than the log's entry", base: { index: 6, term: 4 } },
    { what: "with another term than the last entry", base: { index: 10, term: 6 } },
  ];
  for (const { what, base } of resets) {
    reopenLaw(`a compaction to a base ${what} replaces the log with an empty one after the base`, async (session) => {
      await session.store.write({ entries: log });
      await session.store.compact(base);
      await assertContent(session.store, { base, entries: [] });
      await assertContentReopened(session, { base, entries: [] });
      const next = entries({ firstIndex: base.index + 1, lastIndex: base.index + 3, term: base.term + 1 });
      await session.store.write({ entries: next });
      await assertContentReopened(session, { base, entries: next });
    });
  }

  reopenLaw("an empty log can be compacted, and goes on after the base", async (session) => {
    const base = { index: 2 ** 45 + 3, term: 2 ** 44 };
    await session.store.compact(base);
    await assertContentReopened(session, { base, entries: [] });
    const next = [entry(2 ** 45 + 4, 2 ** 44, "next")];
    await session.store.write({ entries: next });
    await assertContent(session.store, { base, entries: next });
    await assertContentReopened(session, { base, entries: next });
  });

  reopenLaw("a base at or before the present one changes nothing", async (session) => {
    const content = { base: { index: 6, term: 3 }, entries: log.slice(6) };
    await session.store.write({ entries: log });
    await session.store.compact(content.base);
    for (const base of [
      { index: 6, term: 3 },
      { index: 6, term: 9 },
      { index: 2, term: 2 },
      { index: 0, term: 0 },
    ]) {
      await session.store.compact(base);
      await assertContent(session.store, content);
      await assertContentReopened(session, content);
    }
  });

  reopenLaw("a compaction leaves identity, term and vote as they were", async (session) => {
    const hardState = { term: 7, votedFor: "n2" };
    await session.store.initialise(someIdentity);
    await session.store.write({ hardState, entries: log });
    await session.store.compact({ index: 8, term: 3 });
    await session.store.compact({ index: 30, term: 6 });
    const loaded = await assertContentReopened(session, { base: { index: 30, term: 6 }, entries: [] });
    assertEqual(loaded.hardState, hardState, "hard state");
    assertEqual(loaded.identity, someIdentity, "identity");
  });
}

function declareSequelLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const { law, reopenLaw } = storeLaws(framework, options);
  const base = { index: 6, term: 3 };

  reopenLaw("a compacted log is read, truncated and written to as before", async (session) => {
    await session.store.write({ entries: log });
    await session.store.compact(base);
    const read = await session.store.read({ firstIndex: 8, lastIndex: 10, maxBytes: 0 });
    assertEqual(read, log.slice(7, 8), "entries 8 to 10 within 0 bytes");
    await session.store.write({ truncateFrom: 9, entries: [entry(9, 8, "new"), entry(10, 8, "c", "configuration")] });
    const kept = [...log.slice(6, 8), entry(9, 8, "new"), entry(10, 8, "c", "configuration")];
    await assertContentReopened(session, { base, entries: kept });
    await session.store.write({ truncateFrom: 7, entries: [] });
    await assertContentReopened(session, { base, entries: [] });
    await session.store.write({ entries: [entry(7, 3, "again")] });
    await assertContentReopened(session, { base, entries: [entry(7, 3, "again")] });
  });

  const outside = [
    { what: "that ends at the base", firstIndex: 5, lastIndex: 6 },
    { what: "that begins at the base", firstIndex: 6, lastIndex: 8 },
    { what: "that begins before the base", firstIndex: 1, lastIndex: 10 },
    { what: "behind the end of a compacted log", firstIndex: 10, lastIndex: 11 },
  ];
  for (const { what, firstIndex, lastIndex } of outside) {
    law(`a range ${what} is out of range at once`, async ({ store }) => {
      await store.write({ entries: log });
      const compaction = inFlight(store.compact(base));
      const read = store.read({ firstIndex, lastIndex, maxBytes: unlimited });
      await assertRejects(read, "QUORATE_OUT_OF_RANGE", `a read of a range ${what}`);
      await compaction;
      await assertContent(store, { base, entries: log.slice(6) });
    });
  }

  const refusals = [
    { what: "a truncation at the base", write: { truncateFrom: 6, entries: [] } },
    { what: "a truncation before the base", write: { truncateFrom: 2, entries: [entry(2, 9)] } },
    { what: "a truncation behind the end of the compacted log", write: { truncateFrom: 12, entries: [] } },
    { what: "entries that leave a gap after the compacted log", write: { entries: [entry(12, 9)] } },
    { what: "entries that begin at index 1 again", write: { entries: [entry(1, 9)] } },
    { what: "an entry whose term is lower than the base's", write: { truncateFrom: 7, entries: [entry(7, 2)] } },
  ];
  for (const { what, write } of refusals) {
    reopenLaw(`rejects the whole write, and stays usable: ${what}`, async (session) => {
      await session.store.write({ entries: log });
      await session.store.compact(base);
      await assertRejects(session.store.write(write), "QUORATE_WRITE_REFUSED", `a write of ${what}`);
      await assertContentReopened(session, { base, entries: log.slice(6) });
    });
  }
}

function declareOrderLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const { law, reopenLaw } = storeLaws(framework, options);

  reopenLaw("compactions and writes in flight take effect in call order", async (session) => {
    const { store } = session;
    await Promise.all([
      store.write({ entries: entries({ firstIndex: 1, lastIndex: 8, term: 1 }) }),
      store.compact({ index: 4, term: 1 }),
      store.write({ truncateFrom: 6, entries: entries({ firstIndex: 6, lastIndex: 9, term: 2 }) }),
      store.compact({ index: 6, term: 2 }),
      store.compact({ index: 20, term: 3 }),
      store.write({ entries: entries({ firstIndex: 21, lastIndex: 23, term: 3 }) }),
      store.compact({ index: 21, term: 3 }),
    ]);
    const content = { base: { index: 21, term: 3 }, entries: entries({ firstIndex: 22, lastIndex: 23, term: 3 }) };
    await assertContent(store, content);
    await assertContentReopened(session, content);
  });

  law("compactions and writes in flight resolve in call order", async ({ store }) => {
    const resolved: number[] = [];
    const calls = Array.from({ length: 20 }, async (_, position) => {
      const index = Math.floor(position / 2) + 1;
      await (position % 2 === 0 ? store.write({ entries: [entry(index, 1, "x")] }) : store.compact({ index, term: 1 }));
      resolved.push(position);
    });
    await Promise.all(calls);
    assertEqual(resolved, [...calls.keys()], "order of resolution");
  });

  law("a read that began before a compaction gives what the log was when it was called", async ({ store }) => {
    await store.write({ entries: log });
    const read = inFlight(store.read({ firstIndex: 1, lastIndex: 10, maxBytes: unlimited }));
    const compaction = inFlight(store.compact({ index: 30, term: 6 }));
    assertEqual(await read, log, "entries 1 to 10");
    await compaction;
  });

  reopenLaw("close waits for a compaction that was called before it", async (session) => {
    await session.store.write({ entries: log });
    let isDurable = false;
    const compaction = session.store.compact({ index: 9, term: 5 }).then(() => (isDurable = true));
    await session.store.close();
    assertEqual(isDurable, true, "the compaction was settled when close was");
    await compaction;
    await assertContentReopened(session, { base: { index: 9, term: 5 }, entries: log.slice(9) });
  });
}
