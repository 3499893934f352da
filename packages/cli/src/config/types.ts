// A node's configuration after all checks: its defaults are filled in and every address is split. options.ts declares the rest.

import type { Advertised } from "@quorate/node";
import type { HostPort, HttpAddress } from "@quorate/server/internal";
import type { Given } from "./options.ts";

/** How a member is reached. */
export type Member = {
  /** Other members connect here; undefined only if the transport needs no address of its own. */
  readonly peer: HostPort | undefined;
  /** Clients send HTTP requests here. */
  readonly http: HttpAddress;
  /** Address for the binary protocol; undefined if the member does not serve it. */
  readonly client: HostPort | undefined;
};

type Group<Key extends keyof Given> = NonNullable<Given[Key]>;

/** The way between the nodes. */
type TransportConfig =
  | {
      readonly type: "tcp";
      /** Plain TCP through any network. */
      readonly insecure: boolean;
      /** Paths of PEM files; undefined: plain TCP. */
      readonly tls: Group<"transport">["tls"];
      /** The node presents the first secret, and accepts all. Never print them. */
      readonly secrets?: readonly string[] | undefined;
    }
  | { readonly type: "nats"; readonly servers: readonly string[]; readonly subjectPrefix: string };

/** The place of a node with a random id. */
type Peers = {
  readonly names: string | readonly string[];
  /** Its address for other nodes; undefined if the node detects it. */
  readonly address: string | undefined;
  readonly advertise: Advertised;
};

/** Everything that `quorate start` needs to know. */
export type Config = Pick<Given, "cluster" | "id" | "data" | "voters" | "ephemeral"> & {
  /** Present instead of `id` and `members`. */
  readonly peers?: Peers | undefined;
  readonly formUntil?: string | undefined;
  /** Empty with `peers`. */
  readonly members: Readonly<Record<string, Member>>;
  readonly listen: Omit<Member, "http"> & { readonly http: HostPort };
  readonly transport: TransportConfig;
  /** How the binary protocol is served, where there is an address to listen on. Limits that are not given have their defaults. */
  readonly client: {
    readonly tls: Group<"client">["tls"];
    readonly limits: Omit<Group<"client">, "tls">;
  };
  /** How HTTP requests are served. Limits that are not given have their defaults. */
  readonly http: {
    readonly hosts: readonly string[];
    readonly tls: Group<"http">["tls"];
    readonly limits: Omit<Group<"http">, "hosts" | "tls">;
  };
  readonly access?: Given["access"] | undefined;
  readonly storage: Required<Group<"storage">>;
  readonly log: Required<Group<"log">>;
  readonly raft: Required<Group<"raft">>;
  readonly snapshots: Group<"snapshots">;
  readonly limits: Group<"limits">;
};

/** A checked configuration and what its owner should know nevertheless. */
export type CheckedConfig = {
  readonly config: Config;
  readonly warnings: readonly string[];
  /** The file of the configuration, and a function that loads it again with the same flags and variables. */
  readonly source?: { readonly file: string; readonly load: () => CheckedConfig };
};
