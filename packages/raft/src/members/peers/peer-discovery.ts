// Finds the nodes behind the option `peers`. In each round, it resolves the names, and probes
// each address for its node id. All other code identifies a peer by that id. So a new node at a
// reused address is not mistaken for the old one.

import { type Clock, codeOf, type Discovery, type FoundNode, messageOf } from "@quorate/contracts";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { RETRY_MS } from "../announcements/timer.ts";
import type { PeerRegistry } from "./peer-registry.ts";

/** The reason why a node may exist that this node has not found. */
export type DiscoveryProblem =
  /** A lookup or a probe has not ended yet. */
  | { readonly type: "pending" }
  /** A name has no addresses. */
  | { readonly type: "unresolved"; readonly name: string; readonly cause: string }
  /** Nothing listens at these addresses. */
  | { readonly type: "silent"; readonly addresses: readonly string[]; readonly cause: string }
  /** The handshake with these addresses fails. */
  | { readonly type: "rejected"; readonly addresses: readonly string[]; readonly cause: string };

export type DiscoveryResult = {
  /** The ids of the nodes that were last found at the current addresses, ascending. */
  readonly ids: readonly NodeId[];
  /** Undefined if every name has an address, and a node replies at every address. */
  readonly problem: DiscoveryProblem | undefined;
  /** True if nodes can be omitted, as by DNS or a broker. False for a list of single hosts. */
  readonly isDns: boolean;
  /** How long the lookups have had the same result. */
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
  /** After a failure, the addresses of the previous lookup. */
  readonly addresses: readonly string[];
  readonly failure?: string;
};

/** The result of probing one resolved address. */
type Probe = {
  /** The node that was last found here, even if the address is silent now. */
  found?: FoundNode;
  failure?: { readonly isSilent: boolean; readonly cause: string } | undefined;
  isProbing: boolean;
};

export type DiscoveryMode = "searching" | "preventingBootstrap" | "idle";

/** The time between two rounds. */
const intervalsMs: Readonly<Record<DiscoveryMode, number>> = {
  /** The node has no leader, or has met another cluster or a copy of itself. */
  searching: RETRY_MS,
  /**
   * The node leads, and `bootstrapUntil` still lets new nodes bootstrap a cluster. If their DNS
   * responses omit this cluster, the leader must reach them before those responses count as stable.
   */
  preventingBootstrap: 2000,
  /** The node has a leader. New nodes announce themselves, so it only looks for a split brain. */
  idle: 30_000,
};

/** The pause before a round that the announcement of an unknown node has caused. */
const MIN_PAUSE_MS = 100;
const MAX_ADDRESSES = 256;

export class PeerDiscovery {
  readonly #dependencies: Dependencies;
  readonly #probes = new Map<string, Probe>();
  /** The nodes whose address another node has taken, oldest first. */
  #replaced: readonly NodeId[] = [];
  #lookups: readonly Lookup[] = [];
  #isListening = false;
  #isResolving = false;
  #mustProbeAll = false;
  #startedAtMs = Number.NEGATIVE_INFINITY;
  #changedAtMs = 0;
  #resolvedAtMs = 0;
  /** Cached, because an empty node reads the result in every turn. */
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

  /** The address at which this node has found itself, or else the address that it connects from. */
  get ownAddress(): string | undefined {
    const own = [...this.#probes].find(([, { found }]) => this.#isSelf(found));
    return own?.[0] ?? this.#found()[0]?.ownAddress;
  }

  /** The addresses at which another process runs with this node's store. */
  get cloneAddresses(): readonly string[] {
    return [...this.#probes.keys()].filter((address) => this.#nodeAt(address)?.isCopy === true);
  }

  /** True if two processes seem to run with this id. */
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

  /** True if another node has taken the address of the node with this id. */
  isReplaced(id: NodeId): boolean {
    return this.#replaced.includes(id) && !this.result.ids.includes(id);
  }

  onListening(): void {
    this.#isListening = true;
  }

  /** If `peers` is a list, plans to probe all of it: the new process may have taken an address. */
  onNewContact(id: NodeId): void {
    const { ids, isDns } = this.result;
    this.#mustProbeAll ||= !isDns && !ids.includes(id);
  }

  /** Begins a round if one is due. Returns when it must be called next. */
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
      if (addresses.length > MAX_ADDRESSES) return failed(`it has over ${MAX_ADDRESSES} addresses`);
      return { name, addresses: [...new Set(addresses)].toSorted() };
    } catch (error) {
      return failed(messageOf(error));
    }
  }

  /** A probe costs a handshake, so it is skipped while the node at this address replies. */
  #probeIfNeeded(address: string): void {
    const { peers, clock } = this.#dependencies;
    const probe = this.#probes.get(address) ?? { isProbing: false };
    this.#probes.set(address, probe);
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
   * Prefers the address in use, if the node is found there too. Otherwise each round could redirect
   * this node's messages from the original to a copy, which replies to no announcement.
   */
  #addressToUse(id: NodeId, foundAt: string): string {
    const inUse = this.#dependencies.peers.get(id)?.route.address ?? foundAt;
    return this.#nodeAt(inUse)?.nodeId === id ? inUse : foundAt;
  }

  /** Returns the node that has responded to the latest probe of an address. */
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
      const cause = failure ?? (addresses.length === 0 ? "it has no address" : undefined);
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
    // A listed host such as localhost has two addresses, and its node may listen on one of them.
    const isListedHost = typeof this.#dependencies.names !== "string" && isOneHost(lookup);
    return isListedHost && missing.length < lookup.addresses.length ? [] : missing;
  }
}

/** True for `host:port` with at most one IPv4 address and one IPv6 address. */
function isOneHost({ name, addresses }: Lookup): boolean {
  return parseHostPort(name) !== undefined && fitOneHost(addresses);
}

/** True if there is at most one IPv4 address and at most one IPv6 address. */
function fitOneHost(addresses: readonly string[]): boolean {
  const families = new Set(addresses.map((address) => address.startsWith("[")));
  return families.size === addresses.length;
}
