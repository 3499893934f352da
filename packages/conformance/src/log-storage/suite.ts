// The conformance suite for `LogStorage` adapters, which checks the guarantees that Raft relies on
// for safety. This file contains the lifecycle and read tests. All of the suite's tests are built
// on the helpers in `calls.ts` and `model.ts`.

import { maxMetadataBytes } from "@quorate/contracts";
import { maxVotedForBytes } from "@quorate/contracts/adapter-kit";
import {
  assertEqual,
  assertRejects,
  type Check,
  declareSuite,
  inFlight,
  range,
  type TestFramework,
} from "../harness.ts";
import { listManualChecks } from "../manual-checks.ts";
import { assertNoLeak, cannotCountFiles } from "../open-files.ts";
import { trackStores } from "../open-stores.ts";
import { assertNoLostFile, declareCloseLaws, inTime } from "../stores.ts";
import {
  append,
  compact,
  entries,
  entry,
  initialise,
  metadata,
  someIdentity,
  type Span,
  truncate,
  vote,
} from "./calls.ts";
import { declareFaultLaws } from "./faults.ts";
import { declareHistoryLaws } from "./history.ts";
import {
  assertOutOfRange,
  begin,
  compare,
  compareLoaded,
  type LogSession,
  type LogSuite,
  read,
  restart,
  run,
  type LogStorageConformance,
  withLog,
} from "./model.ts";
import { declareOtherAdapterLaws } from "./other-adapters.ts";
import { declareCompactLaws, declareWriteLaws } from "./writes.ts";

/**
 * Registers the tests that every `LogStorage` must pass. Durable stores are also run in a child
 * process so that the suite can kill them and inject disk failures. Optional settings enable
 * further fault tests.
 *
 * @category Start here
 * @example
 * logStorageConformance({ describe, test, after }, {
 *   name: "my storage",
 *   newLocation: () => mkdtemp(join(tmpdir(), "my-storage-")),
 *   open: openLog,
 *   module: new URL("open.js", import.meta.url), // exports `openLog`
 *   supports: { durable: true },
 * });
 */
export function logStorageConformance<Location>(
  framework: TestFramework,
  setup: LogStorageConformance<Location>,
): void {
  const { options, cleanUp } = trackStores(setup);
  const inSession = async (check: Check<LogSession>, title: string) =>
    withLog(options, await options.newLocation(), inTime(check, title));
  const contract = { port: "log storage", options, inSession, cleanUp };
  declareSuite(framework, contract, (suite: LogSuite) => {
    suite.group("identity and lifecycle", () => declareLifetimeLaws(suite));
    suite.group("writes", () => declareWriteLaws(suite));
    suite.group("reads", () => declareReadLaws(suite));
    suite.group("compaction", () => declareCompactLaws(suite));
    suite.group("faults", () => declareFaultLaws(suite));
    suite.group("other adapters", () => declareOtherAdapterLaws(suite));
    suite.group("histories", () => declareHistoryLaws(suite));
    if (options.supports.durable) listManualChecks(suite, "store");
  });
}

function declareLifetimeLaws(suite: LogSuite): void {
  const { law, options } = suite;
  const emptyLog = { base: { index: 0, term: 0 }, lastIndex: 0, termRuns: [] };
  const emptyState = {
    hardState: { term: 0, votedFor: undefined },
    log: emptyLog,
    configurations: [],
  };

  law("reports the expected guarantees", ({ store }) =>
    assertEqual(store.supports, options.supports, "supports"),
  );

  law("a new store has no identity, term, vote or entries", ({ loaded }) => {
    assertEqual(loaded, emptyState, "the state of a new store");
  });

  law("a store that was never written to is still empty after a restart", async (session) => {
    assertEqual(await session.reopen(), emptyState, "the state of a new store");
  });

  law("initialise() persists the identity and leaves everything else empty", async (session) => {
    await run(session, initialise);
    assertEqual(
      await session.reopen(),
      { ...emptyState, identity: someIdentity },
      "the state after `initialise`",
    );
  });

  law("initialise() replaces the identity until there is a term or an entry", async (session) => {
    const identity = { clusterName: "corrected", nodeId: "n3", incarnation: "incarnation-2" };
    await run(session, initialise, metadata("a note"), restart);
    await run(session, { type: "initialise", identity }, restart);
  });

  law("rejects a second call to initialise() after a vote", async (session) => {
    await run(session, initialise, vote(1, "n2"));
    const second = session.store.initialise({ ...someIdentity, nodeId: "n2" });
    await assertRejects(
      second,
      "QUORATE_STORAGE_REJECTED/alreadyInitialised",
      "a second call to `initialise`",
    );
  });

  law(
    "rejects a second call to initialise() after a restart, and keeps the original identity",
    async (session) => {
      await run(session, initialise, vote(1, "n2"), restart);
      const second = session.store.initialise({ ...someIdentity, incarnation: "incarnation-2" });
      await assertRejects(
        second,
        "QUORATE_STORAGE_REJECTED/alreadyInitialised",
        "`initialise` after a restart",
      );
      await restart(session);
    },
  );

  law("initialise() can be called after the first write, but only once", async (session) => {
    await run(session, append([entry(1, 1)]), initialise, restart);
    await assertRejects(
      session.store.initialise({ ...someIdentity, nodeId: "n2" }),
      "QUORATE_STORAGE_REJECTED/alreadyInitialised",
      "a second call to `initialise`",
    );
  });

  law(
    "writeMetadata() replaces earlier metadata without affecting the log, term or vote",
    async (session) => {
      await run(session, vote(3, "n2", [entry(1, 3)]));
      await run(session, metadata("an older note"));
      await Promise.all([
        begin(session, metadata("a long note".repeat(300))),
        begin(session, metadata("schön: 中")),
      ]);
      await run(session, restart, append([entry(2, 3)]), restart, restart);
    },
  );

  law("persists metadata and votes of the maximum length", async (session) => {
    const longest = metadata("é\n".repeat(maxMetadataBytes / 3));
    await run(session, longest, vote(1, "é".repeat(maxVotedForBytes / 2)), restart);
  });

  law("stores at different locations are independent", async (session) => {
    await run(session, initialise, vote(2, "n1", entries([1, 3], 2)), metadata("first"));
    await withLog(options, await options.newLocation(), async (other) => {
      await run(other, compareLoaded, vote(7, "n2", entries([1, 5], 7)));
      await run(session, append(entries([4, 4], 2)), compare);
      await run(other, restart);
    });
    await run(session, append(entries([5, 5], 2)), restart);
  });

  law("findLostFile() ignores files that the store itself deleted or replaced", async (session) => {
    const calls = [initialise, append(entries([1, 9], 1)), metadata("first"), metadata("second")];
    for (const call of [...calls, truncate(8), compact(5, 1), compact(20, 2)]) {
      await run(session, call);
      assertNoLostFile(session.store);
    }
  });

  law("doesn't modify the entries that it's given", async (session) => {
    const create = () => [entry(1, 1, "first"), entry(2, 1, "second")];
    const given = create();
    await session.store.write({ entries: given });
    await session.store.compact({ index: 1, term: 1 });
    assertEqual(given, create(), "the entries passed to `write`");
  });

  declareCloseLaws(suite);

  suite.lawUnless(cannotCountFiles)("close() doesn't leak file descriptors", (session) =>
    assertNoLeak("opening, writing to and closing a store", async () => {
      const index = session.model.lastIndex + 1;
      await run(session, append([entry(index, 1)]), metadata("a note"), compact(index, 1), restart);
    }),
  );

  law("rejects all calls after close()", async ({ store }) => {
    await store.write({ entries: entries([1, 2], 1) });
    await store.close();
    await assertRejects(
      store.write({ entries: [entry(3, 1)] }),
      "QUORATE_CLOSED",
      "`write` after `close`",
    );
    await assertRejects(read(store, [1, 1], 100), "QUORATE_CLOSED", "`read` after `close`");
    await assertRejects(
      store.compact({ index: 1, term: 1 }),
      "QUORATE_CLOSED",
      "`compact` after `close`",
    );
    await assertRejects(
      store.initialise(someIdentity),
      "QUORATE_CLOSED",
      "`initialise` after `close`",
    );
    await assertRejects(
      store.writeMetadata("a note"),
      "QUORATE_CLOSED",
      "`writeMetadata` after `close`",
    );
    await assertRejects(store.load(), "QUORATE_CLOSED", "`load` after `close`");
  });

  law("close() waits for pending writes", async (session) => {
    let settled = 0;
    const writes = entries([1, 20], 1).map(async (one) => {
      await begin(session, append([one]));
      settled += 1;
    });
    const closed = session.store.close().then(() => settled);
    await Promise.all(writes);
    assertEqual(await closed, 20, "the number of writes that had settled when `close` resolved");
    await restart(session);
  });

  // When a node finds that it's running on an outdated copy of its store, it records that in the
  // metadata and then closes the store without waiting for the write.
  law("close() waits for a pending metadata write", async (session) => {
    const settled = new Set<string>();
    const written = begin(session, metadata("the last note")).then(() => settled.add("metadata"));
    void inFlight(written);
    assertEqual(
      await session.store.close().then(() => settled.has("metadata")),
      true,
      "whether `writeMetadata` had settled when `close` resolved",
    );
    await restart(session);
  });
}

function declareReadLaws({ law }: LogSuite): void {
  const log = entries([1, 12], 1);

  law("can read any inclusive range of the log", async (session) => {
    await run(session, append(log));
    await session.reopen();
    for (const first of range(1, 12)) {
      for (const last of range(first, 12)) {
        const found = await read(session.store, [first, last]);
        assertEqual(found, log.slice(first - 1, last), `entries ${first} to ${last}`);
      }
    }
  });

  law("stops reading before the data exceeds maxBytes", async ({ store }) => {
    await store.write({
      entries: ["aa", "bbb", "c", "dddd"].map((text, offset) => entry(offset + 1, 1, text)),
    });
    const countWithin = async (maxBytes: number) => (await read(store, [1, 4], maxBytes)).length;
    assertEqual(await countWithin(10), 4, "the number of entries read with `maxBytes: 10`");
    assertEqual(await countWithin(9), 3, "the number of entries read with `maxBytes: 9`");
    assertEqual(await countWithin(6), 3, "the number of entries read with `maxBytes: 6`");
    assertEqual(await countWithin(5), 2, "the number of entries read with `maxBytes: 5`");
    assertEqual(await countWithin(2), 1, "the number of entries read with `maxBytes: 2`");
  });

  law("returns at least one entry, even if it exceeds maxBytes", async ({ store }) => {
    await store.write({
      entries: [entry(1, 1, "a"), entry(2, 1, "much too long"), entry(3, 1, "c")],
    });
    assertEqual(
      await read(store, [2, 3], 0),
      [entry(2, 1, "much too long")],
      "the entries read with `maxBytes: 0`",
    );
  });

  law("empty entries don't count towards maxBytes", async ({ store }) => {
    const empty = [entry(1, 1), entry(2, 1), entry(3, 1)];
    await store.write({ entries: empty });
    assertEqual(await read(store, [1, 3], 1), empty, "empty entries");
  });

  law("a read sees earlier writes that are still in flight", async (session) => {
    const writes = [begin(session, append(log)), begin(session, truncate(6, [entry(6, 2, "new")]))];
    assertEqual(
      await read(session.store, [4, 6]),
      [...log.slice(3, 5), entry(6, 2, "new")],
      "entries 4 to 6",
    );
    await Promise.all(writes);
  });

  law("a read isn't affected by a truncation that starts after it", async (session) => {
    await run(session, append(log));
    const [found] = await Promise.all([
      read(session.store, [1, 12]),
      begin(session, truncate(2, [entry(2, 5, "other")])),
    ]);
    assertEqual(found, log, "entries 1 to 12");
    await compare(session);
  });

  const outside: Record<string, Span> = {
    "past the last entry": [13, 13],
    "that ends after the last entry": [10, 13],
    "that starts before the first entry": [0, 2],
    "that ends before it starts": [5, 4],
  };
  for (const [what, span] of Object.entries(outside)) {
    law(`rejects a read ${what}`, async (session) => {
      await run(session, append(log), ({ store }) => assertOutOfRange(store, span), compare);
    });
  }

  law("rejects a read from an empty log", ({ store }) => assertOutOfRange(store, [1, 1]));

  law(
    "rejects a read of truncated entries, even while the truncation is in flight",
    async (session) => {
      await run(session, append(log));
      await Promise.all([begin(session, truncate(8)), assertOutOfRange(session.store, [7, 8])]);
    },
  );

  law("later operations don't modify data that has already been read", async (session) => {
    const readAll = () => read(session.store, [1, 12]);
    await run(session, append(log));
    const readFirst = await readAll();
    const [, readInFlight] = await Promise.all([
      begin(session, truncate(1, entries([1, 12], 9))),
      readAll(),
    ]);
    for (const term of range(10, 19)) {
      await run(session, truncate(1, entries([1, 12], term)), readAll);
    }
    assertEqual(readFirst, log, "the entries from the first read");
    assertEqual(readInFlight, entries([1, 12], 9), "the entries read while a write was in flight");
  });
}
