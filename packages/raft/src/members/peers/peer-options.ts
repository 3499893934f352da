// Defines and validates the options that identify a node and locate its peers. See placement.ts for
// how they're combined.

import { parseHostPort, schema } from "@quorate/contracts/adapter-kit";
import { isWildcard, type OptionTable } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import {
  addressSchema,
  type Advertised,
  advertisedAt,
  exactAddressSchema,
  labelFields,
  type MemberAddress,
} from "./addresses.ts";

/** Options for a node with a random ID. They can't be combined with named members. */
export type PeersOptions = {
  /**
   * Where to find the cluster's nodes, including this one. This can be:
   *
   * - a DNS name and port that resolves to one address per node, such as `"app.internal:7100"`
   * - the name of an SRV record, such as `"_quorate._tcp.app.internal"`
   * - a list with one `host:port` per node
   *
   * The transport must support `discovery`. With DNS, empty nodes only bootstrap a cluster if
   * `bootstrapUntil` is set. If you set neither `peers` nor named members, the node runs as a
   * single-node cluster. Broker-based transports find the nodes themselves and ignore this option.
   */
  readonly peers?: string | readonly string[] | undefined;
  /**
   * The `host:port` that other nodes use to reach this one. Defaults to the address in `peers` at
   * which this node responds or, failing that, the address it connects from.
   */
  readonly address?: string | undefined;
  /**
   * The addresses that clients use to reach this node, in the same format as a `members` entry.
   * `{host}` is replaced with the host from the node's own address, or 127.0.0.1 if `peers` isn't
   * set. For example: `{ http: "http://{host}:8100", client: "{host}:8200" }`.
   *
   * `version` is your application's release, which every node reports in `healthOf`. It's the only
   * field that you can combine with named members.
   */
  readonly advertise?: Advertised | undefined;
};

/** Options for a node with a fixed name. Set both or neither. */
export type MembersOptions = {
  /**
   * This node's name in `members`. Defaults to a random ID, which is stored with the node's data.
   */
  readonly id?: NodeId | undefined;
  /**
   * The addresses of every node, including this one. A plain string is the address that other nodes
   * connect to. Use `{}` if the transport doesn't need addresses.
   *
   * The listed nodes bootstrap a cluster if they're all empty and all list the same names. After
   * that, membership is determined by the log, so you can change the list on any restart. A node
   * that's waiting to be added with `changeMembership` should list itself and the running cluster's
   * members.
   */
  readonly members?: Readonly<Record<NodeId, string | MemberAddress>> | undefined;
};

const MAX_PEERS = 64;

const { is, listOf, optional } = schema;

const isAddress = (value: unknown) =>
  typeof value === "string" && parseHostPort(value) !== undefined;
const isSrvName = (value: unknown) => typeof value === "string" && /^_[\w-]+\.[\w.-]+$/.test(value);
/** A node can listen on a wildcard address, but other nodes can't connect to one. */
const isReachable = (value: unknown) =>
  isAddress(value) && !isWildcard(parseHostPort(String(value))?.host ?? "");
const peerName = is(
  'host:port or the name of an SRV record, such as "app.internal:7100" or "_app._tcp.internal"',
  (value) => isReachable(value) || isSrvName(value),
);
const peerCount = is(
  `a list of 1 to ${MAX_PEERS} addresses`,
  (value) => Array.isArray(value) && value.length > 0 && value.length <= MAX_PEERS,
);
const peerList: schema.Schema = (value, path) =>
  peerCount(value, path) ?? listOf(peerName)(value, path);
const templates = schema.exactObject<Advertised>({
  http: optional(schema.text),
  client: optional(schema.text),
  ...labelFields,
});

export const memberSchema: schema.Schema = (value, path) =>
  (typeof value === "object" ? exactAddressSchema : schema.text)(value, path);

export const placeOptions: OptionTable<keyof MembersOptions | keyof PeersOptions | "listen"> = {
  id: { check: schema.id },
  members: {
    check(value, path) {
      for (const id of Object.keys(Object(value))) {
        const mismatch = schema.id(id, path);
        if (mismatch !== undefined) return { ...mismatch, isName: true };
      }
      return schema.recordOf(memberSchema)(value, path);
    },
  },
  peers: { check: (value, path) => (Array.isArray(value) ? peerList : peerName)(value, path) },
  address: { check: is('host:port, such as "10.0.0.1:7100"', isAddress) },
  advertise: {
    // The cast is safe because `templates` has already validated the value.
    check: (value, path) =>
      templates(value, path) ?? addressSchema(advertisedAt("host", value as Advertised), path),
  },
  listen: {
    check: is('a port or host:port, such as 7101 or "127.0.0.1:7101"', (value) => {
      const address = typeof value === "number" ? `host:${value}` : value;
      return typeof address === "string" && parseHostPort(address, 0) !== undefined;
    }),
  },
};
