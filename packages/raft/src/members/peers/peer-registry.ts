// The peers that a node sends to, and their addresses.
//
// These are the members of the committed and all later configurations, the nodes in the options,
// and for a while every node that sends an announcement. A lagging node needs those senders: its
// log may lack the newest members, and one of them may be the leader (thesis 4.1).

import type { PeerDirectory, PeerFailure, TransportEvent } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { membersOf } from "@quorate/core/internal";
import type { Loop } from "../../loop/loop.ts";
import { AnnouncementTimer } from "../announcements/timer.ts";
import { addressOf, peerAddressIn } from "./addresses.ts";
import { Route } from "./route.ts";

export type Peer = {
  readonly id: NodeId;
  readonly route: Route;
  readonly announcementTimer: AnnouncementTimer;
  /** When the node is removed from the registry, unless it is a member. */
  keptUntilMs: number;
  /** Why the transport could not reach the node, if it has not connected since. */
  failure?: PeerFailure | undefined;
};

/** How long a node that is not a member stays after the last reason to keep it. */
const KEEP_MS = 10_000;
/** Remote hosts choose their own ids, so the registry needs a bound. */
const MAX_NON_MEMBERS = 64;
/** How long a report of undecodable data counts. A peer with another codec causes new reports. */
const UNDECODABLE_MS = 30_000;

export class PeerRegistry {
  /** Why the broker cannot be used. While it is set, the silence of a peer means nothing. */
  brokerFailure: string | undefined;
  /**
   * The sender and the error of data that this node has recently failed to decode. While it is set,
   * a silent peer may be running with another codec.
   */
  undecodable: string | undefined;
  #undecodableUntilMs = 0;
  readonly #loop: Loop;
  readonly #peers = new Map<NodeId, Peer>();
  #members: ReadonlySet<NodeId> = new Set();
  #oldestConfigurationIndex = 0;
  /** When the members of the previous configuration stop counting; Infinity if there are none. */
  #oldMembersUntilMs = Number.POSITIVE_INFINITY;
  #isChanging = false;
  /** The directory that was last passed to the transport. */
  #directory: PeerDirectory | undefined;

  constructor(loop: Loop) {
    this.#loop = loop;
  }

  /** Extracts the address for the transport from a member's addresses in the log. */
  peerAddressOf(address: string | undefined): string | undefined {
    return address === undefined ? undefined : peerAddressIn(address);
  }

  /** The index of the oldest configuration whose members count. */
  get oldestConfigurationIndex(): number {
    return this.#oldestConfigurationIndex;
  }

  isMember(id: NodeId): boolean {
    return this.#members.has(id);
  }

  get(id: NodeId): Peer | undefined {
    return this.#peers.get(id);
  }

  all(): Iterable<Peer> {
    return this.#peers.values();
  }

  /** Adds a node, or delays its expiry. Returns undefined for this node, or without room. */
  keep(id: NodeId, nowMs: number): Peer | undefined {
    if (id === this.#loop.raft.options.id) return undefined;
    const hasRoom = this.#peers.size < this.#members.size + MAX_NON_MEMBERS;
    const peer = hasRoom ? this.#add(id, nowMs) : this.#peers.get(id);
    if (peer !== undefined) peer.keptUntilMs = nowMs + KEEP_MS;
    return peer;
  }

  /** True if a node has replied at the address in use, and no reply is overdue. */
  isReplying(id: NodeId, nowMs: number): boolean {
    const peer = this.#peers.get(id);
    return peer !== undefined && peer.route.isConfirmed && !peer.announcementTimer.isOverdue(nowMs);
  }

  /** Records that the discovery has found a node at an address. A working address stays in use. */
  onFound(id: NodeId, address: string, nowMs: number): void {
    const peer = this.keep(id, nowMs);
    if (peer === undefined || this.isReplying(id, nowMs)) return;
    peer.route.onFound(address, nowMs);
    peer.announcementTimer.sendNow(nowMs);
  }

  /** Records the cause of a failed connection, for the conditions. */
  noteFailure(event: TransportEvent, nowMs: number): void {
    if (event.type === "garbageReceived" && event.code === "QUORATE_DECODE_FAILED") {
      // Keep the first text, because each new text would be logged as a new condition.
      if (nowMs >= this.#undecodableUntilMs) this.undecodable = `${event.from} (${event.detail})`;
      this.#undecodableUntilMs = nowMs + UNDECODABLE_MS;
    }
    if ("broker" in event) this.brokerFailure = "detail" in event ? event.detail : undefined;
    if (event.type !== "peerUnreachable" && event.type !== "peerConnected") return;
    const peer = this.#peers.get(event.peer);
    if (peer !== undefined) peer.failure = "detail" in event ? event : undefined;
  }

  /** Keeps the nodes that the options of this node list, even if they are not members. */
  keepListed(nowMs: number): void {
    const { id: ownId, configuration } = this.#loop.raft.options;
    for (const id of membersOf(configuration)) {
      if (id === ownId) continue;
      const peer = this.#add(id, nowMs);
      peer.keptUntilMs = nowMs + KEEP_MS;
    }
  }

  /** Takes the members and their addresses from the committed and all later configurations. */
  followConfiguration(nowMs: number): void {
    const { configurationsInUse, options } = this.#loop.raft;
    this.#isChanging = configurationsInUse.length > 1;
    this.#oldMembersUntilMs = Number.POSITIVE_INFINITY;
    this.#oldestConfigurationIndex = configurationsInUse[0]?.index ?? 0;
    const logged = new Map<NodeId, string | undefined>();
    for (const { configuration } of configurationsInUse) {
      for (const id of membersOf(configuration)) logged.set(id, addressOf(configuration, id));
    }
    this.#members = new Set(logged.keys());
    logged.delete(options.id);
    for (const [id, address] of logged) {
      this.#add(id, nowMs).route.learn("logged", this.peerAddressOf(address));
    }
  }

  /**
   * Call it when the commit index advances. Returns true if a change of members has just committed.
   * Removed members then count for one more election timeout, so that the last messages reach them.
   */
  onCommit(nowMs: number): boolean {
    if (!this.#isChanging) return false;
    const { configurationsInUse, options } = this.#loop.raft;
    this.#isChanging = configurationsInUse.length > 1;
    if (this.#isChanging) return false;
    const [, maxTimeoutMs] = options.timing.electionTimeoutMs;
    this.#oldMembersUntilMs = nowMs + maxTimeoutMs;
    return true;
  }

  /** Returns when {@link expire} must be called next. */
  nextDeadline(): number {
    let deadlineMs = this.#oldMembersUntilMs;
    for (const { id, keptUntilMs } of this.#peers.values()) {
      if (!this.isMember(id)) deadlineMs = Math.min(deadlineMs, keptUntilMs);
    }
    return deadlineMs;
  }

  expire(nowMs: number): void {
    if (nowMs >= this.#undecodableUntilMs) this.undecodable = undefined;
    if (nowMs >= this.#oldMembersUntilMs) this.followConfiguration(nowMs);
    for (const { id, keptUntilMs } of this.#peers.values()) {
      if (!this.isMember(id) && nowMs >= keptUntilMs) this.#peers.delete(id);
    }
  }

  /** Passes the addresses to the transport, if they have changed. */
  updateTransport(): void {
    const peers = [...this.#peers.values()];
    const known = this.#directory;
    const isKnown = ({ id, route }: Peer) => known?.has(id) && known.get(id) === route.address;
    if (known?.size === peers.length && peers.every(isKnown)) return;
    this.#directory = new Map(peers.map(({ id, route }) => [id, route.address]));
    this.#loop.transport.setPeers(this.#directory);
  }

  #add(id: NodeId, nowMs: number): Peer {
    const known = this.#peers.get(id);
    if (known !== undefined) return known;
    const peer = {
      id,
      route: new Route(),
      announcementTimer: new AnnouncementTimer(),
      keptUntilMs: nowMs,
    };
    const { configuration } = this.#loop.raft.options;
    peer.route.learn("configured", this.peerAddressOf(addressOf(configuration, id)));
    peer.announcementTimer.sendNow(nowMs);
    this.#peers.set(id, peer);
    return peer;
  }
}
