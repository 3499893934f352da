// Defines the adapter table that an application passes to `runCli`. service/compose.ts uses its
// factories to build a node's storage, transport and codec, and archives.ts does the same for its
// archive.

import type { Archive, Codec, Transport } from "@quorate/contracts";
import type { HostPort } from "@quorate/contracts/adapter-kit";
import type { NodeStores } from "@quorate/raft";

/**
 * The adapters that a configuration can choose from, keyed by the `type` in its `storage`,
 * `transport` and `codec` sections. The default types are `file`, `tcp` and `msgpack`.
 */
export type Adapters = {
  readonly storages: Readonly<Record<string, AdapterFactory<NodeStores, StorageContext>>>;
  readonly transports: Readonly<Record<string, TransportRow>>;
  readonly codecs: Readonly<Record<string, AdapterFactory<Codec>>>;
  /**
   * Additional archives, keyed by URL scheme. For example, `gs` handles every archive location that
   * starts with `gs://`, both for nodes and for `restore`, `archive list` and `archive verify`.
   * Directories, `file://` and `s3://` work without an entry, but an entry takes precedence.
   */
  readonly archives?: Readonly<Record<string, ArchiveFactory>>;
};

/**
 * Creates an archive from its full URL, and should throw if the URL is invalid. The factory must
 * not open files or sockets, because it's also called just to validate a configuration.
 */
export type ArchiveFactory = (context: { readonly url: string }) => Archive | Promise<Archive>;

/**
 * Creates an adapter. `options` holds the remaining keys of the adapter's config section. They
 * haven't been validated, so the factory should throw if any are invalid or unknown.
 *
 * The factory must not open files or sockets, because it's also called just to validate a
 * configuration.
 */
export type AdapterFactory<Adapter, Context = unknown> = (
  context: Context & { readonly options: object },
) => Adapter | Promise<Adapter>;

export type StorageContext = {
  /** The data directory, from the `data` config key. It may not exist yet. */
  readonly directory: string;
  /** Logs the event and its fields as a warning, using `detail` as the message if it's set. */
  readonly onEvent: (event: { readonly type: string; readonly detail?: string }) => void;
};

export type TransportRow = {
  /**
   * Whether nodes communicate through a broker, in which case members don't need a `peer` address.
   * Defaults to false.
   */
  readonly usesBroker?: boolean;
  /**
   * Whether the transport protects its traffic with the configured secrets, which it receives as a
   * list in `options.secret`. Defaults to true for `tcp` and false for other transports.
   */
  readonly usesSecret?: boolean;
  readonly create: AdapterFactory<Transport, TransportContext>;
};

export type TransportContext = {
  readonly codec: Codec;
  /** The address to listen on for peer connections. Broker-based transports ignore it. */
  readonly listen: HostPort;
  /**
   * The addresses of the other named members, keyed by ID. Later changes arrive through `setPeers`.
   */
  readonly peers: Readonly<Record<string, HostPort>>;
};

/** Returns true if the transport registered as `type` should be given the configured secrets. */
export function usesSecret(type: string, { transports }: Adapters): boolean {
  return transports[type]?.usesSecret ?? type === "tcp";
}

/**
 * The adapters to use if the application doesn't supply its own. They match the defaults of
 * `start`.
 */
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
