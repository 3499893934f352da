// Looks for other processes running on a copy of this node's store, and decides whether this one
// should be `quarantined`.
//
// Peers reject a clone, but they can't tell it so, because their announcements go to the original.
// Worse, clones of two followers could form a majority of their own. Each node therefore probes for
// its own store at the addresses in `peers` and at its *previous address*, which is the one its log
// had for it at startup. Three rules decide who carries on:
//
// 1. The process at the previous address is the *confirmed original*.
// 2. A process at any other address is confirmed once it finds no clone and all the other voters
//    reply to it. Until then, it's `quarantined` whenever it sees another process with its store.
// 3. If a whole cluster is cloned, both processes can end up confirmed. So even a confirmed
//    original is `quarantined` if it finds duplicates of the voters.

import type { FoundNode } from "@quorate/contracts";
import { votersOf } from "@quorate/core/internal";
import type { Loop } from "../../loop/loop.ts";
import { isRecent, RETRY_MS } from "../announcements/timer.ts";
import type { Identity } from "../identity/identity.ts";
import { addressOf } from "../peers/addresses.ts";
import type { Deployment } from "../peers/deployment.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";

export type CloneDetectorDependencies = {
  readonly loop: Loop;
  readonly identity: Identity;
  readonly deployment: Deployment;
  readonly peers: PeerRegistry;
  readonly onChange: () => void;
};

/** How long to allow for a clone to find its original at the previous address and stop. */
const CLONE_EXIT_GRACE_MS = 4 * RETRY_MS;

export class CloneDetector {
  readonly #dependencies: CloneDetectorDependencies;
  readonly #previousAddress: string | undefined;
  #isConfirmedOriginal: boolean;
  /** How many probes in a row found our store at the previous address. Undefined until one ends. */
  #consecutiveHits: number | undefined;
  #nextProbeAtMs = Number.POSITIVE_INFINITY;
  #cloneLastSeenMs = Number.NEGATIVE_INFINITY;
  #cloneFirstSeenMs: number | undefined;
  #hasFinishedFirstScan = false;
  #isClusterCloned = false;

  constructor(dependencies: CloneDetectorDependencies) {
    const { loop, identity, deployment, peers } = dependencies;
    const { latestConfiguration, options } = loop.raft;
    const logged = peers.peerAddressOf(addressOf(latestConfiguration.configuration, options.id));
    const isNamed = deployment.peerDiscovery === undefined;
    const hasSameAddress = isNamed && logged === peers.peerAddressOf(deployment.ownAddress);
    this.#dependencies = dependencies;
    this.#previousAddress = logged;
    const { discovery } = loop.transport;
    // Named members (the `members` option) can't be probed through a broker.
    const canSearch = discovery !== undefined && !(isNamed && discovery.usesBroker === true);
    this.#isConfirmedOriginal = !identity.hasData || hasSameAddress || !canSearch;
  }

  /** The addresses of other processes that are running with this store. */
  get addresses(): readonly string[] {
    const addresses = new Set(this.#dependencies.deployment.peerDiscovery?.cloneAddresses);
    const isTaken = !this.#isConfirmedOriginal && (this.#consecutiveHits ?? 0) > 0;
    if (isTaken && this.#previousAddress !== undefined) addresses.add(this.#previousAddress);
    return [...addresses].toSorted();
  }

  /**
   * The original's address, if this process is a clone (rule 1). We require two hits, because the
   * first could be an older copy that its peers are about to stop.
   */
  get originalAddress(): string | undefined {
    return (this.#consecutiveHits ?? 0) >= 2 ? this.#previousAddress : undefined;
  }

  /** True until this process is confirmed as the original or has probed every address once. */
  get isProbing(): boolean {
    if (this.#isConfirmedOriginal) return false;
    if (this.#previousAddress !== undefined && this.#consecutiveHits === undefined) return true;
    return this.#dependencies.deployment.peerDiscovery?.hasProbedAll === false;
  }

  /** True if {@link reconcile} needs to be called periodically. */
  get needsPolling(): boolean {
    return !this.#isConfirmedOriginal || this.#cloneFirstSeenMs !== undefined;
  }

  onListening(): void {
    this.#nextProbeAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Returns true if this node should be `quarantined` because another process has its store. */
  reconcile(nowMs: number): boolean {
    if (this.addresses.length > 0) this.#cloneLastSeenMs = nowMs;
    // Remember a sighting for a while, since one failed handshake doesn't mean the clone is gone.
    const seesClone = isRecent(this.#cloneLastSeenMs, nowMs);
    this.#cloneFirstSeenMs = seesClone ? (this.#cloneFirstSeenMs ?? nowMs) : undefined;
    this.#isConfirmedOriginal ||= !seesClone && !this.isProbing && this.#doAllVotersReply(nowMs);
    // Stay `quarantined` until our own clone is gone. Otherwise the remaining clones would resume
    // serving while an operator was stopping them one by one.
    this.#isClusterCloned =
      seesClone && (this.#isClusterCloned || this.#detectsClonedCluster(nowMs));
    this.#hasFinishedFirstScan ||=
      this.#dependencies.deployment.peerDiscovery?.hasProbedAll === true;
    if (this.#isConfirmedOriginal) return this.#isClusterCloned;
    if (this.#previousAddress !== undefined && nowMs >= this.#nextProbeAtMs) {
      void this.#probe(this.#previousAddress);
    }
    return seesClone;
  }

  /**
   * True if our clone could be serving requests together with clones of the other voters (rule 3).
   */
  #detectsClonedCluster(nowMs: number): boolean {
    const { loop, deployment } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    const cloned = voters.filter((id) => deployment.peerDiscovery?.isFoundTwice(id));
    // Be stricter at startup, when this could be a stale host from a cluster that has since moved.
    if (!this.#hasFinishedFirstScan) return 2 * cloned.length > voters.length;
    // If only some voters were cloned, rule 2 quarantines the clones and the originals carry on.
    const hasLasted =
      this.#cloneLastSeenMs - (this.#cloneFirstSeenMs ?? nowMs) >= CLONE_EXIT_GRACE_MS;
    return hasLasted && cloned.length === voters.length;
  }

  #doAllVotersReply(nowMs: number): boolean {
    const { loop, peers } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    return voters.every((id) => id === loop.raft.options.id || peers.isReplying(id, nowMs));
  }

  async #probe(address: string): Promise<void> {
    const { loop, deployment, onChange } = this.#dependencies;
    this.#nextProbeAtMs = Number.POSITIVE_INFINITY;
    const found = await this.#identify(address);
    this.#nextProbeAtMs = loop.clock.now() + RETRY_MS;
    this.#consecutiveHits = found?.isCopy === true ? (this.#consecutiveHits ?? 0) + 1 : 0;
    // If the probe reached this very process, it's the original (rule 1). Only a random node ID
    // proves that, because with `members`, a node on a different disk could have the same ID.
    const hasRandomId = deployment.peerDiscovery !== undefined;
    this.#isConfirmedOriginal ||=
      hasRandomId && found?.nodeId === loop.raft.options.id && !found.isCopy;
    onChange();
  }

  /** Resolves to undefined if no node from this cluster responds. */
  async #identify(address: string): Promise<FoundNode | undefined> {
    return this.#dependencies.loop.transport.discovery?.identify(address).catch(() => undefined);
  }
}
