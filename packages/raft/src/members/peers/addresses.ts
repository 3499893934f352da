// Encodes and looks up a member's peer, HTTP and client addresses. The log stores them as one JSON
// string per member.

import { check, isLoopback, parseHostPort, schema } from "@quorate/contracts/adapter-kit";
import { formatHost } from "@quorate/contracts/internal";
import type { Configuration, NodeId } from "@quorate/core";

/** A member's addresses. */
export type MemberAddress = {
  /**
   * The address that other nodes connect to, as `HOST:PORT`, or `PROCESS@HOST` when using a broker.
   * Omitted if the transport doesn't need addresses.
   */
  readonly peer?: string;
  /** The base URL of the HTTP API, such as `http://127.0.0.1:8101`. */
  readonly http?: string;
  /** The address for clients that use the binary protocol, as `HOST:PORT`. */
  readonly client?: string;
};

/**
 * The addresses that a member advertises to clients. `{host}` is replaced with the host from its
 * peer address.
 */
export type Advertised = Omit<MemberAddress, "peer"> & Label;

/**
 * A human-readable description of a node. It's stored in the log with the addresses, so it's still
 * available after the node has gone.
 */
export type Label = {
  /**
   * A display name such as the hostname, made of up to 64 letters, digits, `.`, `_` and `-`. It
   * doesn't have to be unique.
   */
  readonly name?: string | undefined;
  /** The release that the node is running, as up to 64 printable ASCII characters. */
  readonly version?: string | undefined;
};

const matching = (expected: string, form: RegExp): schema.Schema =>
  schema.optional(schema.is(expected, (value) => typeof value === "string" && form.test(value)));

/**
 * Validate the format of `http` and `client`, because clients use them verbatim to reach the
 * leader.
 */
const addressFields = {
  peer: schema.optional(schema.text),
  http: matching("an http:// or https:// URL without a trailing slash", /^https?:\/\/\S*[^\s/]$/),
  client: schema.optional(
    schema.is(
      "HOST:PORT",
      (value) => typeof value === "string" && parseHostPort(value, 0) !== undefined,
    ),
  ),
};
export const labelFields: Readonly<Record<keyof Label, schema.Schema>> = {
  name: matching(
    '1 to 64 letters, digits, ".", "_" or "-", starting with a letter or digit',
    /^[a-z\d][\w.-]{0,63}$/i,
  ),
  version: matching("1 to 64 printable ASCII characters", /^[ -~]{1,64}$/),
};
export const addressSchema: schema.Schema = schema.object<MemberAddress>(addressFields);
/** Validates user-supplied addresses. Unknown keys are rejected because they're probably typos. */
export const exactAddressSchema: schema.Schema = schema.exactObject<MemberAddress>(addressFields);

/**
 * Encodes a member's addresses as a string for the log. Throws `QUORATE_ARGUMENT_INVALID` if
 * they're malformed.
 */
export function encodeAddress(address: MemberAddress): string {
  const hint =
    'pass an object with any of these fields: { peer: "HOST:PORT", http: ' +
    '"http://localhost:8100", client: "HOST:PORT" }';
  check(addressSchema, { name: "address", value: address, hint, code: "QUORATE_ARGUMENT_INVALID" });
  const { peer, http, client } = address;
  return JSON.stringify({ peer, http, client });
}

/** Decodes a member's addresses from the log. Returns undefined if the string is malformed. */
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

/** Returns the advertised addresses with `{host}` replaced by `host`. */
export function advertisedAt(host: string, { http, client }: Advertised = {}): Advertised {
  const addresses: { http?: string; client?: string } = {};
  if (http !== undefined) addresses.http = http.replaceAll("{host}", host);
  if (client !== undefined) addresses.client = client.replaceAll("{host}", host);
  return addresses;
}

/** Encodes this node's addresses for the log. `peer` is undefined if the node runs alone. */
export function encodeOwnAddress(peer: string | undefined, advertise?: Advertised): string {
  const host = hostOf(peer ?? "") ?? "127.0.0.1";
  const advertised = advertisedAt(formatHost(host), advertise);
  const { name, version } = advertise ?? {};
  return JSON.stringify({ peer, ...advertised, name, version });
}

/**
 * Converts a hostname to a valid node name, since some systems allow any character in hostnames.
 */
export function nameForHost(host: string): string | undefined {
  const words = host.match(/[a-z\d][\w.-]*/gi);
  return words?.join("-").slice(0, 64);
}

/**
 * Extracts the label from a member's encoded addresses. Returns an empty label if the string is
 * malformed.
 */
export function labelIn(text: string): Label {
  if (decodeAddress(text) === undefined) return {};
  const { name, version } = JSON.parse(text);
  const label = { name, version };
  return schema.object<Label>(labelFields)(label, "label") === undefined ? label : {};
}

/** Extracts the host from `host:port`, or from a broker's `process@host`. */
function hostOf(peer: string): string | undefined {
  return parseHostPort(peer)?.host ?? peer.split("@")[1];
}

/**
 * Extracts the peer address for the transport. The text isn't always JSON, because
 * `changeMembership` also accepts a plain `host:port`.
 */
export function peerAddressIn(text: string): string | undefined {
  return text.startsWith("{") ? decodeAddress(text)?.peer : text;
}

type AddressSources = {
  /** This node's ID. */
  readonly id: NodeId;
  /** The members named in this node's options. */
  readonly members: ReadonlyMap<NodeId, MemberAddress>;
  readonly configuration: () => Configuration;
  /**
   * Returns the addresses that this node has discovered for itself, in the format stored in the
   * log.
   */
  readonly ownAddress?: () => string | undefined;
};

/** Looks up members' addresses in the log, falling back to this node's options. */
export class AddressBook {
  readonly #known: AddressSources;

  /** @internal */
  constructor(known: AddressSources) {
    this.#known = known;
  }

  /**
   * Stops Vue from wrapping this object in a proxy, which would break access to its private fields.
   */
  get [Symbol.toStringTag](): string {
    return "AddressBook";
  }

  /**
   * Returns the addresses of a member or a node listed in the options, or undefined if they aren't
   * known.
   */
  of(id: NodeId): MemberAddress | undefined {
    const given = this.#known.members.get(id);
    // Prefer what we know locally about this node, because after it moves, the log has its old
    // address until the leader updates it.
    if (id === this.#known.id) return given ?? this.#own() ?? this.#inLog(id);
    const address = this.#inLog(id) ?? given;
    if (address?.http === undefined || !isLoopback(address.http)) return address;
    // Every host has its own loopback interface, so a loopback URL that matches ours would just
    // lead back to this node.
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

/** Returns the address that a configuration records for a member. */
export function addressOf({ records = [] }: Configuration, id: NodeId): string | undefined {
  return records.find((record) => record.id === id)?.address;
}
