// Tests how the snapshot sender handles interrupted transfers. For example, a transfer can end in
// the middle of reading a chunk because the peer has caught up or the leader has changed.
import {
  QuorateError,
  type SnapshotReader,
  type SnapshotStore,
  systemClock,
} from "@quorate/contracts";
import { expect, test } from "vitest";
import type { Loop } from "../../src/loop/loop.ts";
import { SnapshotSender } from "../../src/snapshots/sender.ts";
import { SnapshotLink } from "../support/snapshot-link.ts";

const closed = new QuorateError({ code: "QUORATE_CLOSED", message: "closed", hint: "none" });

/**
 * Returns a store whose reads hang until the reader is closed and then reject, which the
 * `SnapshotReader` interface allows.
 */
function endlessStore(): { readonly store: SnapshotStore; readonly reading: Promise<void> } {
  const begun = Promise.withResolvers<void>();
  const ended = Promise.withResolvers<Uint8Array>();
  const configuration = { voters: ["n1"], learners: [] };
  const reader: SnapshotReader = {
    snapshot: { clusterId: "c1", index: 1, term: 1, configuration, sizeBytes: 1, checksum: 1 },
    read: () => {
      begun.resolve();
      return ended.promise;
    },
    close: async () => ended.reject(closed),
  };
  const store: SnapshotStore = {
    load: () => Promise.resolve(reader.snapshot),
    create: () => Promise.reject(closed),
    openLatest: () => Promise.resolve(reader),
    close: () => Promise.resolve(),
  };
  return { store, reading: begun.promise };
}

test("a read that fails because its transfer ended isn't treated as a disk failure", async () => {
  const { store, reading } = endlessStore();
  const errors: unknown[] = [];
  const onStorageFailed = (error: unknown): void => void errors.push(error);
  // The sender never gets a chunk, so it only needs these parts of the loop.
  const raft = { options: { id: "n1", timing: { heartbeatMs: 50 } }, status: () => ({ term: 1 }) };
  const transport = { maxMessageBytes: 20 };
  const sizes = { transport, capacity: { dataBytes: Infinity } };
  const parts: unknown = { raft, clock: systemClock, ...sizes, send: () => {}, onStorageFailed };
  const loop = parts as Loop;
  const sender = new SnapshotSender(loop, store);
  sender.begin("n2");
  await reading;
  sender.close();
  // The rejection takes a few microtasks to reach the sender.
  for (let turn = 0; turn < 10; turn++) await Promise.resolve();
  expect(errors).toEqual([]);
});

test("a transfer restarts with a new reader if its snapshot is overwritten", async () => {
  const stale = new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message: "overwritten" });
  const events: string[] = [];
  const overwritten = (reader: SnapshotReader): SnapshotReader => ({
    snapshot: reader.snapshot,
    read: (offset, length) => (offset > 0 ? Promise.reject(stale) : reader.read(offset, length)),
    close: async () => void events.push("close"),
  });
  const link = await SnapshotLink.started({
    reader: (reader) => (events.push("open") === 1 ? overwritten(reader) : reader),
  });
  await link.run(5000);
  expect(link.errors).toEqual([]);
  expect(events).toEqual(["open", "close", "open"]);
  expect(link.isComplete).toBe(true);
});

test("a transfer to a dead peer releases its snapshot and restarts when it returns", async () => {
  let openReaders = 0;
  const counted = (reader: SnapshotReader): SnapshotReader => {
    openReaders += 1;
    return {
      snapshot: reader.snapshot,
      read: (offset, length) => reader.read(offset, length),
      close: async () => void (openReaders -= 1),
    };
  };
  let copies: number[] = [];
  const link = await SnapshotLink.started({ chunks: 3, reader: counted, copies: () => copies });

  link.peer.lastContactMs = 60_000;
  await link.run(1000);
  expect(openReaders).toBe(0);

  link.peer.lastContactMs = 0;
  copies = [0];
  await link.run(1000);
  expect(link.isComplete).toBe(true);
});
