// The configuration of a node after all checks. It differs from the `Settings` of schema.ts only in
// the keys that the checks parse or combine. All other keys pass through unchanged.

import type { HostPort } from "@quorate/contracts/adapter-kit";
import type { Advertised } from "@quorate/raft";
import type { Access, ClientLimits, HttpLimits } from "@quorate/server";
import type { HttpAddress } from "@quorate/server/internal";
import type { Adapters } from "../adapters.ts";
import type { Settings } from "./schema.ts";

/** A checked configuration, and the risks in it that do not prevent the start. */
export type CheckedConfig = {
  readonly config: Config;
  readonly rows: Rows;
  readonly warnings: readonly string[];
  /** The file of the configuration. `load` reads it again, with the same flags and variables. */
  readonly source?: { readonly file: string; readonly load: () => CheckedConfig };
};

/** The rows of the program's adapters that a configuration selects. */
export type Rows = {
  readonly storage: Adapters["storages"][string];
  readonly transport: Adapters["transports"][string];
  readonly codec: Adapters["codecs"][string];
};

/** Everything that a node needs to start. */
export type Config = Derived &
  Readonly<Omit<Settings, keyof Derived | "secret" | "secretFile" | "advertise">>;

/** The addresses of a member. */
export type Member = {
  /** The address for other nodes. Undefined if the transport needs none, as with NATS. */
  readonly peer: HostPort | undefined;
  readonly http: HttpAddress;
  /** The address for the binary protocol. Undefined if the member does not serve it. */
  readonly client: HostPort | undefined;
};

type Derived = {
  readonly cluster: string;
  readonly data: string;
  /** Empty if `peers` is set. */
  readonly members: Readonly<Record<string, Member>>;
  /** Set instead of `id` and `members`. */
  readonly peers?: Peers | undefined;
  readonly listen: Omit<Member, "http"> & { readonly http: HostPort };
  /** Also has the list of secrets, as `secret`. Never print it. */
  readonly transport: Settings["transport"];
  readonly access?: Access | undefined;
  readonly client: {
    readonly tls: Settings["client"]["tls"];
    readonly limits: Partial<ClientLimits>;
  };
  readonly http: {
    /** In lower case. */
    readonly hosts: readonly string[];
    readonly tls: Settings["http"]["tls"];
    readonly limits: Partial<HttpLimits>;
  };
};

/** How a node with a random id finds the other nodes, and how they reach it. */
type Peers = {
  /** A name to look up in DNS, or the addresses of all nodes. Undefined with a broker. */
  readonly names: string | readonly string[] | undefined;
  /** This node's address for other nodes. Undefined if the node detects the address. */
  readonly address: string | undefined;
  readonly advertise: Advertised;
};
