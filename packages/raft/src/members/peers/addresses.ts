// The addresses of a member: for peers, for HTTP, and for clients. The log stores them as one JSON
// string for each member.

import { check, isLoopback, parseHostPort, schema } from "@quorate/contracts/adapter-kit";
import { formatHost } from "@quorate/contracts/internal";
import type { Configuration, NodeId } from "@quorate/core";

/** The addresses of one member. */
export type MemberAddress = {
  /**
   * For the other nodes, as `HOST:PORT`, or `PROCESS@HOST` through a broker. Missing where the
   * transport needs no addresses.
   */
  readonly peer?: string;
  /** The base address of the HTTP interface, such as `http://127.0.0.1:8101`. */
  readonly http?: string;
  /** For clients with the binary protocol, as `HOST:PORT`. */
  readonly client?: string;
};

/** A member's addresses for clients. `{host}` stands for the host of its address for peers. */
export type Advertised = Omit<MemberAddress, "peer"> & Label;

/** Describes a node to people. The log stores it with the addresses, so it outlasts the node. */
export type Label = {
  /** Up to 64 letters, digits, `.`, `_` and `-`, such as the host name. It need not be unique. */
  readonly name?: string | undefined;
  /** The release that the node runs: up to 64 visible ASCII characters. */
  readonly version?: string | undefined;
};

const matching = (expected: string, form: RegExp): schema.Schema =>
  schema.optional(schema.is(expected, (value) => typeof value === "string" && form.test(value)));

/** Clients use `http` and `client` unchanged to find the leader, so their form is checked. */
const addressFields = {
  peer: schema.optional(schema.text),
  http: matching("a URL with http:// or https:// and no final slash", /^https?:\/\/\S*[^\s/]$/),
  client: schema.optional(
    schema.is(
      "HOST:PORT",
      (value) => typeof value === "string" && parseHostPort(value, 0) !== undefined,
    ),
  ),
};
export const labelFields: Readonly<Record<keyof Label, schema.Schema>> = {
  name: matching(
    '1 to 64 letters, digits, ".", "_" or "-", beginning with a letter or digit',
    /^[a-z\d][\w.-]{0,63}$/i,
  ),
  version: matching("1 to 64 visible ASCII characters", /^[ -~]{1,64}$/),
};
export const addressSchema: schema.Schema = schema.object<MemberAddress>(addressFields);
/** For addresses that a user writes. It rejects unknown keys, which are probably misspelled. */
export const exactAddressSchema: schema.Schema = schema.exactObject<MemberAddress>(addressFields);

/** Returns the addresses as a string for the log. Throws `QUORATE_ARGUMENT_INVALID`. */
export function encodeAddress(address: MemberAddress): string {
  const hint =
    'pass some of { peer: "HOST:PORT", http: "http://localhost:8100", client: "HOST:PORT" }';
  check(addressSchema, { name: "address", value: address, hint, code: "QUORATE_ARGUMENT_INVALID" });
  const { peer, http, client } = address;
  return JSON.stringify({ peer, http, client });
}

/** Decodes the addresses of a member in the log. Returns undefined if the string is malformed. */
export function decodeAddress(text: string): MemberAddress | undefined {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value !== "object" || value === null) return undefined;
    const known = Object.entries(value).filter(
      ([name, address]) => /^(?:peer|http|client)$/.test(name) && typeof address === "string",
    );
    return Object.fromEntries(known);
  } catch {
    return undefined;
  }
}

/** Returns the advertised addresses with `host` in place of `{host}`. */
export function advertisedAt(host: string, { http, client }: Advertised = {}): Advertised {
  const addresses: { http?: string; client?: string } = {};
  if (http !== undefined) addresses.http = http.replaceAll("{host}", host);
  if (client !== undefined) addresses.client = client.replaceAll("{host}", host);
  return addresses;
}

/** Returns this node's addresses for the log. `peer` is undefined for a node that runs alone. */
export function encodeOwnAddress(peer: string | undefined, advertise?: Advertised): string {
  const host = hostOf(peer ?? "") ?? "127.0.0.1";
  const advertised = advertisedAt(formatHost(host), advertise);
  const { name, version } = advertise ?? {};
  return JSON.stringify({ peer, ...advertised, name, version });
}

/** Returns a valid node name for a host name, in which some systems allow any character. */
export function nameForHost(host: string): string | undefined {
  const words = host.match(/[a-z\d][\w.-]*/gi);
  return words?.join("-").slice(0, 64);
}

/** Returns the label in the addresses of a member. It is empty if the string is malformed. */
export function labelIn(text: string): Label {
  if (decodeAddress(text) === undefined) return {};
  const { name, version } = JSON.parse(text);
  const label = { name, version };
  return schema.object<Label>(labelFields)(label, "label") === undefined ? label : {};
}

/** Returns the host in `host:port`, or in the `process@host` of a broker. */
function hostOf(peer: string): string | undefined {
  return parseHostPort(peer)?.host ?? peer.split("@")[1];
}

/** Returns the address for the transport. `changeMembership` also takes a plain `host:port`. */
export function peerAddressIn(text: string): string | undefined {
  return text.startsWith("{") ? decodeAddress(text)?.peer : text;
}

type AddressSources = {
  /** The id of this node. */
  readonly id: NodeId;
  /** The members that the options of this node name. */
  readonly members: ReadonlyMap<NodeId, MemberAddress>;
  readonly configuration: () => Configuration;
  /** The addresses that this node has found for itself, in the form that the log stores. */
  readonly ownAddress?: () => string | undefined;
};

/** Looks up the addresses of members: in the log, and otherwise in the options of this node. */
export class AddressBook {
  readonly #known: AddressSources;

  /** @internal */
  constructor(known: AddressSources) {
    this.#known = known;
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "AddressBook";
  }

  /** Returns the addresses of a member or of a node in the options; undefined if unknown. */
  of(id: NodeId): MemberAddress | undefined {
    const given = this.#known.members.get(id);
    // After this node has moved, the log has its old address until the leader updates it.
    if (id === this.#known.id) return given ?? this.#own() ?? this.#inLog(id);
    const address = this.#inLog(id) ?? given;
    if (address?.http === undefined || !isLoopback(address.http)) return address;
    // Each host has its own loopback interface, so that address would lead back to this node.
    const { http, ...others } = address;
    return http === this.#own()?.http ? others : address;
  }

  #own(): MemberAddress | undefined {
    const text = this.#known.ownAddress?.();
    return text === undefined ? undefined : decodeAddress(text);
  }

  #inLog(id: NodeId): MemberAddress | undefined {
    const text = addressOf(this.#known.configuration(), id);
    return text === undefined ? undefined : decodeAddress(text);
  }
}

/** Returns the recorded address of a member. */
export function addressOf({ records = [] }: Configuration, id: NodeId): string | undefined {
  return records.find((record) => record.id === id)?.address;
}
