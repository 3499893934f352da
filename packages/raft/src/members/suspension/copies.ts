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

export type CopiesDependencies = {
  readonly loop: Loop;
  readonly identity: Identity;
  readonly deployment: Deployment;
  readonly peers: PeerRegistry;
  readonly onChange: () => void;
};

/** A copy that finds its original at the previous address stops within this time. */
const COPY_STOPS_MS = 4 * RETRY_MS;

export class Copies {
  readonly #dependencies: CopiesDependencies;
  readonly #previousAddress: string | undefined;
  #isOriginal: boolean;
  /** How many probes in a row found this store at the previous address. Undefined before any. */
  #probeHits: number | undefined;
  #probeAtMs = Number.POSITIVE_INFINITY;
  #foundAtMs = Number.NEGATIVE_INFINITY;
  #foundSinceMs: number | undefined;
  #hasProbedAll = false;
  #isClusterCopied = false;

  constructor(dependencies: CopiesDependencies) {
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
    this.#isOriginal = !identity.hasData || hasSameAddress || !canSearch;
  }

  /** The addresses of the other processes that run with this store. */
  get addresses(): readonly string[] {
    const addresses = new Set(this.#dependencies.deployment.peerDiscovery?.addressesOfCopies);
    const isTaken = !this.#isOriginal && (this.#probeHits ?? 0) > 0;
    if (isTaken && this.#previousAddress !== undefined) addresses.add(this.#previousAddress);
    return [...addresses].toSorted();
  }

  /** Rule 1. One probe is not enough: it may find an older copy, which its peers soon stop. */
  get addressOfOriginal(): string | undefined {
    return (this.#probeHits ?? 0) >= 2 ? this.#previousAddress : undefined;
  }

  /** True until this process counts as the original, or has probed every address once. */
  get isSearching(): boolean {
    if (this.#isOriginal) return false;
    if (this.#previousAddress !== undefined && this.#probeHits === undefined) return true;
    return this.#dependencies.deployment.peerDiscovery?.hasProbedAll === false;
  }

  /** True while {@link review} must be called regularly. */
  get needsPolling(): boolean {
    return !this.#isOriginal || this.#foundSinceMs !== undefined;
  }

  onListening(): void {
    this.#probeAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Returns true if this node must be suspended because another process has its store. */
  review(nowMs: number): boolean {
    if (this.addresses.length > 0) this.#foundAtMs = nowMs;
    // One failed handshake does not mean that the other process has stopped.
    const isFound = isRecent(this.#foundAtMs, nowMs);
    this.#foundSinceMs = isFound ? (this.#foundSinceMs ?? nowMs) : undefined;
    this.#isOriginal ||= !isFound && !this.isSearching && this.#doAllVotersReply(nowMs);
    // Stay suspended, or the remaining copies would serve while an operator stops them one by one.
    this.#isClusterCopied = isFound && (this.#isClusterCopied || this.#findsCopiedCluster(nowMs));
    this.#hasProbedAll ||= this.#dependencies.deployment.peerDiscovery?.hasProbedAll === true;
    if (this.#isOriginal) return this.#isClusterCopied;
    if (this.#previousAddress !== undefined && nowMs >= this.#probeAtMs) {
      void this.#probe(this.#previousAddress);
    }
    return isFound;
  }

  /** Rule 3. True if the other process may be serving, together with copies of the other voters. */
  #findsCopiedCluster(nowMs: number): boolean {
    const { loop, deployment } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    const copied = voters.filter((id) => deployment.peerDiscovery?.isFoundTwice(id));
    // This node is starting. It may be an old host of a cluster that has moved, and have old data.
    if (!this.#hasProbedAll) return 2 * copied.length > voters.length;
    // If only some voters are copied, rule 2 suspends the copies, and the originals may continue.
    const hasLasted = this.#foundAtMs - (this.#foundSinceMs ?? nowMs) >= COPY_STOPS_MS;
    return hasLasted && copied.length === voters.length;
  }

  #doAllVotersReply(nowMs: number): boolean {
    const { loop, peers } = this.#dependencies;
    const voters = votersOf(loop.raft.latestConfiguration.configuration);
    return voters.every((id) => id === loop.raft.options.id || peers.isReplying(id, nowMs));
  }

  async #probe(address: string): Promise<void> {
    const { loop, deployment, onChange } = this.#dependencies;
    this.#probeAtMs = Number.POSITIVE_INFINITY;
    const found = await this.#identify(address);
    this.#probeAtMs = loop.clock.now() + RETRY_MS;
    this.#probeHits = found?.isCopy === true ? (this.#probeHits ?? 0) + 1 : 0;
    // Rule 1: has this process found itself? Only a random id proves that, because a node on
    // another disk can have the same id from the option `members`.
    const hasRandomId = deployment.peerDiscovery !== undefined;
    this.#isOriginal ||= hasRandomId && found?.nodeId === loop.raft.options.id && !found.isCopy;
    onChange();
  }

  /** Resolves with undefined if no node of this cluster responds. */
  async #identify(address: string): Promise<FoundNode | undefined> {
    return this.#dependencies.loop.transport.discovery?.identify(address).catch(() => undefined);
  }
}
