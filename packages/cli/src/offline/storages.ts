// Creates the log storage, the snapshot store and the transport that a configuration selects. This
// is the only file of the package that imports adapters.

import { msgpackCodec } from "@quorate/codec-msgpack";
import type { LogStorage, SnapshotStore, Transport } from "@quorate/contracts";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { type FileLogEvent, fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { type TcpAddress, tcpTransport } from "@quorate/transport-tcp";
import { storageTypes } from "../config/schema.ts";
import type { Config } from "../config/types.ts";

// For commands that inspect a data directory.
export {
  checkNoWalIsMissing,
  type Corruption,
  DatabaseFolder,
  inspectFileLog,
  inspectFileSnapshots,
  type LogReport,
  type ReportedEntry,
  type SegmentReport,
  type SnapshotReport,
  type SnapshotsReport,
} from "@quorate/storage-file/internal";

export type StorageType = Config["storage"]["type"];

/**
 * The names of the files of each storage. A storage rejects a data directory that contains the
 * `identity` file of another storage.
 */
export const filesOfStorage: Readonly<
  Record<StorageType, { readonly identity: string; readonly names: RegExp }>
> = {
  file: {
    identity: markerFileName("file"),
    names:
      /^(raft-log\.file|hard-state\.bin|metadata\.bin|segment-\d+\.log|snapshot-\d+[\d-]*\.(bin|tmp))/,
  },
  sqlite: { identity: markerFileName("sqlite"), names: /^(raft-log|snapshots)\.sqlite/ },
};

/**
 * Recognizes the files of the log and of the snapshots in a data directory. A directory without one
 * of the `identities` has never been used.
 */
export const storeFiles = {
  isOne: (name: string): boolean =>
    Object.values(filesOfStorage).some(({ names }) => names.test(name)),
  identities: Object.values(filesOfStorage).map(({ identity }) => identity) as readonly string[],
  /** Returns the storage that has created the files with these names. */
  typeOf: (names: readonly string[]): StorageType =>
    storageTypes.findLast((type) => names.includes(filesOfStorage[type].identity)) ?? "file",
};

type Stores = AsyncDisposable & { readonly storage: LogStorage; readonly snapshots: SnapshotStore };

/**
 * Creates the stores for a directory without opening them. `onEvent` receives the events of the
 * storage that are not errors.
 */
export function storesIn(
  type: StorageType,
  directory: string,
  onEvent = (_event: FileLogEvent) => {},
): Stores {
  switch (type) {
    case "file":
      return storesOf(fileLogStorage({ directory, onEvent }), fileSnapshotStore({ directory }));
    case "sqlite":
      return storesOf(sqliteLogStorage({ directory }), sqliteSnapshotStore({ directory }));
  }
}

function storesOf(storage: LogStorage, snapshots: SnapshotStore): Stores {
  const close = async (): Promise<void> => {
    await Promise.allSettled([storage.close(), snapshots.close()]);
  };
  return { storage, snapshots, [Symbol.asyncDispose]: close };
}

export async function composeTransport({
  transport,
  id,
  listen,
  members,
}: Config): Promise<Transport> {
  switch (transport.type) {
    case "tcp":
      return tcpTransport({
        listen: addressOf(listen.peer),
        peers: peersOf(members, id),
        codec: msgpackCodec(),
        insecure: transport.insecure,
        ...(transport.tls !== undefined && { tls: transport.tls }),
        ...(transport.secrets !== undefined && { secret: transport.secrets }),
      });
    case "nats": {
      // Loaded only here, because the NATS client would delay the start of every node.
      const { nats } = await import("@quorate/transport-nats");
      const { servers, subjectPrefix } = transport;
      return nats({ servers, subjectPrefix, codec: msgpackCodec() });
    }
  }
}

function peersOf(
  members: Config["members"],
  id: Config["id"],
): Readonly<Record<string, TcpAddress>> {
  const others = Object.entries(members).filter(([member]) => member !== id);
  return Object.fromEntries(others.map(([member, { peer }]) => [member, addressOf(peer)]));
}

/** A checked configuration has all addresses that its transport needs. */
function addressOf(address: TcpAddress | undefined): TcpAddress {
  if (address === undefined) {
    throw new Error("a configuration without peer addresses was accepted for TCP");
  }
  return address;
}
