// Finds the instances behind the option `peers`: resolves its names, and asks each address for its
// node id. From there on, a node knows its peers only by id, so a reused address inherits nothing.

import {
  type Clock,
  codeOf,
  type Discovery,
  type FoundServer,
  messageOf,
} from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { splitAddress } from "./addresses.ts";
import type { PeerRegistry } from "./peer-registry.ts";
import { RETRY_MS } from "../hellos/hello-timer.ts";

/** Why an instance may exist that this node has not found. */
export type Gap =
  | { readonly type: "pending" }
  | { readonly type: "unresolved"; readonly name: string; readonly cause: string }
  | { readonly type: "silent"; readonly addresses: readonly string[]; readonly cause: string }
  | { readonly type: "refused"; readonly addresses: readonly string[]; readonly cause: string };

export type DiscoveryResult = {
  /** The nodes that have last answered at the present addresses, ascending. */
  readonly ids: readonly NodeId[];
  /** Undefined if every name has an address, and every address answers. */
  readonly gap: Gap | undefined;
  /** False for a list with one host in each entry. */
  readonly isDns: boolean;
  /** For how long the lookups have had the same result. */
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
  /** After a failure, those of the lookup before. */
  readonly addresses: readonly string[];
  readonly failure?: string;
};

/** One resolved address. */
type Probe = {
  /** The latest answer, even if the address is silent now. */
  found?: FoundServer;
  failure?: { readonly isSilent: boolean; readonly cause: string } | undefined;
  isProbing: boolean;
};

export type DiscoveryMode = "searching" | "guarding" | "idle";

/** The time between two rounds. */
const intervalsMs: Readonly<Record<DiscoveryMode, number>> = {
  /** The node has no leader. */
  searching: RETRY_MS,
  /**
   * The node leads while new instances may form a cluster. If their DNS answers omit its cluster,
   * it must reach them before those answers count as stable.
   */
  guarding: 2000,
  /** New instances report themselves, so the node only looks for a second cluster. */
  idle: 30_000,
};

/** The pause before a round that a new instance has caused. */
const MIN_PAUSE_MS = 100;
const MAX_ADDRESSES = 256;

/** The search of one node for its peers. */
export class PeerDiscovery {
  readonly #dependencies: Dependencies;
  readonly #probes = new Map<string, Probe>();
  /** Nodes at whose address another node has answered since, oldest first. */
  #replaced: readonly NodeId[] = [];
  #lookups: readonly Lookup[] = [];
  #isListening = false;
  #isResolving = false;
  #mustProbeAll = false;
  #startedAtMs = Number.NEGATIVE_INFINITY;
  #changedAtMs = 0;
  #resolvedAtMs = 0;
  /** Computed when it is needed: an empty node reads it in every turn. */
  #result: DiscoveryResult | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  get result(): DiscoveryResult {
    return (this.#result ??= {
      ids: [...new Set(this.#found().map(({ nodeId }) => nodeId))].toSorted(),
      gap: this.#gap(),
      isDns: typeof this.#dependencies.names === "string" || !this.#lookups.every(isOneHost),
      unchangedMs: this.#resolvedAtMs - this.#changedAtMs,
    });
  }

  /** The address at which this node has found itself, or else the one that it connects from. */
  get ownAddress(): string | undefined {
    const own = [...this.#probes].find(([, { found }]) => found?.nodeId === this.#dependencies.id);
    return own?.[0] ?? this.#found()[0]?.ownAddress;
  }

  /**
   * The addresses at which this node's id answers, if they are more than one host has. Copies of
   * the directory of a single voter all lead, and never send each other a hello.
   */
  get addressesOfCopies(): readonly string[] {
    const own = [...this.#probes]
      .filter(
        ([, { found, failure }]) =>
          found?.nodeId === this.#dependencies.id && failure === undefined,
      )
      .map(([address]) => address);
    return fitOneHost(own) ? [] : own.toSorted();
  }

  /** True if another node has taken the address of this one. */
  isReplaced(id: NodeId): boolean {
    return this.#replaced.includes(id) && !this.result.ids.includes(id);
  }

  onListening(): void {
    this.#isListening = true;
  }

  /** A process that was unknown may have taken an address of the list. */
  onNewContact(id: NodeId): void {
    const { ids, isDns } = this.result;
    this.#mustProbeAll ||= !isDns && !ids.includes(id);
  }

  /** Begins a round if one is due. Returns when it must be called next. */
  review(nowMs: number, mode: DiscoveryMode): number {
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
    for (const address of addresses) this.#visit(address);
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

  /** Asks an address, unless its node still answers there. A helloTimer costs a handshake. */
  #visit(address: string): void {
    const { id, peers, clock } = this.#dependencies;
    const probe = this.#probes.get(address) ?? { isProbing: false };
    this.#probes.set(address, probe);
    const nodeId = probe.failure === undefined ? probe.found?.nodeId : undefined;
    const isOwn = nodeId === id && this.addressesOfCopies.length === 0;
    if (isOwn || probe.isProbing) return;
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
      peers.onFound(found.nodeId, address, clock.now());
    } catch (error) {
      const isSilent = codeOf(error) === "QUORATE_PEER_UNREACHABLE";
      probe.failure = { isSilent, cause: messageOf(error) };
    }
    probe.isProbing = false;
    this.#onChange();
  }

  #onChange(): void {
    this.#result = undefined;
    this.#dependencies.onChange();
  }

  #found(): readonly FoundServer[] {
    return [...this.#probes.values()].flatMap(({ found }) => found ?? []);
  }

  #gap(): Gap | undefined {
    if (this.#lookups.length === 0) return { type: "pending" };
    for (const { name, addresses, failure } of this.#lookups) {
      const cause = failure ?? (addresses.length === 0 ? "it has no address" : undefined);
      if (cause !== undefined) return { type: "unresolved", name, cause };
    }
    const missing = this.#lookups.flatMap((lookup) => this.#missingAddresses(lookup));
    const failureAt = (address: string) => this.#probes.get(address)?.failure;
    for (const type of ["refused", "silent"] as const) {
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
  return splitAddress(name) !== undefined && fitOneHost(addresses);
}

function fitOneHost(addresses: readonly string[]): boolean {
  const families = new Set(addresses.map((address) => address.startsWith("[")));
  return families.size === addresses.length;
}
