// Connects the SQL engine to the node's snapshots. Each snapshot starts with the database pages,
// which are only read and written by the store in src/store. The remaining bytes belong to the call
// layer and the tables.

import type {
  DurableStateMachine,
  SnapshotParts,
  SnapshotReader,
  SnapshotStore,
  StateMachine,
} from "@quorate/contracts";
import { snapshotChunks } from "@quorate/contracts/internal";
import { storageLost, withSnapshots } from "@quorate/raft/internal";
import { decodeHeader, endOfRecords, HEADER_BYTES } from "../pages/page-stream.ts";
import type { Checkpoint } from "../replication/checkpoints.ts";
import { concatenated } from "../replication/chunks.ts";
import type { SqlEngine } from "./sql-engine.ts";

/**
 * Like `withSnapshots`, but for a state machine that contains `engine`. Taking a snapshot also
 * checkpoints the database.
 */
export function withDatabase<Query, QueryResult, Result>(
  machine: StateMachine<Query, QueryResult, Result>,
  engine: SqlEngine,
  { store, clock }: SnapshotParts,
): DurableStateMachine<Query, QueryResult, Result> {
  if (store === undefined) throw new Error("a database requires a snapshot store");
  let checkpoint: Checkpoint | undefined;
  const withPages: typeof machine = {
    apply: (commands) => machine.apply(commands),
    query: (query) => machine.query(query),
    snapshot() {
      if (engine.isUnused) return machine.snapshot();
      checkpoint = engine.beginCheckpoint();
      return concatenated([checkpoint.chunks, snapshotChunks(machine.snapshot())]);
    },
    restore: (chunks, last) => machine.restore(chunks, last),
  };
  const durable = withSnapshots(withPages, { store: skippingPages(store, engine), clock });
  return {
    zeroCopy: true,
    snapshots: store,
    apply: (commands) => durable.apply(commands),
    query: (query) => durable.query(query),
    install: (snapshot) => durable.install(snapshot),
    async persist(position) {
      let isStored = false;
      try {
        const stored = await durable.persist(position);
        isStored = true;
        return stored;
      } catch (error) {
        // Report a lost file as lost storage. Any other error would stop the node and close the
        // last open descriptor for that file.
        const lost = engine.findLostFile();
        throw lost === undefined ? error : storageLost(lost);
      } finally {
        checkpoint?.end(isStored);
        checkpoint = undefined;
      }
    },
  };
}

/**
 * Wraps the store so that its readers skip the database pages. Otherwise `install` would read the
 * entire database.
 */
function skippingPages(store: SnapshotStore, engine: SqlEngine): SnapshotStore {
  return {
    load: () => store.load(),
    create: (position) => store.create(position),
    close: () => store.close(),
    async openLatest() {
      const reader = await store.openLatest();
      if (reader === undefined) return undefined;
      try {
        const header = decodeHeader(await reader.read(0, HEADER_BYTES));
        engine.generation = header?.generation ?? 0;
        return header === undefined ? reader : after(endOfRecords(header), reader);
      } catch (error) {
        await reader.close();
        throw error;
      }
    },
  };
}

function after(skippedBytes: number, reader: SnapshotReader): SnapshotReader {
  return {
    snapshot: { ...reader.snapshot, sizeBytes: reader.snapshot.sizeBytes - skippedBytes },
    read: (offsetBytes, lengthBytes) => reader.read(skippedBytes + offsetBytes, lengthBytes),
    close: () => reader.close(),
  };
}
