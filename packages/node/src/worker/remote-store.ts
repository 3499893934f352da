// Gives the application thread access to the snapshot store, which lives in the worker. Each reader
// or writer has only one chunk in flight, so a snapshot is never held in memory in full.

import {
  QuorateError,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
  type StoredSnapshot,
} from "@quorate/contracts";
import type { Channel } from "@quorate/contracts/adapter-kit";
import { withOwnBuffer } from "./port-values.ts";

type Expected = Parameters<SnapshotWriter["commit"]>[0];
type Range = { readonly offsetBytes: number; readonly lengthBytes: number };

/** The snapshot store's RPC methods. Each `id` identifies an open reader or writer. */
export type StoreMethods = {
  readonly createSnapshot: (position: SnapshotPosition) => Promise<number>;
  readonly writeSnapshot: (part: { id: number; chunk: Uint8Array }) => Promise<void>;
  readonly commitSnapshot: (end: { id: number; expected: Expected }) => Promise<StoredSnapshot>;
  readonly abortSnapshot: (id: number) => Promise<void>;
  readonly openSnapshot: () => Promise<{ id: number; snapshot: StoredSnapshot } | undefined>;
  readonly readSnapshot: (range: Range & { id: number }) => Promise<Uint8Array>;
  readonly closeSnapshot: (id: number) => Promise<void>;
};

type StoreChannel = Pick<Channel<StoreMethods>, "call">;

/**
 * Returns the application thread's proxy for the store. It can't load or close the store, because
 * the worker does that itself.
 */
export function remoteStore(channel: StoreChannel): SnapshotStore {
  return {
    load: () => Promise.reject(ownedByWorker()),
    close: () => Promise.reject(ownedByWorker()),
    create: async (position) =>
      remoteWriter(channel, await channel.call("createSnapshot", position)),
    async openLatest() {
      const opened = await channel.call("openSnapshot", undefined);
      if (opened === undefined) return undefined;
      const { id, snapshot } = opened;
      return {
        snapshot,
        read: (offsetBytes, lengthBytes) =>
          channel.call("readSnapshot", { id, offsetBytes, lengthBytes }),
        close: () => channel.call("closeSnapshot", id),
      };
    },
  };
}

/** Implements the snapshot store's RPC methods in the worker. */
export function storeMethods(storeOf: () => SnapshotStore | undefined): StoreMethods {
  const writers = new Map<number, SnapshotWriter>();
  const readers = new Map<number, SnapshotReader>();
  let lastId = 0;
  const add = <Handle>(handles: Map<number, Handle>, handle: Handle): number => {
    lastId += 1;
    handles.set(lastId, handle);
    return lastId;
  };
  return {
    createSnapshot: async (position) => add(writers, await ifOpen(storeOf()).create(position)),
    writeSnapshot: ({ id, chunk }) => ifOpen(writers.get(id)).write(chunk),
    async commitSnapshot({ id, expected }) {
      // If the commit fails, keep the writer so that it can still be aborted.
      const stored = await ifOpen(writers.get(id)).commit(expected);
      writers.delete(id);
      return stored;
    },
    async abortSnapshot(id) {
      const writer = writers.get(id);
      writers.delete(id);
      await writer?.abort();
    },
    async openSnapshot() {
      const reader = await storeOf()?.openLatest();
      return reader && { id: add(readers, reader), snapshot: reader.snapshot };
    },
    readSnapshot: async ({ id, offsetBytes, lengthBytes }) =>
      withOwnBuffer(await ifOpen(readers.get(id)).read(offsetBytes, lengthBytes)),
    async closeSnapshot(id) {
      const reader = readers.get(id);
      readers.delete(id);
      await reader?.close();
    },
  };
}

function remoteWriter(channel: StoreChannel, id: number): SnapshotWriter {
  const writer = {
    sizeBytes: 0,
    async write(chunk: Uint8Array) {
      await channel.call("writeSnapshot", { id, chunk: withOwnBuffer(chunk) });
      writer.sizeBytes += chunk.byteLength;
    },
    commit: (expected: Expected) => channel.call("commitSnapshot", { id, expected }),
    abort: () => channel.call("abortSnapshot", id),
  };
  return writer;
}

function ifOpen<Handle>(handle: Handle | undefined): Handle {
  if (handle !== undefined) return handle;
  throw new QuorateError({ code: "QUORATE_CLOSED", message: "the snapshot is not open" });
}

function ownedByWorker(): QuorateError {
  const message = "only the worker thread can load or close its snapshot store";
  return new QuorateError({ code: "QUORATE_INVARIANT_VIOLATED", message });
}
