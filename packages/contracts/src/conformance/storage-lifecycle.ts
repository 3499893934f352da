// Tests of the lifecycle: new stores, identity, and calls after close.

import type { StoredState } from "../log-storage.ts";
import { assertEqual, assertRejects, type TestFramework } from "./harness.ts";
import { assertReopened, entries, entry, someIdentity, type StorageConformance } from "./storage-session.ts";
import { storeLaws } from "./store-session.ts";

const emptyState: StoredState = {
  identity: undefined,
  hardState: { term: 0, votedFor: undefined },
  log: { base: { index: 0, term: 0 }, lastIndex: 0, termRuns: [] },
  configurations: [],
  notes: undefined,
};

export function declareLifecycleLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const { law, reopenLaw } = storeLaws(framework, options);

  law("reports the expected guarantees", async ({ store }) => {
    assertEqual(store.supports, options.supports, "supports");
  });

  law("a fresh store has no identity, no term, no vote and no entries", async ({ loaded }) => {
    assertEqual(loaded, emptyState, "state of a fresh store");
  });

  reopenLaw("a store that was opened but never written to is still fresh", async (session) => {
    assertEqual(await session.reopen(), emptyState, "state of a fresh store");
  });

  reopenLaw("an identity is found again, with everything else still empty", async (session) => {
    await session.store.initialise(someIdentity);
    assertEqual(await session.reopen(), { ...emptyState, identity: someIdentity }, "state after initialise");
  });

  law("a second identity is refused", async ({ store }) => {
    await store.initialise(someIdentity);
    await assertRejects(
      store.initialise({ ...someIdentity, nodeId: "n2" }),
      "QUORATE_ALREADY_INITIALISED",
      "a second initialise",
    );
  });

  reopenLaw("a second identity is refused after a restart too, and the first one stays", async (session) => {
    await session.store.initialise(someIdentity);
    await session.reopen();
    await assertRejects(
      session.store.initialise({ ...someIdentity, incarnation: "incarnation-2" }),
      "QUORATE_ALREADY_INITIALISED",
      "initialise after a restart",
    );
    assertEqual((await session.reopen()).identity, someIdentity, "identity");
  });

  reopenLaw("an identity may come after the first write", async (session) => {
    await session.store.write({ entries: [entry(1, 1)] });
    await session.store.initialise(someIdentity);
    const loaded = await assertReopened(session, [entry(1, 1)]);
    assertEqual(loaded.identity, someIdentity, "identity");
  });

  reopenLaw("notes are found again, the latest alone, and leave log, term and vote as they are", async (session) => {
    await session.store.write({ hardState: { term: 3, votedFor: "n2" }, entries: [entry(1, 3)] });
    await session.store.writeNotes("an older note");
    await Promise.all([session.store.writeNotes("a long note".repeat(300)), session.store.writeNotes("schön: 中")]);
    const { notes, hardState } = await assertReopened(session, [entry(1, 3)]);
    assertEqual({ notes, hardState }, { notes: "schön: 中", hardState: { term: 3, votedFor: "n2" } }, "notes and vote");
    await session.store.write({ entries: [entry(2, 3)] });
    assertEqual((await session.reopen()).notes, "schön: 中", "notes after another write");
  });

  law("close may be called again, also while the first close is running", async ({ store }) => {
    await Promise.all([store.close(), store.close()]);
    await store.close();
  });

  law("every call after close is rejected", async ({ store }) => {
    await store.write({ entries: entries({ firstIndex: 1, lastIndex: 2, term: 1 }) });
    await store.close();
    const range = { firstIndex: 1, lastIndex: 1, maxBytes: 100 };
    await assertRejects(store.write({ entries: [entry(3, 1)] }), "QUORATE_CLOSED", "write after close");
    await assertRejects(store.read(range), "QUORATE_CLOSED", "read after close");
    await assertRejects(store.compact({ index: 1, term: 1 }), "QUORATE_CLOSED", "compact after close");
    await assertRejects(store.initialise(someIdentity), "QUORATE_CLOSED", "initialise after close");
    await assertRejects(store.writeNotes("a note"), "QUORATE_CLOSED", "writeNotes after close");
    await assertRejects(store.load(), "QUORATE_CLOSED", "load after close");
  });

  law("a store that was never loaded can be closed", async () => {
    const store = await options.open(await options.newLocation());
    await store.close();
    await assertRejects(store.load(), "QUORATE_CLOSED", "load after close");
  });

  reopenLaw("close waits for the writes that were called before it", async (session) => {
    const log = entries({ firstIndex: 1, lastIndex: 20, term: 1 });
    const settled: number[] = [];
    const writes = log.map(async (one) => {
      await session.store.write({ entries: [one] });
      settled.push(one.index);
    });
    const closed = session.store.close().then(() => settled.length);
    await Promise.all(writes);
    assertEqual(await closed, 20, "writes that were settled when close was");
    await assertReopened(session, log);
  });
}
