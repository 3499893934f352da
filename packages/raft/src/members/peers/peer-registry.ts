// Tracks the peers that a node sends messages to, and their addresses.
//
// That includes the members of the committed configuration and any later ones, the nodes listed in
// the options and, for a limited time, any node that sends us an announcement. A lagging node needs
// the last group because its log may be missing the newest members, and one of them could be the
// leader (thesis 4.1).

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
  /** When to remove the node from the registry if it isn't a member. */
  keptUntilMs: number;
  /** Why the transport last failed to reach the node. Cleared when it connects. */
  failure?: PeerFailure | undefined;
};

/** How long a non-member stays in the registry after we last had a reason to keep it. */
const KEEP_MS = 10_000;
/**
 * Remote hosts choose their own IDs, so the registry could grow without bound if it had no limit.
 */
const MAX_NON_MEMBERS = 64;
/**
 * How long to remember a decoding failure. A peer that uses a different codec will keep causing new
 * ones.
 */
const UNDECODABLE_MS = 30_000;

export class PeerRegistry {
  /**
   * Why the broker is unusable, if it is. While this is set, a peer's silence tells us nothing
   * about the peer.
   */
  brokerFailure: string | undefined;
  /**
   * The sender and error message for data that we recently failed to decode. While this is set, a
   * silent peer may in fact be running with a different codec.
   */
  undecodable: string | undefined;
  #undecodableUntilMs = 0;
  readonly #loop: Loop;
  readonly #peers = new Map<NodeId, Peer>();
  #members: ReadonlySet<NodeId> = new Set();
  #oldestConfigurationIndex = 0;
  /**
   * When the previous configuration's members stop counting as members, or Infinity if there aren't
   * any.
   */
  #oldMembersUntilMs = Number.POSITIVE_INFINITY;
  #isChanging = false;
  /** The peer directory that we last gave to the transport. */
  #directory: PeerDirectory | undefined;

  constructor(loop: Loop) {
    this.#loop = loop;
  }

  /** Extracts the transport address from a member's encoded addresses. */
  peerAddressOf(address: string | undefined): string | undefined {
    return address === undefined ? undefined : peerAddressIn(address);
  }

  /** The index of the oldest configuration whose nodes still count as members. */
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

  /**
   * Adds a node or extends its expiry time. Returns undefined for our own ID, or if the registry is
   * full.
   */
  keep(id: NodeId, nowMs: number): Peer | undefined {
    if (id === this.#loop.raft.options.id) return undefined;
    const hasRoom = this.#peers.size < this.#members.size + MAX_NON_MEMBERS;
    const peer = hasRoom ? this.#add(id, nowMs) : this.#peers.get(id);
    if (peer !== undefined) peer.keptUntilMs = nowMs + KEEP_MS;
    return peer;
  }

  /**
   * Returns true if a node has replied at its current address and doesn't owe us an overdue reply.
   */
  isReplying(id: NodeId, nowMs: number): boolean {
    const peer = this.#peers.get(id);
    return peer !== undefined && peer.route.isConfirmed && !peer.announcementTimer.isOverdue(nowMs);
  }

  /**
   * Records that discovery found a node at an address. If the node's current address works, we keep
   * using it.
   */
  onFound(id: NodeId, address: string, nowMs: number): void {
    const peer = this.keep(id, nowMs);
    if (peer === undefined || this.isReplying(id, nowMs)) return;
    peer.route.onFound(address, nowMs);
    peer.announcementTimer.sendNow(nowMs);
  }

  /** Records why a connection failed, so that conditions can report the cause. */
  noteFailure(event: TransportEvent, nowMs: number): void {
    if (event.type === "garbageReceived" && event.code === "QUORATE_DECODE_FAILED") {
      // Keep the first error message, because every different message would be logged as a new
      // condition.
      if (nowMs >= this.#undecodableUntilMs) this.undecodable = `${event.from} (${event.detail})`;
      this.#undecodableUntilMs = nowMs + UNDECODABLE_MS;
    }
    if ("broker" in event) this.brokerFailure = "detail" in event ? event.detail : undefined;
    if (event.type !== "peerUnreachable" && event.type !== "peerConnected") return;
    const peer = this.#peers.get(event.peer);
    if (peer !== undefined) peer.failure = "detail" in event ? event : undefined;
  }

  /** Keeps the nodes listed in our options in the registry, even if they aren't members. */
  keepListed(nowMs: number): void {
    const { id: ownId, configuration } = this.#loop.raft.options;
    for (const id of membersOf(configuration)) {
      if (id === ownId) continue;
      const peer = this.#add(id, nowMs);
      peer.keptUntilMs = nowMs + KEEP_MS;
    }
  }

  /**
   * Updates the members and their addresses from the committed configuration and any later ones.
   */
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
   * Call this when the commit index advances. Returns true if a membership change has just
   * committed. Removed nodes still count as members for one more election timeout, so that our
   * final messages reach them.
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

  /** Returns the time at which {@link expire} next needs to be called. */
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

  /** Gives the transport the current peer addresses, if they've changed. */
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
