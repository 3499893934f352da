// Finds other processes that run with this node's store, such as on a cloned disk.
//
// The peers reject a copy, but cannot tell it so: their announcements go to the original. And the
// copies of two followers would be a majority of their own. So a node looks for itself, at the
// addresses of `peers` and at its "home", the address that its log recorded for it before this
// start.
//
// The process at home is the member. A process elsewhere is the member once all other voters reply
// to it. Until then, it yields to any other process with its store.
//
// If a whole cluster is copied, two processes can be the member. See `#meetsCopiedCluster`.

import type { FoundNode } from "@quorate/contracts";
import { votersOf } from "@quorate/core/internal";
import type { Loop } from "../../loop/loop.ts";
import { isRecent, RETRY_MS } from "../announcements/timer.ts";
import type { Identity } from "../identity/identity.ts";
import { addressOf } from "../peers/addresses.ts";
import type { Deployment } from "../peers/deployment.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";

export type CopiesDependencies = {
  readonly loop: Loop;
  readonly identity: Identity;
  readonly deployment: Deployment;
  readonly peers: PeerRegistry;
  readonly onChange: () => void;
};

/** A copy that finds its original at home stops within this time. */
const COPY_STOPS_MS = 4 * RETRY_MS;

export class Copies {
  readonly #dependencies: CopiesDependencies;
  readonly #home: string | undefined;
  #isMember: boolean;
  /** How many probes in a row have found another process at home; undefined before the first. */
  #sightingsAtHome: number | undefined;
  #probeAtMs = Number.POSITIVE_INFINITY;
  #foundAtMs = Number.NEGATIVE_INFINITY;
  #foundSinceMs: number | undefined;
  #hasProbedAll = false;
  #yieldsAsMember = false;

  constructor(dependencies: CopiesDependencies) {
    const { loop, identity, deployment, peers } = dependencies;
    const { latestConfiguration, options } = loop.raft;
    const home = peers.peerAddressOf(addressOf(latestConfiguration.configuration, options.id));
    const isNamed = deployment.peerDiscovery === undefined;
    const hasStayed = isNamed && home === peers.peerAddressOf(deployment.ownAddress);
    this.#dependencies = dependencies;
    this.#home = home;
    const { discovery } = loop.transport;
    // Named members do not announce themselves through a broker.
    const canSearch = discovery !== undefined && !(isNamed && discovery.usesBroker === true);
    this.#isMember = !identity.hasData || hasStayed || !canSearch;
  }

  /** The addresses of the other processes. */
  get addresses(): readonly string[] {
    const addresses = new Set(this.#dependencies.deployment.peerDiscovery?.addressesOfCopies);
    const isHomeTaken = !this.#isMember && (this.#sightingsAtHome ?? 0) > 0;
    if (isHomeTaken && this.#home !== undefined) addresses.add(this.#home);
    return [...addresses].toSorted();
  }

  /** The home, if another process stays there. An older copy there would have been stopped. */
  get addressOfOriginal(): string | undefined {
    return (this.#sightingsAtHome ?? 0) >= 2 ? this.#home : undefined;
  }

  /** True until this node is the member, or has probed every address once. */
  get isSearching(): boolean {
    if (this.#isMember) return false;
    if (this.#home !== undefined && this.#sightingsAtHome === undefined) return true;
    return this.#dependencies.deployment.peerDiscovery?.hasProbedAll === false;
  }

  /** True while {@link review} must be called regularly. */
  get isUnsettled(): boolean {
    return !this.#isMember || this.#foundSinceMs !== undefined;
  }

  onListening(): void {
    this.#probeAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Returns true if this node must yield to another process. */
  review(nowMs: number): boolean {
    if (this.addresses.length > 0) this.#foundAtMs = nowMs;
    // One failed handshake does not mean that the other process has stopped.
    const isFound = isRecent(this.#foundAtMs, nowMs);
    this.#foundSinceMs = isFound ? (this.#foundSinceMs ?? nowMs) : undefined;
    this.#isMember ||= !isFound && !this.isSearching && this.#doAllVotersReply(nowMs);
    // Keep yielding, or the remaining copies would serve while an operator stops them one by one.
    this.#yieldsAsMember = isFound && (this.#yieldsAsMember || this.#meetsCopiedCluster(nowMs));
    this.#hasProbedAll ||= this.#dependencies.deployment.peerDiscovery?.hasProbedAll === true;
    if (this.#isMember) return this.#yieldsAsMember;
    if (this.#home !== undefined && nowMs >= this.#probeAtMs) void this.#probe(this.#home);
    return isFound;
  }

  /** True if the other process may be serving, together with copies of the other voters. */
  #meetsCopiedCluster(nowMs: number): boolean {
    const { loop, deployment } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    const copied = voters.filter((id) => deployment.peerDiscovery?.isFoundTwice(id));
    // A host that starts again after its cluster has moved is at home, but has old data.
    if (!this.#hasProbedAll) return 2 * copied.length > voters.length;
    // Copies of only some voters yield, so they must not stop a running cluster.
    const hasStayed = this.#foundAtMs - (this.#foundSinceMs ?? nowMs) >= COPY_STOPS_MS;
    return hasStayed && copied.length === voters.length;
  }

  #doAllVotersReply(nowMs: number): boolean {
    const { loop, peers } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    return voters.every((id) => id === loop.raft.options.id || peers.isReplying(id, nowMs));
  }

  async #probe(home: string): Promise<void> {
    const { loop, deployment, onChange } = this.#dependencies;
    this.#probeAtMs = Number.POSITIVE_INFINITY;
    const found = await this.#identify(home);
    this.#probeAtMs = loop.clock.now() + RETRY_MS;
    this.#sightingsAtHome = found?.isCopy === true ? (this.#sightingsAtHome ?? 0) + 1 : 0;
    // A name may also belong to a replacement with another store. A random id may not.
    const hasRandomId = deployment.peerDiscovery !== undefined;
    this.#isMember ||= hasRandomId && found?.nodeId === loop.raft.options.id && !found.isCopy;
    onChange();
  }

  /** Resolves with undefined if no node of this cluster responds. */
  async #identify(address: string): Promise<FoundNode | undefined> {
    return this.#dependencies.loop.transport.discovery?.identify(address).catch(() => undefined);
  }
}
