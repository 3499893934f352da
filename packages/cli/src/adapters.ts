// The table of adapters that a program passes to `runCli`. service/compose.ts calls its rows.

import type { Codec, Transport } from "@quorate/contracts";
import type { HostPort } from "@quorate/contracts/adapter-kit";
import type { NodeStores } from "@quorate/raft";

/**
 * The adapters that a configuration can select, by the `type` in its sections `storage`,
 * `transport` and `codec`. The default types are `file`, `tcp` and `msgpack`.
 */
export type Adapters = {
  readonly storages: Readonly<Record<string, AdapterFactory<NodeStores, StorageContext>>>;
  readonly transports: Readonly<Record<string, TransportRow>>;
  readonly codecs: Readonly<Record<string, AdapterFactory<Codec>>>;
};

/**
 * Creates an adapter. `options` has the other keys of its section, unchecked: the adapter throws if
 * one is wrong or unknown.
 *
 * It must open no file and no socket, because it is also called only to check a configuration.
 */
export type AdapterFactory<Adapter, Context = unknown> = (
  context: Context & { readonly options: object },
) => Adapter | Promise<Adapter>;

export type StorageContext = {
  /** The key `data` of the configuration. The directory may not exist yet. */
  readonly directory: string;
  /** Writes a warning with the fields of the event to the log of the node. */
  readonly onEvent: (event: { readonly type: string }) => void;
};

export type TransportRow = {
  /** True if the nodes meet at a broker, so that members need no `peer`. Default false. */
  readonly usesBroker?: boolean;
  /**
   * True if the transport protects its traffic with the secrets of the configuration. It receives
   * their list as `options.secret`. Default: true for the row `tcp`, and otherwise false.
   */
  readonly usesSecret?: boolean;
  readonly create: AdapterFactory<Transport, TransportContext>;
};

export type TransportContext = {
  readonly codec: Codec;
  /** The address to listen on for other nodes. A transport with a broker ignores it. */
  readonly listen: HostPort;
  /** The addresses of the other named members, by id. `setPeers` reports later changes. */
  readonly peers: Readonly<Record<string, HostPort>>;
};

/** True if the row with the key `type` receives the secrets of the configuration. */
export function usesSecret(type: string, { transports }: Adapters): boolean {
  return transports[type]?.usesSecret ?? type === "tcp";
}

/** The defaults of `start`, for a program that passes no table. */
export const defaultAdapters: Adapters = {
  storages: {
    async file({ directory, options, onEvent }) {
      const { files } = await import("@quorate/storage-file");
      return files(directory, { ...options, onEvent });
    },
  },
  transports: {
    tcp: {
      async create({ options, codec, listen, peers }) {
        const { tcpTransport } = await import("@quorate/transport-tcp");
        return tcpTransport({ ...options, codec, listen, peers });
      },
    },
  },
  codecs: {
    async msgpack({ options }) {
      const { msgpackCodec } = await import("@quorate/codec-msgpack");
      return msgpackCodec(options);
    },
  },
};
