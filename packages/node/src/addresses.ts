// The addresses of the members: from the log, where each member's are one text, or else from the options of this node.

import { check, checkArgument, shape } from "@quorate/contracts/adapter-kit";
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

const place = shape.optional(shape.text);
export const addressShape: shape.Shape = shape.object<MemberAddress>({ peer: place, http: place, client: place });

/** Returns the addresses as text for the log. Throws `QUORATE_ARGUMENT_INVALID`. */
export function encodeAddress(address: MemberAddress): string {
  check(addressShape, {
    name: "address",
    value: address,
    hint: 'pass { peer: "HOST:PORT" }',
    code: "QUORATE_ARGUMENT_INVALID",
  });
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

/** The addresses that one node knows. */
export class AddressBook {
  readonly #atStart: ReadonlyMap<NodeId, MemberAddress>;
  readonly #trustsLog: boolean;
  readonly #configuration: () => Configuration;

  constructor(known: {
    /** The members that the options of this node name. */
    readonly members: ReadonlyMap<NodeId, MemberAddress>;
    /** False if the options take precedence over the log. */
    readonly trustsLog: boolean;
    readonly configuration: () => Configuration;
  }) {
    checkArgument(
      shape.object({ members: shape.anyObject, trustsLog: shape.flag, configuration: shape.callback }),
      "known",
      known,
    );
    this.#atStart = known.members;
    this.#trustsLog = known.trustsLog;
    this.#configuration = known.configuration;
  }

  /** Returns the addresses of a member, or of a server that the options name; undefined if they are unknown. */
  of(id: NodeId): MemberAddress | undefined {
    const given = this.#atStart.get(id);
    return this.#trustsLog ? (this.#inLog(id) ?? given) : (given ?? this.#inLog(id));
  }

  /** Returns both addresses of a member if the log and the options differ. */
  differenceOf(id: NodeId): { readonly given: MemberAddress; readonly inLog: MemberAddress } | undefined {
    const given = this.#atStart.get(id);
    const inLog = this.#inLog(id);
    if (given === undefined || inLog === undefined || encodeAddress(given) === encodeAddress(inLog)) return undefined;
    return { given, inLog };
  }

  #inLog(id: NodeId): MemberAddress | undefined {
    const text = this.#configuration().records?.find((record) => record.id === id)?.address;
    return text === undefined ? undefined : decodeAddress(text);
  }

  /** Returns the members of the latest configuration and all others that the options name, with their addresses. */
  all(): ReadonlyMap<NodeId, MemberAddress> {
    const { voters, learners, outgoing = [] } = this.#configuration();
    const ids = new Set([...voters, ...learners, ...outgoing, ...this.#atStart.keys()]);
    return new Map(
      [...ids].flatMap((id) => {
        const address = this.of(id);
        return address === undefined ? [] : [[id, address] as const];
      }),
    );
  }
}
