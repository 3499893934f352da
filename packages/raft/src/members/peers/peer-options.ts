// The options that say who a node is and where its peers are, and their checks. There are three
// forms: named `members`, `peers` with random ids, and one member alone.

import { QuorateError, type Transport } from "@quorate/contracts";
import { parseHostPort, schema } from "@quorate/contracts/adapter-kit";
import { type Advertised, advertisedAt, addressSchema, labelFields } from "./addresses.ts";

/** The options of a node with a random id. They cannot be combined with named members. */
export type PeersOptions = {
  /**
   * Where the instances of this cluster are, this one included:
   *
   * - a DNS name with a port, `"app.internal:7100"`, that has an address for each instance;
   * - the name of an SRV record, `"_quorate._tcp.app.internal"`;
   * - a list with one `host:port` for each instance.
   *
   * Requires `voters`, and a transport with `discovery`. With DNS, empty nodes bootstrap a cluster
   * only with `bootstrapUntil`. Without `peers` and named members, the node is a cluster of its
   * own. A transport with a broker finds the nodes itself, and ignores this option.
   */
  readonly peers?: string | readonly string[] | undefined;
  /**
   * The `host:port` at which the other members reach this node. Default: the address among `peers`
   * at which this node answers, or else the address from which it connects.
   */
  readonly address?: string | undefined;
  /**
   * This node's addresses for clients, as in an entry of `members`. `{host}` stands for the host of
   * its own address: `{ http: "http://{host}:8100", client: "{host}:8200" }`. Without `peers`, that
   * host is 127.0.0.1.
   */
  readonly advertise?: Advertised | undefined;
};

type LocationOptions = PeersOptions & {
  readonly voters?: number | undefined;
  readonly listen?: string | number | undefined;
  readonly transport?: unknown;
};

/** Limits the entries of a member that runs alone, so that a later transport can send them. */
const ALONE_MESSAGE_BYTES = 8 * 1024 * 1024;
const MAX_PEERS = 64;

const { is, listOf, optional } = schema;

const isAddress = (value: unknown) =>
  typeof value === "string" && parseHostPort(value) !== undefined;
const isSrvName = (value: unknown) => typeof value === "string" && /^_[\w-]+\.[\w.-]+$/.test(value);
const peerName = is(
  'host:port or the name of an SRV record, such as "app.internal:7100" or "_app._tcp.internal"',
  (value) => isAddress(value) || isSrvName(value),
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

export const peersFields: Readonly<Record<keyof PeersOptions, schema.Schema>> = {
  peers: optional((value, path) => {
    const expected = Array.isArray(value) ? peerList : peerName;
    return expected(value, path);
  }),
  address: optional(is('host:port, such as "10.0.0.1:7100"', isAddress)),
  advertise: optional(
    // The cast is safe, because `templates` has checked the type.
    (value, path) =>
      templates(value, path) ?? addressSchema(advertisedAt("host", value as Advertised), path),
  ),
};

export const listenSchema: schema.Schema = optional(
  is('a port or host:port, such as 7101 or "127.0.0.1:7101"', (value) =>
    isAddress(typeof value === "number" ? `host:${value}` : value),
  ),
);

/**
 * Throws `QUORATE_OPTIONS_INVALID` if the options mix the three forms. `naming` contains the two
 * options that name the node and its members.
 */
export function checkPeerOptions(
  options: LocationOptions,
  naming: Readonly<Record<string, unknown>>,
): void {
  const names = Object.keys(naming);
  const missing = names.filter((name) => naming[name] === undefined);
  const isNamed = missing.length < names.length;
  const both = names.join(" and ");
  for (const option of ["peers", "address", "advertise"] as const) {
    if (!isNamed || options[option] === undefined) continue;
    const hint =
      option === "advertise" && names.includes("members")
        ? "remove advertise, and list the addresses in members: { n1: { peer, http } }"
        : `remove ${both}, so that the node draws its id; or remove ${option}`;
    throw invalid(option, { message: `${option} cannot be combined with ${both}`, hint });
  }
  if (isNamed && missing[0] !== undefined) {
    const hint = `pass both ${both}; or neither, so that the node draws its id`;
    throw invalid(missing[0], { message: `${missing[0]} is missing`, hint });
  }
  const findsPeers = options.peers !== undefined || (!isNamed && usesBroker(options));
  if (findsPeers && options.voters === undefined) {
    const source = options.peers === undefined ? "discovery through a broker" : "peers";
    const hint = "set it to the number of instances that vote, usually 3";
    throw invalid("voters", { message: `${source} requires the option voters`, hint });
  }
}

/** True if the option `transport` finds the other nodes itself, so that `peers` is not needed. */
export function usesBroker({ transport }: { readonly transport?: unknown }): boolean {
  const given: Partial<Transport> & { readonly usesBroker?: boolean } = Object(transport);
  // A module for a worker has the flag itself, because only the worker creates its transport.
  return (given.discovery ?? given).usesBroker === true;
}

/** Returns the `host:port` for the transport. `[::]` stands for all interfaces. */
export function listenAddress({ listen, peers = [], address }: LocationOptions): string {
  if (typeof listen === "string") return listen;
  const portOf = (name: string) => parseHostPort(name)?.port;
  const [first, ...others] = [peers].flat().map(portOf);
  const shared = others.every((port) => port === first) ? first : undefined;
  const port = listen ?? shared ?? portOf(address ?? "");
  if (port !== undefined) return `[::]:${port}`;
  throw invalid("listen", {
    message: "peers has no single port, so the port of this instance is unknown",
    hint: 'set listen to the port of this instance, such as 7101 or "127.0.0.1:7101"',
  });
}

/** Throws `QUORATE_OPTIONS_INVALID` if `peers` is set, but the transport cannot discover nodes. */
export function checkDiscovery({ peers }: LocationOptions, transport: Transport): void {
  if (peers === undefined || transport.discovery !== undefined) return;
  throw invalid("peers", {
    message:
      "peers draws random node ids, but this transport cannot find nodes whose ids are unknown. " +
      "TCP with a certificate for each node cannot",
    hint: "use tcp({ codec, secret }), or name the members instead of peers",
  });
}

/** Returns a transport that sends nothing, for a member that runs alone. It closes `unused`. */
export function noTransport(unused?: Transport): Transport {
  return {
    maxMessageBytes: unused?.maxMessageBytes ?? ALONE_MESSAGE_BYTES,
    start: async () => {},
    setPeers: () => {},
    send: () => {},
    close: async () => unused?.close(),
  };
}

function invalid(option: string, fields: { readonly message: string; readonly hint: string }) {
  return new QuorateError({ ...fields, code: "QUORATE_OPTIONS_INVALID", details: { option } });
}
