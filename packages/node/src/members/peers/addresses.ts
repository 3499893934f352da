// The addresses of the members: from the log, where each member's are one text, or else from the
// options of this node.

import { check, checkArgument, shape } from "@quorate/contracts/internal";
import type { Configuration, NodeId } from "@quorate/core";

/** The addresses of one member. */
export type MemberAddress = {
  /** For the other members, as `HOST:PORT`. Missing where the transport needs no addresses. */
  readonly peer?: string;
  /** The base address of the HTTP interface, such as `http://127.0.0.1:8101`. */
  readonly http?: string;
  /** For clients with the binary protocol, as `HOST:PORT`. */
  readonly client?: string;
};

/** A member's addresses for clients. `{host}` stands for the host of its address for peers. */
export type Advertised = Omit<MemberAddress, "peer">;

const matching = (expected: string, form: RegExp): shape.Shape =>
  shape.optional(shape.is(expected, (value) => typeof value === "string" && form.test(value)));

/**
 * Clients receive `http` and `client` as they are, and could not find the leader with another form.
 */
const addressFields = {
  peer: shape.optional(shape.text),
  http: matching("a URL with http:// or https:// and no final slash", /^https?:\/\/\S*[^\s/]$/),
  client: matching("HOST:PORT", /^[^\s/]+:\d+$/),
};
export const addressShape: shape.Shape = shape.object<MemberAddress>(addressFields);
/** For addresses that a user writes, where another name is misspelled. */
export const exactAddressShape: shape.Shape = shape.exactObject<MemberAddress>(addressFields);

/** Returns the addresses as text for the log. Throws `QUORATE_ARGUMENT_INVALID`. */
export function encodeAddress(address: MemberAddress): string {
  const hint =
    'pass some of { peer: "HOST:PORT", http: "http://localhost:8100", client: "HOST:PORT" }';
  check(addressShape, { name: "address", value: address, hint, code: "QUORATE_ARGUMENT_INVALID" });
  const { peer, http, client } = address;
  return JSON.stringify({ peer, http, client });
}

/** Decodes the addresses of a member in the log. Returns undefined if the text is malformed. */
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

/** Splits `host:port`; undefined for another form. An IPv6 host keeps its brackets. */
export function splitAddress(address: string): { host: string; port: number } | undefined {
  const [, host, digits] = /^(\[[^\]\s]+\]|[^\s:/,[\]]+):(\d{1,5})$/.exec(address) ?? [];
  const port = Number(digits);
  return host !== undefined && port >= 1 && port <= 65_535 ? { host, port } : undefined;
}

export function advertisedAt(host: string, { http, client }: Advertised = {}): Advertised {
  return {
    ...(http !== undefined && { http: http.replaceAll("{host}", host) }),
    ...(client !== undefined && { client: client.replaceAll("{host}", host) }),
  };
}

/** Returns the own addresses as text for the log. `peer` is undefined for a member alone. */
export function encodeOwnAddress(peer: string | undefined, advertise?: Advertised): string {
  const host = splitAddress(peer ?? "")?.host ?? "127.0.0.1";
  return encodeAddress({ ...(peer !== undefined && { peer }), ...advertisedAt(host, advertise) });
}

export function peerAddressIn(text: string): string | undefined {
  return decodeAddress(text)?.peer;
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

/** The addresses that one node knows. */
export class AddressBook {
  readonly #known: AddressSources;

  constructor(known: AddressSources) {
    const expected = shape.object({
      members: shape.anyObject,
      id: shape.text,
      configuration: shape.callback,
    });
    checkArgument(expected, "known", known);
    this.#known = known;
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "AddressBook";
  }

  /**
   * Returns the addresses of a member, or of a server that the options name; undefined if they are
   * unknown.
   */
  of(id: NodeId): MemberAddress | undefined {
    const given = this.#known.members.get(id);
    // A node that has moved knows its address before the leader has written it to the log.
    if (id === this.#known.id) return given ?? this.#own() ?? this.#inLog(id);
    return this.#inLog(id) ?? given;
  }

  #own(): MemberAddress | undefined {
    const text = this.#known.ownAddress?.();
    return text === undefined ? undefined : decodeAddress(text);
  }

  #inLog(id: NodeId): MemberAddress | undefined {
    const text = this.#known.configuration().records?.find((record) => record.id === id)?.address;
    return text === undefined ? undefined : decodeAddress(text);
  }
}
