// The options that say who a node is and where its peers are, and the schema of each. placement.ts
// decides what they mean together.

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

/** The options of a node with a random id. They cannot be combined with named members. */
export type PeersOptions = {
  /**
   * Where the nodes of this cluster are, this one included:
   *
   * - a DNS name with a port, `"app.internal:7100"`, that has an address for each node;
   * - the name of an SRV record, `"_quorate._tcp.app.internal"`;
   * - a list with one `host:port` for each node.
   *
   * Requires a transport with `discovery`. With DNS, empty nodes bootstrap a cluster
   * only with `bootstrapUntil`. Without `peers` and named members, the node is a cluster of its
   * own. A transport with a broker finds the nodes itself, and ignores this option.
   */
  readonly peers?: string | readonly string[] | undefined;
  /**
   * The `host:port` at which the other nodes reach this node. Default: the address among `peers`
   * at which this node responds, or else the address from which it connects.
   */
  readonly address?: string | undefined;
  /**
   * This node's addresses for clients, as in an entry of `members`. `{host}` stands for the host of
   * its own address: `{ http: "http://{host}:8100", client: "{host}:8200" }`. Without `peers`, that
   * host is 127.0.0.1.
   */
  readonly advertise?: Advertised | undefined;
};

/** The options of a node with a fixed name. Pass both, or neither. */
export type MembersOptions = {
  /** The name of this node in `members`. Default: a random id, which is stored with the data. */
  readonly id?: NodeId | undefined;
  /**
   * This node and the others, with their addresses. A string is the address for other nodes. `{}`
   * is sufficient if the transport needs no addresses.
   *
   * The listed nodes bootstrap a cluster if all of them are empty and list the same names. From
   * then on the log decides who is a member, and the list may change at any start. A node that
   * waits for `changeMembership` to add it lists itself and the members of the running cluster.
   */
  readonly members?: Readonly<Record<NodeId, string | MemberAddress>> | undefined;
};

const MAX_PEERS = 64;

const { is, listOf, optional } = schema;

const isAddress = (value: unknown) =>
  typeof value === "string" && parseHostPort(value) !== undefined;
const isSrvName = (value: unknown) => typeof value === "string" && /^_[\w-]+\.[\w.-]+$/.test(value);
/** A node may listen on all interfaces, but no other node can connect to such an address. */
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

const memberAddress: schema.Schema = (value, path) =>
  (typeof value === "object" ? exactAddressSchema : schema.text)(value, path);

export const placeOptions: OptionTable<keyof MembersOptions | keyof PeersOptions | "listen"> = {
  id: { check: schema.id },
  members: {
    check(value, path) {
      for (const id of Object.keys(Object(value))) {
        const mismatch = schema.id(id, path);
        if (mismatch !== undefined) return { ...mismatch, isName: true };
      }
      return schema.recordOf(memberAddress)(value, path);
    },
  },
  peers: { check: (value, path) => (Array.isArray(value) ? peerList : peerName)(value, path) },
  address: { check: is('host:port, such as "10.0.0.1:7100"', isAddress) },
  advertise: {
    // The cast is safe, because `templates` has checked the type.
    check: (value, path) =>
      templates(value, path) ?? addressSchema(advertisedAt("host", value as Advertised), path),
  },
  listen: {
    check: is('a port or host:port, such as 7101 or "127.0.0.1:7101"', (value) =>
      isAddress(typeof value === "number" ? `host:${value}` : value),
    ),
  },
};
