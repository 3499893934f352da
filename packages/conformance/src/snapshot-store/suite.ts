// The conformance suite for `SnapshotStore` adapters.

import type { SnapshotStore, SnapshotWriter } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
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
import { asBuffer } from "../node-buffer.ts";
import { assertNoLeak, cannotCountFiles } from "../open-files.ts";
import { trackStores } from "../open-stores.ts";
import { assertNoLostFile, declareCloseLaws, inTime, withStore } from "../stores.ts";
import { declareFaultLaws } from "./faults.ts";
import {
  assertDescribes,
  assertKept,
  assertLatest,
  openedLatest,
  snapshotAt,
  type SnapshotSession,
  type SnapshotStoreConformance,
  type SnapshotSuite,
  type SnapshotToWrite,
  writeSnapshot,
} from "./session.ts";

/**
 * Registers the tests that every `SnapshotStore` must pass. Durable stores are also run in a child
 * process so that the suite can kill them and inject disk failures. Optional settings enable
 * further fault tests.
 *
 * @example
 * snapshotStoreConformance({ describe, test, after }, {
 *   name: "my snapshots",
 *   newLocation: () => mkdtemp(join(tmpdir(), "my-snapshots-")),
 *   open: openSnapshots,
 *   module: new URL("open.js", import.meta.url), // exports `openSnapshots`
 * });
 */
export function snapshotStoreConformance<Location>(
  framework: TestFramework,
  setup: SnapshotStoreConformance<Location>,
): void {
  const { options, cleanUp } = trackStores(setup);
  const inSession = async (check: Check<SnapshotSession>, title: string) =>
    withStore(options, await options.newLocation(), inTime(check, title));
  declareSuite(
    framework,
    { port: "snapshot store", options, inSession, cleanUp },
    (suite: SnapshotSuite) => {
      suite.group("contents", () => declareContentLaws(suite));
      suite.group("commit", () => declareCommitLaws(suite));
      suite.group("readers", () => declareReaderLaws(suite));
      suite.group("faults", () => declareFaultLaws(suite));
      suite.group("lifecycle", () => declareLifetimeLaws(suite));
      if (options.isDurable !== false) listManualChecks(suite, "store");
    },
  );
}

const first = snapshotAt(10, 30_000);
const second = snapshotAt(20, 170_000);

function declareContentLaws({ law }: SnapshotSuite): void {
  law("a new store has no snapshot", async ({ store, loaded }) => {
    assertEqual(loaded, undefined, "the result of `load`");
    assertEqual(await store.openLatest(), undefined, "the latest snapshot");
  });

  for (const chunkBytes of [1000, 65_536, 200_000]) {
    law(`persists a snapshot written in ${chunkBytes}-byte chunks`, async (session) => {
      assertDescribes(
        await writeSnapshot(session.store, second, chunkBytes),
        second,
        "the result of `commit`",
      );
      await assertKept(session, second);
    });
  }

  law("accepts Buffers as chunks", async (session) => {
    await writeSnapshot(session.store, { ...first, content: asBuffer(first.content) });
    await assertKept(session, first);
  });

  law("accepts chunks of varying sizes", async (session) => {
    const writer = await session.store.create(second.position);
    for (const length of [700, 70_000, 1, 5000, 94_299]) {
      await writer.write(second.content.subarray(writer.sizeBytes, writer.sizeBytes + length));
    }
    await writer.commit();
    await assertKept(session, second);
  });

  for (const sizeBytes of [0, 1, 65_535, 65_536, 65_537, 131_072]) {
    law(`persists a ${sizeBytes}-byte snapshot`, async (session) => {
      await writeSnapshot(session.store, snapshotAt(1, sizeBytes));
      await assertKept(session, snapshotAt(1, sizeBytes));
    });
  }

  law(
    "persists the cluster ID, even if it differs from the previous snapshot's",
    async (session) => {
      await writeSnapshot(session.store, first);
      const snapshot = { ...second, position: { ...second.position, clusterId: "é".repeat(256) } };
      await writeSnapshot(session.store, snapshot);
      await assertKept(session, snapshot);
    },
  );

  law("supports large indexes and terms, and any configuration", async (session) => {
    const position = {
      clusterId: "0123456789abcdef",
      index: 2 ** 50,
      term: 2 ** 49 + 1,
      configuration: { voters: [], learners: ["only"] },
    };
    const snapshot = { ...snapshotAt(4, 10), position };
    await writeSnapshot(session.store, snapshot);
    await assertKept(session, snapshot);
  });

  law(
    "appends at the writer's sizeBytes, even when chunks are views into a larger buffer",
    async ({ store }) => {
      const writer = await store.create(first.position);
      assertEqual(writer.sizeBytes, 0, "`sizeBytes` before the first chunk");
      await writer.write(first.content.subarray(0, 12_345));
      assertEqual(writer.sizeBytes, 12_345, "`sizeBytes` after the first chunk");
      await writer.write(new Uint8Array(0));
      await writer.write(first.content.subarray(writer.sizeBytes));
      assertEqual(writer.sizeBytes, 30_000, "`sizeBytes` after the last chunk");
      await writer.commit();
      await assertLatest(store, first);
    },
  );
}

function declareCommitLaws({ law }: SnapshotSuite): void {
  law("a snapshot doesn't become the latest until it's committed", async (session) => {
    await writeSnapshot(session.store, first);
    await uncommitted(session.store, second);
    await assertKept(session, first);
  });

  law("replaces the previous snapshot", async (session) => {
    await writeSnapshot(session.store, first);
    await writeSnapshot(session.store, second);
    await assertKept(session, second);
  });

  law("succeeds when the expected size and checksum match", async ({ store }) => {
    const writer = await uncommitted(store, first);
    await writer.commit({ sizeBytes: 30_000, checksum: crc32(first.content) });
    await assertLatest(store, first);
  });

  const mismatches = {
    "a checksum mismatch": { sizeBytes: 170_000, checksum: crc32(second.content) ^ 1 },
    "an expected size that's too small": { sizeBytes: 169_999, checksum: crc32(second.content) },
    "an expected size that's too large": { sizeBytes: 170_001, checksum: crc32(second.content) },
  };
  for (const [what, expected] of Object.entries(mismatches)) {
    law(`rejects ${what} and keeps the previous snapshot`, async (session) => {
      await writeSnapshot(session.store, first);
      const writer = await uncommitted(session.store, second);
      await assertRejects(
        writer.commit(expected),
        "QUORATE_SNAPSHOT_CORRUPT",
        `\`commit\` with ${what}`,
      );
      await assertRejects(writer.commit(), "QUORATE_CLOSED", "a second call to `commit`");
      await assertKept(session, first);
      await writeSnapshot(session.store, second);
      await assertLatest(session.store, second);
    });
  }

  law("closes the writer", async ({ store }) => {
    const writer = await uncommitted(store, first);
    await writer.commit();
    await assertEnded(writer, "commit");
    await assertLatest(store, first);
  });

  law("an aborted snapshot is discarded and can be written again", async ({ store }) => {
    const writer = await uncommitted(store, { ...first, content: second.content });
    await Promise.all([writer.abort(), writer.abort()]);
    await writer.abort();
    await assertEnded(writer, "abort");
    assertEqual(await store.openLatest(), undefined, "the latest snapshot");
    await writeSnapshot(store, first);
    await assertLatest(store, first);
  });

  law("rejects a snapshot that isn't newer than the latest one", async (session) => {
    await writeSnapshot(session.store, first);
    await session.reopen();
    for (const index of [9, 10, 0]) {
      const { position } = snapshotAt(index, 0);
      await assertRejects(
        session.store.create(position),
        "QUORATE_SNAPSHOT_STALE",
        `creating a snapshot at index ${index}`,
      );
    }
    await assertLatest(session.store, first);
  });

  law("keeps the newer of two snapshots that are written concurrently", async (session) => {
    const lower = await session.store.create(first.position);
    const higher = await session.store.create(second.position);
    await Promise.all([lower.write(first.content), higher.write(second.content)]);
    await higher.commit();
    await assertRejects(lower.commit(), "QUORATE_SNAPSHOT_STALE", "committing the older snapshot");
    await assertKept(session, second);
  });

  law(
    "concurrent writers for the same index don't interfere with each other",
    async ({ store }) => {
      const one = await store.create(first.position);
      const other = await store.create(first.position);
      await Promise.all([one.write(first.content), other.write(second.content)]);
      await one.commit();
      await assertRejects(
        other.commit(),
        "QUORATE_SNAPSHOT_STALE",
        "committing the second snapshot",
      );
      await assertLatest(store, first);
    },
  );
}

function declareReaderLaws({ law }: SnapshotSuite): void {
  law(
    "can read any range, and return a short or empty result at the end of the snapshot",
    async ({ store }) => {
      await writeSnapshot(store, second);
      const reader = await openedLatest(store);
      for (const offset of [
        0, 1, 65_535, 65_536, 100_000, 131_071, 169_999, 170_000, 170_001, 999_999,
      ]) {
        for (const length of [0, 1, 2, 65_536, 65_537, 200_000]) {
          const part = await reader.read(offset, length);
          assertEqual(
            part,
            second.content.slice(offset, offset + length),
            `${length} bytes at offset ${offset}`,
          );
        }
      }
      await reader.close();
    },
  );

  law("support concurrent reads", async ({ store }) => {
    await writeSnapshot(store, second);
    const readers = [await openedLatest(store), await openedLatest(store)];
    const offsets = range(0, 19).map((part) => part * 8000);
    const parts = await Promise.all(
      offsets.flatMap((offset) => readers.map((reader) => reader.read(offset, 8000))),
    );
    const expected = offsets.flatMap((offset) =>
      readers.map(() => second.content.slice(offset, offset + 8000)),
    );
    assertEqual(parts, expected, "the results of concurrent reads");
    await Promise.all(readers.map((reader) => reader.close()));
  });

  law("can keep reading a snapshot after it has been replaced", async ({ store }) => {
    await writeSnapshot(store, first);
    const reader = await openedLatest(store);
    assertEqual(
      await reader.read(0, 100),
      first.content.slice(0, 100),
      "the bytes read before the snapshot was replaced",
    );
    await writeSnapshot(store, second);
    assertEqual(
      await reader.read(100, 50_000),
      first.content.slice(100),
      "the bytes read after the snapshot was replaced",
    );
    assertDescribes(reader.snapshot, first, "the reader's `snapshot`");
    await reader.close();
    await assertLatest(store, second);
  });

  law("can read a snapshot that was replaced before their first read", async ({ store }) => {
    await writeSnapshot(store, first);
    const reader = await openedLatest(store);
    await writeSnapshot(store, second);
    assertEqual(await reader.read(0, 200_000), first.content, "the replaced snapshot's contents");
    await reader.close();
  });

  law("see either the old or the new snapshot when opened during a commit", async ({ store }) => {
    await writeSnapshot(store, first);
    const committed = inFlight((await uncommitted(store, second)).commit());
    const reader = await openedLatest(store);
    const opened = reader.snapshot.index === first.position.index ? first : second;
    assertDescribes(reader.snapshot, opened, "the reader's `snapshot`");
    assertEqual(await reader.read(0, 200_000), opened.content, "the snapshot's contents");
    await committed;
    await reader.close();
  });

  law("can be closed twice, and reject reads once closed", async ({ store }) => {
    await writeSnapshot(store, first);
    const reader = await openedLatest(store);
    await Promise.all([reader.close(), reader.close()]);
    await reader.close();
    await assertRejects(reader.read(0, 1), "QUORATE_CLOSED", "`read` after `close`");
  });
}

function declareLifetimeLaws(suite: SnapshotSuite): void {
  declareCloseLaws(suite);

  suite.law("findLostFile() ignores files that the store itself replaced", async ({ store }) => {
    for (const index of range(1, 3)) {
      await writeSnapshot(store, snapshotAt(index, 100));
      assertNoLostFile(store);
    }
  });

  suite.law("doesn't modify the chunks that it's given", async ({ store }) => {
    const snapshot = snapshotAt(1, 30_000);
    await writeSnapshot(store, snapshot);
    assertEqual(snapshot.content, snapshotAt(1, 30_000).content, "the chunks passed to `write`");
  });

  suite.lawUnless(cannotCountFiles)(
    "writers and readers don't leak file descriptors",
    ({ store }) => {
      let index = 0;
      return assertNoLeak("aborting, committing and reading a snapshot", async () => {
        index += 1;
        const snapshot = snapshotAt(index, 100);
        await (await uncommitted(store, snapshot)).abort();
        await writeSnapshot(store, snapshot);
        await assertLatest(store, snapshot);
      });
    },
  );

  suite.law("stores at different locations are independent", async (session) => {
    const writer = await uncommitted(session.store, second);
    await withStore(suite.options, await suite.options.newLocation(), async (other) => {
      await writeSnapshot(other.store, first);
      await writer.commit();
      await assertKept(other, first);
    });
    await assertKept(session, second);
  });

  suite.law(
    "rejects all calls after close(), including calls to writers and readers",
    async ({ store }) => {
      await writeSnapshot(store, first);
      const writer = await uncommitted(store, second);
      const reader = await openedLatest(store);
      await store.close();
      await assertRejects(store.load(), "QUORATE_CLOSED", "`load` after `close`");
      await assertRejects(
        store.create(second.position),
        "QUORATE_CLOSED",
        "`create` after `close`",
      );
      await assertRejects(store.openLatest(), "QUORATE_CLOSED", "`openLatest` after `close`");
      await assertRejects(reader.read(0, 1), "QUORATE_CLOSED", "`read` after `close`");
      await assertEnded(writer, "close");
      await reader.close();
    },
  );

  suite.law("persists a series of snapshots across restarts", async (session) => {
    for (const index of range(1, 8)) {
      const snapshot = snapshotAt(index, index * 20_000);
      await uncommitted(session.store, snapshotAt(index + 1, index * 20_000));
      await writeSnapshot(session.store, snapshot);
      await assertKept(session, snapshot);
    }
  });
}

/** Writes a snapshot as a single chunk and returns the writer without committing it. */
async function uncommitted(
  store: SnapshotStore,
  { position, content }: SnapshotToWrite,
): Promise<SnapshotWriter> {
  const writer = await store.create(position);
  await writer.write(content);
  return writer;
}

/** Asserts that the writer rejects every call except `abort`. */
async function assertEnded(writer: SnapshotWriter, after: string): Promise<void> {
  await assertRejects(
    writer.write(first.content),
    "QUORATE_CLOSED",
    `\`write\` after \`${after}\``,
  );
  await assertRejects(writer.commit(), "QUORATE_CLOSED", `\`commit\` after \`${after}\``);
  await writer.abort();
}
