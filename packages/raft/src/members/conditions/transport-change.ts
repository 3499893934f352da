// Stops a rolling restart that changes the cluster's transport if a step was skipped or has failed.
//
// The nodes can only talk while each one listens on what the others send on. A node that breaks this
// rule may still find a leader, and the cluster would then lose its majority at the next restart. So
// a node that has just started isn't ready until it has ruled that out. Nodes that have already been
// ready stay ready, or one mistake would take all of them out of their load balancer.

import type { NodeId } from "@quorate/core";
import { votersOf } from "@quorate/core/internal";
import type { Condition } from "../../api.ts";
import type { Loop } from "../../loop/loop.ts";
import { isRecent, RETRY_MS } from "../announcements/timer.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import { list } from "./messages.ts";

/** How long to wait for every voter to reply before assuming that the silent ones are down. */
const ROLL_CALL_MS = 3 * RETRY_MS;

const HINT =
  "restart this node with its previous transport settings, and finish each step on every node " +
  "before you start the next: listen on both, send on the new transport, then drop the old one. " +
  "If you already have, check that these nodes have the same secret, broker and subject prefix";

/** When we first and last saw that a peer sends on another transport. */
type Sighting = { readonly firstMs: number; readonly lastMs: number };

export class TransportChange {
  /** Why this node mustn't report that it's ready yet, if there's a reason. */
  notReadyReason: string | undefined;
  /** Set if a member has been unable to talk to this node for long enough to rule out a restart. */
  mismatch: Condition | undefined;
  readonly #loop: Loop;
  readonly #peers: PeerRegistry;
  readonly #sightings = new Map<NodeId, Sighting>();
  #rollCallEndsAtMs: number | undefined;
  #hasPassed = false;

  constructor(loop: Loop, peers: PeerRegistry) {
    this.#loop = loop;
    this.#peers = peers;
  }

  onPeerOnOtherTransport(peer: NodeId, nowMs: number): void {
    if (!this.#peers.isMember(peer)) return;
    // Nothing may have woken this node since its roll call ended, but it has been ready since then.
    if (this.#rollCallEndsAtMs !== undefined) this.reconcile(nowMs);
    const { firstMs = nowMs } = this.#sightings.get(peer) ?? {};
    this.#sightings.set(peer, { firstMs, lastMs: nowMs });
  }

  /** Updates the public fields, and returns true if they could change with time alone. */
  reconcile(nowMs: number): boolean {
    const { raft, transport } = this.#loop;
    for (const [peer, { lastMs }] of this.#sightings) {
      // It's normal for a bridge's peers to send on its other transport, as long as they hear it.
      const isHeard = transport.isBridge === true && this.#peers.isReplying(peer, nowMs);
      if (isHeard || !isRecent(lastMs, nowMs)) this.#sightings.delete(peer);
      else this.#peers.get(peer)?.announcementTimer.poll(nowMs);
    }
    const lasting = [...this.#sightings]
      .filter(([, { firstMs, lastMs }]) => lastMs - firstMs >= RETRY_MS)
      .map(([peer]) => peer);
    this.mismatch = lasting.length === 0 ? undefined : this.#describe(lasting);
    if (this.#hasPassed) return this.#sightings.size > 0;

    this.#rollCallEndsAtMs ??= nowMs + ROLL_CALL_MS;
    const silent = votersOf(raft.latestConfiguration.configuration).filter(
      (id) => id !== raft.options.id && !this.#peers.isReplying(id, nowMs),
    );
    const awaited = nowMs < this.#rollCallEndsAtMs ? silent : [];
    this.notReadyReason = this.#findReason(transport.isBridge === true ? awaited : []);
    this.#hasPassed =
      this.notReadyReason === undefined && awaited.length === 0 && raft.leaderId !== undefined;
    return this.notReadyReason !== undefined || this.#sightings.size > 0;
  }

  #findReason(awaited: readonly NodeId[]): string | undefined {
    const { brokerFailure } = this.#peers;
    if (this.#loop.transport.isBridge === true && brokerFailure !== undefined) {
      return `the node isn't listening on both transports, because it can't use the broker: ${brokerFailure}`;
    }
    if (this.#sightings.size > 0) {
      return `${this.#describe([...this.#sightings.keys()]).detail}. To fix this, ${HINT}`;
    }
    if (awaited.length === 0) return undefined;
    return `the node is checking whether its transport reaches ${list(awaited)}`;
  }

  #describe(peers: readonly NodeId[]): Condition {
    const { raft, transport } = this.#loop;
    const { id } = raft.options;
    const problem =
      transport.isBridge === true
        ? "is running, but doesn't receive anything on the transport that this node sends on"
        : "sends on a transport that this node doesn't listen on";
    const subject = peers.length === 1 ? `"${list(peers)}"` : `each of ${list(peers)}`;
    const detail = `node "${id}" is out of step in a transport change: ${subject} ${problem}`;
    const hint = this.#hasPassed ? undefined : HINT;
    return { code: "QUORATE_TRANSPORT_MISMATCH", detail, hint };
  }
}
