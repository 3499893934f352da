// Creates the storage, snapshot store and transport that a configuration selects. No other file of the service creates
// adapters.

import { msgpackCodec } from "@quorate/codec-msgpack";
import type { LogStorage, SnapshotStore, Transport } from "@quorate/contracts";
import { markerFileName } from "@quorate/contracts/adapter-kit";
import { type FileLogEvent, fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { type TcpAddress, tcpTransport } from "@quorate/transport-tcp";
import type { Config } from "../config/types.ts";

// For commands that inspect a directory of the file storage.
export { inspectFileLog, inspectFileSnapshots } from "@quorate/storage-file";

export type StorageType = Config["storage"]["type"];

/** The files of each storage in a data directory. A storage refuses a directory with the `identity` of another one. */
export const filesOfStorage: Readonly<
  Record<StorageType, { readonly identity: string; readonly names: RegExp }>
> = {
  file: {
    identity: markerFileName("file"),
    names:
      /^(raft-log\.file|hard-state\.bin|notes\.bin|segment-\d+\.log|snapshot-\d+[\d-]*\.(bin|tmp))/,
  },
  sqlite: { identity: markerFileName("sqlite"), names: /^(raft-log|snapshots)\.sqlite/ },
};

/** Identifies files of the log and the snapshots in a data directory. A store without one of the `identities` is unused. */
export const storeFiles = {
  isOne: (name: string): boolean =>
    Object.values(filesOfStorage).some(({ names }) => names.test(name)),
  identities: Object.values(filesOfStorage).map(({ identity }) => identity) as readonly string[],
  /** Which storage made the files with these names. */
  typeOf: (names: readonly string[]): StorageType =>
    names.includes(filesOfStorage.sqlite.identity) ? "sqlite" : "file",
};

type Stores = AsyncDisposable & { readonly storage: LogStorage; readonly snapshots: SnapshotStore };

/** Makes log and snapshots in a directory; nothing is opened yet. `onEvent` gets the events of the storage that are not errors. */
export function storesIn(
  type: StorageType,
  directory: string,
  onEvent = (_event: FileLogEvent) => {},
): Stores {
  const { storage, snapshots } = {
    file: () => ({
      storage: fileLogStorage({ directory, onEvent }),
      snapshots: fileSnapshotStore({ directory }),
    }),
    sqlite: () => ({
      storage: sqliteLogStorage({ directory }),
      snapshots: sqliteSnapshotStore({ directory }),
    }),
  }[type]();
  const close = async (): Promise<void> =>
    void (await Promise.allSettled([storage.close(), snapshots.close()]));
  return { storage, snapshots, [Symbol.asyncDispose]: close };
}

/** Returns a function, because an ephemeral node needs a new transport after it has lost its data. */
export async function composeTransport({
  transport,
  id,
  listen,
  members,
}: Config): Promise<() => Transport> {
  switch (transport.type) {
    case "tcp":
      return () =>
        tcpTransport({
          listen: addressOf(listen.peer),
          peers: peersOf(members, id),
          codec: msgpackCodec(),
          insecure: transport.insecure,
          ...(transport.tls !== undefined && { tls: transport.tls }),
          ...(transport.secrets !== undefined && { secret: transport.secrets }),
        });
    case "nats": {
      // Loaded only here: the client of NATS would delay the start of every node.
      const { natsTransport } = await import("@quorate/transport-nats");
      const { servers, subjectPrefix } = transport;
      return () => natsTransport({ servers, subjectPrefix, codec: msgpackCodec() });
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

/** Checked configurations have the addresses that their transport needs. */
function addressOf(address: TcpAddress | undefined): TcpAddress {
  if (address === undefined)
    throw new Error("a configuration without peer addresses was accepted for TCP");
  return address;
}
