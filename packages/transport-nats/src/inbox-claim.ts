// Stops two Raft groups in one process from merging. If they use the same prefix, cluster name and
// node ID, their nodes share an inbox, and each one receives the other group's messages.
//
// A node with a fixed ID therefore publishes a *claim* to its own inbox whenever it connects. If
// another node in this process receives it, the one that started later fails. Asking the broker is
// more reliable than comparing options, because different URLs can lead to the same subjects, one
// URL can lead to separate accounts, and the other node may be running in a worker thread.

import type { NatsConnection } from "@nats-io/transport-node";
import type { QuorateError, TransportIdentity } from "@quorate/contracts";
import { invalidOption, schema } from "@quorate/contracts/adapter-kit";
import { type BrokerLink, within } from "./broker-link.ts";
import { decodeJson, encodeJson } from "./json.ts";
import { ownProcess } from "./own-process.ts";

type Claim = {
  /** Identifies the sender's process. See `ownProcess`. */
  readonly process: string;
  readonly incarnation: string;
  /** When the sender started, in decimal nanoseconds on a clock that all threads share. */
  readonly startedAtNs: string;
};

type Parts = {
  readonly identity: TransportIdentity;
  readonly link: BrokerLink;
  /** The subject for messages from this node to itself. */
  readonly subject: string;
  /** The connection that the application passed in, if any. */
  readonly connection: NatsConnection | undefined;
};

/**
 * How long a starting node waits for a competing claim. A claim that arrives after this still makes
 * the node fail.
 */
const LISTEN_MS = 100;

const claimSchema = schema.object<Claim>({
  process: schema.string,
  incarnation: schema.id,
  startedAtNs: schema.is("digits", (value) => typeof value === "string" && /^\d+$/.test(value)),
});

/**
 * Nodes that share a connection also exchange their claims directly, because the broker won't send
 * a message back to a connection that has `noEcho` set.
 */
const claimsByConnection = new WeakMap<NatsConnection, Set<InboxClaim>>();

export class InboxClaim {
  readonly subject: string;
  /** True until the first claim has gone unchallenged. Messages mustn't be delivered until then. */
  isPending = true;
  readonly #parts: Parts;
  readonly #own: Claim;
  readonly #neighbours: Set<InboxClaim>;
  /** Ends the wait for rival claims early, so that no timer is left running. */
  readonly #closed = Promise.withResolvers<void>();

  constructor(parts: Parts) {
    const { identity, connection } = parts;
    const startedAtNs = String(process.hrtime.bigint());
    this.subject = parts.subject;
    this.#parts = parts;
    this.#own = { process: ownProcess(), incarnation: identity.incarnation, startedAtNs };
    this.#neighbours = (connection && claimsByConnection.get(connection)) ?? new Set();
    this.#neighbours.add(this);
    if (connection !== undefined) claimsByConnection.set(connection, this.#neighbours);
  }

  /**
   * Publishes the claim, and waits for rival claims if this is the first connection. Rejects if the
   * connection is lost.
   */
  async publish(): Promise<void> {
    const { link } = this.#parts;
    this.#send();
    if (!this.isPending) return;
    await link.confirm();
    await within(this.#closed.promise, LISTEN_MS);
    // Make another round trip to pick up a response that was delayed by a stall.
    await link.confirm();
    this.isPending = false;
  }

  /** Handles a message on `subject`. Returns false if it isn't a claim. */
  receive(data: Uint8Array): boolean {
    // The cast is safe because `decodeJson` validates the value against the schema.
    const claim = decodeJson(claimSchema, data) as Claim | undefined;
    if (claim !== undefined) this.#onClaim(claim);
    return claim !== undefined;
  }

  close(): void {
    this.#neighbours.delete(this);
    this.#closed.resolve();
  }

  #send(): void {
    this.#parts.link.publish(this.subject, encodeJson(this.#own));
    for (const neighbour of this.#neighbours) {
      if (neighbour.subject === this.subject) neighbour.#onClaim(this.#own);
    }
  }

  #onClaim(other: Claim): void {
    const { link, identity } = this.#parts;
    const own = this.#own;
    // Ignore claims from another process, which could be this member's replacement, and from the
    // same incarnation, which means the same store or a copy of it. Raft handles both cases itself.
    if (other.process !== own.process || other.incarnation === own.incarnation) return;
    if (link.hasFailed) return;
    if (BigInt(own.startedAtNs) < BigInt(other.startedAtNs)) this.#send();
    else link.failPermanently(inboxTaken(identity));
  }
}

function inboxTaken({ clusterName, nodeId }: TransportIdentity): QuorateError {
  const message =
    `this process already runs a node "${nodeId}" with the cluster name "${clusterName}" on ` +
    "the same NATS subjects, so the two Raft groups would merge";
  const hint =
    "give each group its own `cluster` option, and start this one with a new data directory, " +
    "because a directory keeps the name it was created with. To keep the directory, give each " +
    "group its own `subjectPrefix` instead. If both nodes belong to one group, give them " +
    "different IDs, or wait for the first node's `close()` before you replace it";
  return invalidOption(message, hint, "cluster");
}
