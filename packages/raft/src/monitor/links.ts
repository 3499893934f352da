// Tracks the state of a node's connections to its peers and, if it uses one, to its broker.

import type { NodeId } from "@quorate/core";
import type { NodeEvent } from "../api.ts";

/** The most recent error on a connection. */
export type LinkError = {
  readonly code: string;
  readonly reason?: string | undefined;
  readonly detail: string;
  /** When the error occurred, in milliseconds since the Unix epoch. */
  readonly timeMs: number;
  /** True until the connection has recovered. */
  readonly current: boolean;
};

/** The status of the broker connection, for transports such as NATS. */
export type BrokerStatus = {
  readonly name: string;
  readonly connected: boolean;
  readonly lastError?: LinkError | undefined;
};

/**
 * Limits the size of the peer table. Rejected hosts can claim any ID they like, so the table could
 * otherwise grow without bound.
 */
const MAX_PEERS = 256;
/**
 * How long a report of dropped messages stays in effect. Transports rate-limit these reports, so a
 * short gap doesn't mean that the drops have stopped.
 */
const DROP_COUNTS_MS = 60_000;

/**
 * All fields must be public, plain data so that they can be copied between threads. See `Readings`
 * in monitor.ts.
 */
export class Links {
  readonly peers: Map<NodeId, { lastError?: LinkError }> = new Map();
  broker: BrokerStatus | undefined;
  /** For each peer, the monotonic time at which the transport last dropped an oversized message. */
  readonly tooLargeAtMs: Map<NodeId, number> = new Map();
  /** For each peer, the monotonic time at which a snapshot last replaced an oversized entry. */
  readonly bypassedAtMs: Map<NodeId, number> = new Map();

  /** Returns true if the transport recently dropped an oversized message to this peer. */
  hasDroppedLargeMessage(peer: NodeId, nowMs: number): boolean {
    return nowMs - (this.tooLargeAtMs.get(peer) ?? -Infinity) < DROP_COUNTS_MS;
  }

  /**
   * Broker-based transports don't report connections to individual peers, so receiving a message is
   * the only sign that a peer is back.
   */
  onReceived(from: NodeId): void {
    if (this.broker !== undefined) resolveError(this.peers.get(from));
  }

  onEvent(event: NodeEvent, { nowMs, wallMs }: { nowMs: number; wallMs: number }): void {
    switch (event.type) {
      case "peerConnected":
        resolveError(this.peers.get(event.peer));
        break;
      case "peerDisconnected":
      case "peerUnreachable":
        this.peers.set(event.peer, { lastError: errorOf(event, wallMs) });
        break;
      case "peerRejected":
        if (event.peer !== undefined) this.onPeerRejected(event.peer, errorOf(event, wallMs));
        break;
      case "messagesDropped":
        if (event.reason === "tooLarge" && event.lane === "append") {
          // Reports are delayed, so this one could be about an entry that's no longer a problem.
          const sinceBypassMs = nowMs - (this.bypassedAtMs.get(event.peer) ?? -Infinity);
          if (sinceBypassMs >= DROP_COUNTS_MS) this.tooLargeAtMs.set(event.peer, nowMs);
        }
        break;
      case "entryTooLarge":
        // A snapshot is about to take the place of the entry that was dropped.
        this.tooLargeAtMs.delete(event.peer);
        this.bypassedAtMs.set(event.peer, nowMs);
        break;
      case "brokerConnected":
        this.broker = { name: event.broker, connected: true, lastError: this.broker?.lastError };
        resolveError(this.broker);
        break;
      case "brokerDisconnected":
      case "brokerUnreachable":
        this.broker = { name: event.broker, connected: false, lastError: errorOf(event, wallMs) };
        break;
      case "leaderChanged":
        // Followers don't send messages to each other, so with a broker their errors would never be
        // cleared unless we did it here.
        if (this.broker !== undefined && event.leaderId !== undefined) {
          for (const peer of this.peers.values()) resolveError(peer);
        }
        break;
      default:
        break;
    }
  }

  onPeerRejected(id: NodeId, error: LinkError): void {
    const isBroken = this.peers.get(id)?.lastError?.current === true;
    if (isBroken || this.peers.size >= MAX_PEERS) return;
    // Record the rejection without marking the connection as down, because any host could have
    // claimed this peer's ID.
    this.peers.set(id, { lastError: { ...error, current: false } });
  }
}

function errorOf(
  { code, reason, detail }: Pick<LinkError, "code" | "reason" | "detail">,
  timeMs: number,
): LinkError {
  return { code, reason, detail, timeMs, current: true };
}

/** Marks a connection's last error as resolved. */
function resolveError(link: { lastError?: LinkError | undefined } | undefined): void {
  if (link?.lastError?.current === true) link.lastError = { ...link.lastError, current: false };
}
