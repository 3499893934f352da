// Encodes names as tokens of subjects: <prefix>.<cluster>.<to>.<from>. Brokers grant permissions by
// subject, so a name must never add a token, act as a wildcard, or collide with another name.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** Brokers read a protocol line of at most 4 KiB; a subject must leave room for the rest of it. */
const maxSubjectBytes = 1024;
/** No name has this token, because `subjectToken` writes two hexadecimal digits after "=". */
const DISCOVERY = "=nodes";

/** The subjects of one node. */
export class Subjects {
  readonly #root: string;
  readonly #self: string;

  /** @throws QuorateError `QUORATE_OPTIONS_INVALID` if a name cannot be part of a subject. */
  constructor(details: {
    readonly prefix: string;
    readonly clusterName: string;
    readonly nodeId: string;
  }) {
    const cluster = subjectToken(details.clusterName);
    const self = subjectToken(details.nodeId);
    if (cluster === undefined) {
      throw invalid(`The cluster's name "${details.clusterName}" is empty or not text.`);
    }
    if (self === undefined) {
      throw invalid(`The node's name "${details.nodeId}" is empty or not text.`);
    }
    this.#root = `${details.prefix}.${cluster}`;
    this.#self = self;
    if (`${this.inbox}${self}`.length > maxSubjectBytes) {
      throw invalid(`Prefix and names make a subject of more than ${maxSubjectBytes} bytes.`);
    }
  }

  /** The subject of all messages to this node, from any sender. */
  get inbox(): string {
    return `${this.#root}.${this.#self}.*`;
  }

  /**
   * Returns the subject for messages to a peer, or undefined if the peer's name cannot be part of a
   * subject.
   */
  outbox(peer: string): string | undefined {
    return this.#inboxOf(peer, this.#self);
  }

  /** Matches every subject of this cluster. */
  get all(): string {
    return `${this.#root}.>`;
  }

  /** The subject on which all nodes receive the requests of discovery. */
  get discoveryRequests(): string {
    return `${this.#root}.${DISCOVERY}.all`;
  }

  /** Returns the subject for responses to a node. It is part of that node's inbox. */
  discoveryResponses(peer: string): string | undefined {
    return this.#inboxOf(peer, DISCOVERY);
  }

  isOfDiscovery(subject: string): boolean {
    return subject.includes(DISCOVERY);
  }

  #inboxOf(peer: string, sender: string): string | undefined {
    const token = subjectToken(peer);
    if (token === undefined) return undefined;
    const subject = `${this.#root}.${token}.${sender}`;
    return subject.length > maxSubjectBytes ? undefined : subject;
  }

  /** Returns the token of the sender in a subject of the inbox. */
  senderToken(subject: string): string {
    return subject.slice(subject.lastIndexOf(".") + 1);
  }
}

/**
 * Encodes a name as one token of a subject. Different names have different tokens.
 *
 * Letters, digits, "_" and "-" are unchanged. Every other UTF-8 byte becomes "=" and two
 * hexadecimal digits. Returns undefined if the name is empty or not well-formed Unicode.
 */
export function subjectToken(name: string): string | undefined {
  checkArgument(schema.string, "name", name);
  if (name === "" || !name.isWellFormed()) return undefined;
  const escape = (character: string) =>
    Buffer.from(character).toString("hex").toUpperCase().replaceAll(/../g, "=$&");
  return name.replaceAll(/[^A-Za-z0-9_-]/gu, escape);
}

function invalid(message: string): QuorateError {
  const hint = "Use short names of letters, digits, '_' and '-'.";
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
