// The state of a node's connections: to each peer, and to a broker.

import type { NodeId } from "@quorate/core";
import type { NodeEvent } from "../api.ts";

/** The last error of a connection. */
export type LinkError = {
  readonly code: string;
  readonly reason?: string | undefined;
  readonly detail: string;
  /** Milliseconds since 1970. */
  readonly timeMs: number;
  /** True until the connection works again. */
  readonly current: boolean;
};

/** The connection to the broker of a transport such as NATS. */
export type BrokerStatus = {
  readonly name: string;
  readonly connected: boolean;
  readonly lastError?: LinkError | undefined;
};

/** Bounds the table of peers, because remote hosts choose the ids under which they are rejected. */
const MAX_PEERS = 256;
/** Transports report repeated drops only at intervals, so one report counts for this long. */
const DROP_COUNTS_MS = 60_000;

/** All fields are public and plain: see `Readings` in monitor.ts. */
export class Links {
  readonly peers: Map<NodeId, { lastError?: LinkError }> = new Map();
  broker: BrokerStatus | undefined;
  /** The monotonic time at which the transport last dropped a message to each peer for its size. */
  readonly tooLargeAtMs: Map<NodeId, number> = new Map();

  /** True if the transport has recently dropped a message to this peer because of its size. */
  hasDroppedLargeMessage(peer: NodeId, nowMs: number): boolean {
    return nowMs - (this.tooLargeAtMs.get(peer) ?? -Infinity) < DROP_COUNTS_MS;
  }

  /** A broker reports no connections to peers, so only a message shows that a peer is back. */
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
        this.onPeerRejected(event.peer, errorOf(event, wallMs));
        break;
      case "messagesDropped":
        if (event.reason === "tooLarge" && event.lane === "append") {
          this.tooLargeAtMs.set(event.peer, nowMs);
        }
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
        // Followers exchange no messages, so over a broker nothing else would resolve their errors.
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
    // Any host can claim this id, so the rejection does not mark the connection as broken.
    this.peers.set(id, { lastError: { ...error, current: false } });
  }
}

function errorOf(
  { code, reason, detail }: Pick<LinkError, "code" | "reason" | "detail">,
  timeMs: number,
): LinkError {
  return { code, reason, detail, timeMs, current: true };
}

/** Marks the last error of a connection as over. */
function resolveError(link: { lastError?: LinkError | undefined } | undefined): void {
  if (link?.lastError?.current === true) link.lastError = { ...link.lastError, current: false };
}
