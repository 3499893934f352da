// Discovers the nodes that the `peers` option points to. Each round resolves the names and probes
// every address for its node ID. All other code identifies peers by that ID, so a new node at a
// reused address isn't mistaken for the old one.

import { type Clock, codeOf, type Discovery, type FoundNode, messageOf } from "@quorate/contracts";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { RETRY_MS } from "../announcements/timer.ts";
import type { PeerRegistry } from "./peer-registry.ts";

/** Why discovery may have missed a node. */
export type DiscoveryProblem =
  /** A lookup or probe is still in progress. */
  | { readonly type: "pending" }
  /** A name didn't resolve to any addresses. */
  | { readonly type: "unresolved"; readonly name: string; readonly cause: string }
  /** Nothing is listening at these addresses. */
  | { readonly type: "silent"; readonly addresses: readonly string[]; readonly cause: string }
  /** The handshake with these addresses failed. */
  | { readonly type: "rejected"; readonly addresses: readonly string[]; readonly cause: string };

export type DiscoveryResult = {
  /** The IDs of the nodes last found at the current addresses, in ascending order. */
  readonly ids: readonly NodeId[];
  /** Undefined if every name resolves and a node responds at every address. */
  readonly problem: DiscoveryProblem | undefined;
  /**
   * True if the results could be missing nodes, as with DNS or a broker. False for a list of
   * individual hosts.
   */
  readonly isDns: boolean;
  /** How long the lookup results have been stable. */
  readonly unchangedMs: number;
};

type Dependencies = {
  readonly id: NodeId;
  readonly names: string | readonly string[];
  readonly discovery: Discovery;
  readonly clock: Clock;
  readonly peers: PeerRegistry;
  readonly onChange: () => void;
};

type Lookup = {
  readonly name: string;
  /** If the lookup failed, these are the addresses from the previous one. */
  readonly addresses: readonly string[];
  readonly failure?: string;
};

/** The result of probing a resolved address. */
type Probe = {
  /** The node last found at this address, even if it's no longer responding. */
  found?: FoundNode;
  failure?: { readonly isSilent: boolean; readonly cause: string } | undefined;
  isProbing: boolean;
};

export type DiscoveryMode = "searching" | "preventingBootstrap" | "idle";

/** The interval between discovery rounds in each mode. */
const intervalsMs: Readonly<Record<DiscoveryMode, number>> = {
  /** The node has no leader, or has seen another cluster or a clone of itself. */
  searching: RETRY_MS,
  /**
   * The node is the leader, and `bootstrapUntil` still allows new nodes to bootstrap a cluster. If
   * their DNS results are missing our nodes, the leader has to reach them before those results
   * count as stable.
   */
  preventingBootstrap: 2000,
  /**
   * The node has a leader. New nodes announce themselves, so discovery is only needed to detect a
   * split brain.
   */
  idle: 30_000,
};

/** The minimum interval between rounds when an unknown node's announcement triggers one early. */
const MIN_PAUSE_MS = 100;
const MAX_ADDRESSES = 256;

export class PeerDiscovery {
  readonly #dependencies: Dependencies;
  readonly #probes = new Map<string, Probe>();
  /** The nodes whose addresses have been taken over by other nodes, oldest first. */
  #replaced: readonly NodeId[] = [];
  #lookups: readonly Lookup[] = [];
  #isListening = false;
  #isResolving = false;
  #mustProbeAll = false;
  #startedAtMs = Number.NEGATIVE_INFINITY;
  #changedAtMs = 0;
  #resolvedAtMs = 0;
  /** Cached because an empty node reads the result on every turn. */
  #result: DiscoveryResult | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  get result(): DiscoveryResult {
    this.#result ??= {
      ids: [...new Set(this.#found().map(({ nodeId }) => nodeId))].toSorted(),
      problem: this.#problem(),
      isDns: typeof this.#dependencies.names === "string" || !this.#lookups.every(isOneHost),
      unchangedMs: this.#resolvedAtMs - this.#changedAtMs,
    };
    return this.#result;
  }

  /** The address at which this node found itself or, failing that, the address it connects from. */
  get ownAddress(): string | undefined {
    const own = [...this.#probes].find(([, { found }]) => this.#isSelf(found));
    return own?.[0] ?? this.#found()[0]?.ownAddress;
  }

  /** The addresses of other processes that are running with this node's store. */
  get cloneAddresses(): readonly string[] {
    return [...this.#probes.keys()].filter((address) => this.#nodeAt(address)?.isCopy === true);
  }

  /** Returns true if two processes appear to be running with this node ID. */
  isFoundTwice(id: NodeId): boolean {
    if (id === this.#dependencies.id) return this.cloneAddresses.length > 0;
    const addresses = [...this.#probes.keys()];
    return !fitOneHost(addresses.filter((address) => this.#nodeAt(address)?.nodeId === id));
  }

  /** True once every address has responded or failed. */
  get hasProbedAll(): boolean {
    const hasEnded = ({ found, failure }: Probe) => found !== undefined || failure !== undefined;
    return this.#lookups.length > 0 && [...this.#probes.values()].every(hasEnded);
  }

  /** Returns true if another node has taken over the given node's address. */
  isReplaced(id: NodeId): boolean {
    return this.#replaced.includes(id) && !this.result.ids.includes(id);
  }

  onListening(): void {
    this.#isListening = true;
  }

  /**
   * If `peers` is a list, schedules a probe of every address, because the new process may have
   * taken over one of them.
   */
  onNewContact(id: NodeId): void {
    const { ids, isDns } = this.result;
    this.#mustProbeAll ||= !isDns && !ids.includes(id);
  }

  /** Starts a discovery round if one is due, and returns the time at which to call this again. */
  reconcile(nowMs: number, mode: DiscoveryMode): number {
    if (!this.#isListening || this.#isResolving) return Number.POSITIVE_INFINITY;
    const dueAtMs = this.#startedAtMs + (this.#mustProbeAll ? MIN_PAUSE_MS : intervalsMs[mode]);
    if (nowMs < dueAtMs) return dueAtMs;
    this.#startedAtMs = nowMs;
    void this.#round();
    return Number.POSITIVE_INFINITY;
  }

  async #round(): Promise<void> {
    const { names, clock } = this.#dependencies;
    this.#isResolving = true;
    const lookups = await Promise.all([names].flat().map((name) => this.#lookUp(name)));
    this.#isResolving = false;
    this.#resolvedAtMs = clock.now();
    const isSame = JSON.stringify(lookups) === JSON.stringify(this.#lookups);
    if (!isSame) this.#changedAtMs = this.#resolvedAtMs;
    this.#lookups = lookups;
    const addresses = new Set(lookups.flatMap((lookup) => lookup.addresses));
    for (const address of this.#probes.keys()) {
      if (!addresses.has(address)) this.#probes.delete(address);
    }
    for (const address of addresses) this.#probeIfNeeded(address);
    this.#mustProbeAll = false;
    this.#onChange();
  }

  async #lookUp(name: string): Promise<Lookup> {
    const failed = (failure: string): Lookup => {
      const addresses = this.#lookups.find((lookup) => lookup.name === name)?.addresses ?? [];
      return { name, addresses, failure };
    };
    try {
      const addresses = await this.#dependencies.discovery.resolve(name);
      if (addresses.length > MAX_ADDRESSES) {
        return failed(`the lookup returned more than ${MAX_ADDRESSES} addresses`);
      }
      return { name, addresses: [...new Set(addresses)].toSorted() };
    } catch (error) {
      return failed(messageOf(error));
    }
  }

  /**
   * Probes an address unless the node there is already replying, since every probe costs a
   * handshake.
   */
  #probeIfNeeded(address: string): void {
    const { peers, clock } = this.#dependencies;
    const probe = this.#probes.getOrInsert(address, { isProbing: false });
    const found = this.#nodeAt(address);
    if (this.#isSelf(found) || probe.isProbing) return;
    const nodeId = found?.nodeId;
    const isInUse = nodeId !== undefined && peers.get(nodeId)?.route.address === address;
    const isReplying = isInUse && peers.isReplying(nodeId, clock.now());
    if (isReplying && !this.#mustProbeAll) peers.keep(nodeId, clock.now());
    else void this.#identify(address, probe);
  }

  async #identify(address: string, probe: Probe): Promise<void> {
    const { discovery, peers, clock } = this.#dependencies;
    probe.isProbing = true;
    try {
      const found = await discovery.identify(address);
      const before = probe.found?.nodeId;
      if (before !== undefined && before !== found.nodeId) {
        this.#replaced = [...this.#replaced, before].slice(-MAX_ADDRESSES);
      }
      probe.found = found;
      probe.failure = undefined;
      peers.onFound(found.nodeId, this.#addressToUse(found.nodeId, address), clock.now());
    } catch (error) {
      const isSilent = codeOf(error) === "QUORATE_PEER_UNREACHABLE";
      probe.failure = { isSilent, cause: messageOf(error) };
    }
    probe.isProbing = false;
    this.#onChange();
  }

  /**
   * Prefers the address we're already using if the node was found there too. Otherwise any round
   * could redirect our messages from the original to a clone, which never replies to announcements.
   */
  #addressToUse(id: NodeId, foundAt: string): string {
    const inUse = this.#dependencies.peers.get(id)?.route.address ?? foundAt;
    return this.#nodeAt(inUse)?.nodeId === id ? inUse : foundAt;
  }

  /** Returns the node that responded to the latest probe of an address. */
  #nodeAt(address: string): FoundNode | undefined {
    const probe = this.#probes.get(address);
    return probe?.failure === undefined ? probe?.found : undefined;
  }

  #isSelf(found: FoundNode | undefined): boolean {
    return found?.nodeId === this.#dependencies.id && !found.isCopy;
  }

  #onChange(): void {
    this.#result = undefined;
    this.#dependencies.onChange();
  }

  #found(): readonly FoundNode[] {
    return [...this.#probes.values()].flatMap(({ found }) => found ?? []);
  }

  #problem(): DiscoveryProblem | undefined {
    if (this.#lookups.length === 0) return { type: "pending" };
    for (const { name, addresses, failure } of this.#lookups) {
      const cause =
        failure ?? (addresses.length === 0 ? "the lookup returned no addresses" : undefined);
      if (cause !== undefined) return { type: "unresolved", name, cause };
    }
    const missing = this.#lookups.flatMap((lookup) => this.#missingAddresses(lookup));
    const failureAt = (address: string) => this.#probes.get(address)?.failure;
    for (const type of ["rejected", "silent"] as const) {
      const addresses = missing.filter((each) => failureAt(each)?.isSilent === (type === "silent"));
      const cause = failureAt(addresses[0] ?? "")?.cause;
      if (cause !== undefined) return { type, addresses, cause };
    }
    return missing.length > 0 ? { type: "pending" } : undefined;
  }

  #missingAddresses(lookup: Lookup): readonly string[] {
    const missing = lookup.addresses.filter((address) => {
      const probe = this.#probes.get(address);
      return probe?.found === undefined || probe.failure !== undefined;
    });
    // A listed host such as localhost can resolve to both an IPv4 and an IPv6 address, and its node
    // may only be listening on one of them.
    const isListedHost = typeof this.#dependencies.names !== "string" && isOneHost(lookup);
    return isListedHost && missing.length < lookup.addresses.length ? [] : missing;
  }
}

/** Returns true for a `host:port` name that resolves to at most one IPv4 and one IPv6 address. */
function isOneHost({ name, addresses }: Lookup): boolean {
  return parseHostPort(name) !== undefined && fitOneHost(addresses);
}

/** Returns true if there's at most one IPv4 address and at most one IPv6 address. */
function fitOneHost(addresses: readonly string[]): boolean {
  const families = new Set(addresses.map((address) => address.startsWith("[")));
  return families.size === addresses.length;
}
