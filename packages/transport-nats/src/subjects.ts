// Builds subjects of the form <prefix>.<cluster>.<to>.<from>. Brokers grant permissions by subject,
// so names are escaped to make sure they can't inject an extra token, act as a wildcard or collide
// with another name.

import { unescape } from "node:querystring";
import type { QuorateError } from "@quorate/contracts";
import { checkArgument, invalidOption, schema } from "@quorate/contracts/adapter-kit";

/**
 * Brokers limit protocol lines to 4 KiB, and the subject has to leave room for the rest of the
 * line.
 */
const maxSubjectBytes = 1024;
/**
 * This token can't collide with a node ID, because `subjectToken` always follows "=" with two hex
 * digits.
 */
const DISCOVERY = "=nodes";

/** Builds the subjects that a node publishes and subscribes to. */
export class Subjects {
  readonly #root: string;
  readonly #self: string;

  /**
   * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the cluster name or node ID can't be used in
   *   a subject.
   */
  constructor(details: {
    readonly prefix: string;
    readonly clusterName: string;
    readonly nodeId: string;
  }) {
    const cluster = subjectToken(details.clusterName);
    const self = subjectToken(details.nodeId);
    if (cluster === undefined) {
      throw invalid(`Cluster name "${details.clusterName}" is empty or isn't valid Unicode.`);
    }
    if (self === undefined) {
      throw invalid(`Node ID "${details.nodeId}" is empty or isn't valid Unicode.`);
    }
    this.#root = `${details.prefix}.${cluster}`;
    this.#self = self;
    if (`${this.inbox}${self}`.length > maxSubjectBytes) {
      throw invalid(
        "The subject prefix, cluster name and node ID produce a subject longer than " +
          `${maxSubjectBytes} bytes.`,
      );
    }
  }

  /** A wildcard subject that matches messages to this node from any sender. */
  get inbox(): string {
    return `${this.#root}.${this.#self}.*`;
  }

  /**
   * Returns the subject for sending to a peer, or undefined if the peer's ID can't be used in a
   * subject.
   */
  outbox(peer: string): string | undefined {
    return this.#inboxOf(peer, this.#self);
  }

  /** A wildcard that matches all of this cluster's subjects. */
  get all(): string {
    return `${this.#root}.>`;
  }

  /** The subject that discovery requests are broadcast on. */
  get discoveryRequests(): string {
    return `${this.#root}.${DISCOVERY}.all`;
  }

  /**
   * Returns the subject for sending discovery responses to a node. It matches that node's inbox
   * wildcard, so no extra subscription is needed.
   */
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

  /** Extracts the sender's token from an inbox subject. */
  senderToken(subject: string): string {
    return subject.slice(subject.lastIndexOf(".") + 1);
  }

  /** Returns the ID of an inbox subject's sender, by reversing `subjectToken`. */
  sender(subject: string): string {
    return unescape(this.senderToken(subject).replaceAll("=", "%"));
  }
}

/**
 * Encodes a name as a single NATS subject token. Different names always produce different tokens.
 *
 * Letters, digits, "_" and "-" are left as they are, and every other UTF-8 byte is escaped as "="
 * followed by two hex digits. Returns undefined if the name is empty or isn't well-formed Unicode.
 */
export function subjectToken(name: string): string | undefined {
  checkArgument(schema.string, "name", name);
  if (name === "" || !name.isWellFormed()) return undefined;
  const escape = (character: string) =>
    Buffer.from(character).toString("hex").toUpperCase().replaceAll(/../g, "=$&");
  return name.replaceAll(/[^A-Za-z0-9_-]/gu, escape);
}

function invalid(message: string): QuorateError {
  const hint = 'Use short names that only contain letters, digits, "_" and "-".';
  return invalidOption(message, hint);
}
