// Types for a fully validated node configuration. It only differs from `Settings` in schema.ts
// where validation parses or combines keys. Everything else is passed through unchanged.

import type { HostPort } from "@quorate/contracts/adapter-kit";
import type { Advertised } from "@quorate/raft";
import type { Access, ClientLimits, HttpLimits } from "@quorate/server";
import type { HttpAddress } from "@quorate/server/internal";
import type { Adapters } from "../adapters.ts";
import type { SelectedArchive } from "../archives.ts";
import type { Settings } from "./schema.ts";

/** A validated configuration, along with any non-fatal warnings about it. */
export type CheckedConfig = {
  readonly config: Config;
  readonly rows: Rows;
  /** Set if the `archive` URL selects an entry from the application's adapter table. */
  readonly customArchive?: SelectedArchive | undefined;
  readonly warnings: readonly string[];
  /**
   * The config file, if there is one. `load` rereads it using the same flags and environment
   * variables.
   */
  readonly source?: { readonly file: string; readonly load: () => CheckedConfig };
};

/** The entries that a configuration selects from the application's adapter table. */
export type Rows = {
  readonly storage: Adapters["storages"][string];
  readonly transport: Adapters["transports"][string];
  readonly codec: Adapters["codecs"][string];
  readonly newTransport?: Adapters["transports"][string] | undefined;
  readonly newCodec?: Adapters["codecs"][string] | undefined;
};

/** Everything a node needs in order to start. */
export type Config = Derived &
  Readonly<Omit<Settings, keyof Derived | "secret" | "secretFile" | "advertise">>;

/** A cluster member's network addresses. */
export type Member = {
  /**
   * The address for peer traffic. Undefined if the transport doesn't need one (NATS, for example).
   */
  readonly peer: HostPort | undefined;
  readonly http: HttpAddress;
  /**
   * The address for the binary client protocol. Undefined if the member doesn't serve that
   * protocol.
   */
  readonly client: HostPort | undefined;
};

type Derived = {
  readonly cluster: string;
  readonly data: string;
  /** Empty when the node uses `peers` to discover the other members. */
  readonly members: Readonly<Record<string, Member>>;
  /** Peer discovery settings, used as an alternative to a fixed `id` and `members`. */
  readonly peers?: Peers | undefined;
  readonly listen: Omit<Member, "http"> & { readonly http: HostPort };
  /** Includes the cluster secrets under `secret`, so it must never be printed or logged. */
  readonly transport: Settings["transport"];
  /** The transport that the cluster is moving to. It can also include the secrets. */
  readonly newTransport?: Settings["newTransport"];
  readonly access?: Access | undefined;
  readonly client: {
    readonly tls: Settings["client"]["tls"];
    readonly limits: Partial<ClientLimits>;
  };
  readonly http: {
    /** Trusted host names, normalized to lower case. */
    readonly hosts: readonly string[];
    readonly tls: Settings["http"]["tls"];
    readonly limits: Partial<HttpLimits>;
  };
};

/** Describes how a node with a generated ID discovers its peers, and how they can reach it. */
type Peers = {
  /**
   * A DNS name to resolve, or a list of every node's address. Undefined when the transport uses a
   * broker.
   */
  readonly names: string | readonly string[] | undefined;
  /** The address that peers use to reach this node. Undefined if it should be auto-detected. */
  readonly address: string | undefined;
  readonly advertise: Advertised;
};
