// Finds other processes that run with this node's store, such as on a cloned disk.
//
// The peers reject a copy, but cannot notify it: their announcements go to the original. And the
// copies of two followers would be a majority of their own. So a node probes for its own store: at
// the addresses of `peers`, and at its *previous address*, which its log had for it at this start.
//
// 1. The process at the previous address counts as the *original*.
// 2. A process elsewhere counts as the original once it finds no other process with its store, and
//    all other voters reply to it. Until then, it is suspended while it finds such a process.
// 3. If a whole cluster is copied, both processes can count as the original. So an original is
//    suspended too if it finds the voters twice.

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

/** A copy that finds its original at the previous address stops within this time. */
const CLONE_EXIT_GRACE_MS = 4 * RETRY_MS;

export class CloneDetector {
  readonly #dependencies: CloneDetectorDependencies;
  readonly #previousAddress: string | undefined;
  #isConfirmedOriginal: boolean;
  /** How many probes in a row found this store at the previous address. Undefined before any. */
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
    // With the option `members`, nodes cannot be probed through a broker.
    const canSearch = discovery !== undefined && !(isNamed && discovery.usesBroker === true);
    this.#isConfirmedOriginal = !identity.hasData || hasSameAddress || !canSearch;
  }

  /** The addresses of the other processes that run with this store. */
  get addresses(): readonly string[] {
    const addresses = new Set(this.#dependencies.deployment.peerDiscovery?.cloneAddresses);
    const isTaken = !this.#isConfirmedOriginal && (this.#consecutiveHits ?? 0) > 0;
    if (isTaken && this.#previousAddress !== undefined) addresses.add(this.#previousAddress);
    return [...addresses].toSorted();
  }

  /** Rule 1. One probe is not enough: it may find an older copy, which its peers soon stop. */
  get originalAddress(): string | undefined {
    return (this.#consecutiveHits ?? 0) >= 2 ? this.#previousAddress : undefined;
  }

  /** True until this process counts as the original, or has probed every address once. */
  get isProbing(): boolean {
    if (this.#isConfirmedOriginal) return false;
    if (this.#previousAddress !== undefined && this.#consecutiveHits === undefined) return true;
    return this.#dependencies.deployment.peerDiscovery?.hasProbedAll === false;
  }

  /** True while {@link reconcile} must be called regularly. */
  get needsPolling(): boolean {
    return !this.#isConfirmedOriginal || this.#cloneFirstSeenMs !== undefined;
  }

  onListening(): void {
    this.#nextProbeAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Returns true if this node must be suspended because another process has its store. */
  reconcile(nowMs: number): boolean {
    if (this.addresses.length > 0) this.#cloneLastSeenMs = nowMs;
    // One failed handshake does not mean that the other process has stopped.
    const seesClone = isRecent(this.#cloneLastSeenMs, nowMs);
    this.#cloneFirstSeenMs = seesClone ? (this.#cloneFirstSeenMs ?? nowMs) : undefined;
    this.#isConfirmedOriginal ||= !seesClone && !this.isProbing && this.#doAllVotersReply(nowMs);
    // Stay suspended, or the remaining copies would serve while an operator stops them one by one.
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

  /** Rule 3. True if the other process may be serving, together with copies of the other voters. */
  #detectsClonedCluster(nowMs: number): boolean {
    const { loop, deployment } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    const cloned = voters.filter((id) => deployment.peerDiscovery?.isFoundTwice(id));
    // This node is starting. It may be an old host of a cluster that has moved, and have old data.
    if (!this.#hasFinishedFirstScan) return 2 * cloned.length > voters.length;
    // If only some voters are copied, rule 2 suspends the copies, and the originals may continue.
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
    // Rule 1: has this process found itself? Only a random id proves that, because a node on
    // another disk can have the same id from the option `members`.
    const hasRandomId = deployment.peerDiscovery !== undefined;
    this.#isConfirmedOriginal ||=
      hasRandomId && found?.nodeId === loop.raft.options.id && !found.isCopy;
    onChange();
  }

  /** Resolves with undefined if no node of this cluster responds. */
  async #identify(address: string): Promise<FoundNode | undefined> {
    return this.#dependencies.loop.transport.discovery?.identify(address).catch(() => undefined);
  }
}
