// The faults that the network should have, for each direction between two nodes. The keys, the page
// and the unattended run change this plan. The demo sends the plan to each node over the IPC
// channel, and the node applies it with `applyOrder`.

import type { FaultCounts, FaultyNetwork, LinkFaults } from "@quorate/memory";
import * as v from "valibot";

/** A `bad` network loses, duplicates, delays and reorders messages. */
export const networkQualities = ["good", "bad"] as const;
export type NetworkQuality = (typeof networkQualities)[number];

/** One direction between two nodes. */
export type Direction = { readonly from: string; readonly to: string };
export type LinkSettings = { readonly cut: boolean; readonly faults: Required<LinkFaults> };
type Link = Direction & LinkSettings;

/**
 * The message that replaces all faults in a node's network. A direction that is not listed has no
 * faults.
 */
export type NetworkOrder = { readonly type: "network"; readonly links: readonly Link[] };

const none = { drop: 0, duplicate: 0, reorder: 0, delayMs: [0, 0] } as const;

/** The settings that the page offers for a link. */
export const linkSettings: Readonly<Record<NetworkQuality | "slow" | "cut", LinkSettings>> = {
  good: { cut: false, faults: none },
  // Every kind of fault happens many times a second, but a leader can still keep its majority.
  bad: { cut: false, faults: { drop: 0.1, duplicate: 0.1, reorder: 0.1, delayMs: [0, 10] } },
  slow: { cut: false, faults: { ...none, delayMs: [40, 60] } },
  cut: { cut: true, faults: none },
};

/** Returns the fault of a direction as one word, or undefined if it has no fault. */
export function faultOf({ cut, faults }: LinkSettings): string | undefined {
  if (cut) return "cut";
  if (faults.drop > 0) return "lossy";
  return faults.delayMs[1] > 0 ? "slow" : undefined;
}

/** The intended faults of all links. A change takes effect only when `order()` is sent. */
export class NetworkPlan {
  /** Every direction between two nodes. */
  links: readonly Link[];
  readonly #nodes: readonly string[];
  #base: LinkSettings;

  constructor(nodes: readonly string[], quality: NetworkQuality) {
    this.#nodes = nodes;
    this.#base = linkSettings[quality];
    this.links = nodes.flatMap((from) =>
      nodes.filter((to) => to !== from).map((to) => ({ from, to, ...this.#base })),
    );
  }

  /** Gives these directions the same settings. */
  set(directions: readonly Direction[], settings: LinkSettings): void {
    this.#change((link) =>
      directions.some(({ from, to }) => from === link.from && to === link.to) ? settings : {},
    );
  }

  /** Makes all directions good or bad. Cuts remain. */
  setQuality(quality: NetworkQuality): void {
    this.#base = linkSettings[quality];
    this.#change(() => ({ faults: this.#base.faults }));
  }

  /** Cuts a group off from the other nodes, and heals all other cuts. */
  partition(group: readonly string[]): void {
    this.#change(({ from, to }) => ({ cut: group.includes(from) !== group.includes(to) }));
  }

  /** Cuts all links of a node. Other cuts remain. */
  isolate(id: string): void {
    this.#change(({ cut, from, to }) => ({ cut: cut || from === id || to === id }));
  }

  /** Ends all cuts. */
  heal(): void {
    this.#change(() => ({ cut: false }));
  }

  /** Ends all cuts, and gives every direction the quality that was set last. */
  reset(): void {
    this.#change(() => this.#base);
  }

  get hasCuts(): boolean {
    return this.links.some(({ cut }) => cut);
  }

  /** Returns a node together with the nodes that are connected to it in both directions. */
  connectedGroupOf(id: string): readonly string[] {
    const isCut = (from: string, to: string) =>
      this.links.some(
        (link) => link.from === from && link.to === to && (link.cut || link.faults.drop === 1),
      );
    return this.#nodes.filter((other) => !isCut(id, other) && !isCut(other, id));
  }

  /** Whether a node has no connection to any other node. */
  isCutOff(id: string): boolean {
    return this.#nodes.length > 1 && this.connectedGroupOf(id).length === 1;
  }

  /** Returns the message that applies this plan to a node. */
  order(): NetworkOrder {
    return {
      type: "network",
      links: this.links.filter(({ cut, faults }) => cut || faults !== none),
    };
  }

  #change(changeOf: (link: Link) => Partial<LinkSettings>): void {
    this.links = this.links.map((link) => ({ ...link, ...changeOf(link) }));
  }
}

const chance = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const ms = v.pipe(v.number(), v.minValue(0));
const faultsSchema = v.strictObject({
  drop: chance,
  duplicate: chance,
  reorder: chance,
  delayMs: v.tuple([ms, ms]),
});
const linkSchema = v.strictObject({
  from: v.string(),
  to: v.string(),
  cut: v.boolean(),
  faults: faultsSchema,
});
const orderSchema = v.strictObject({ type: v.literal("network"), links: v.array(linkSchema) });

/**
 * Runs in a node. Applies a `NetworkOrder` to its network, and returns how many faults the network
 * has injected so far. Throws if `message` is malformed.
 */
export function applyOrder(network: FaultyNetwork, message: unknown): FaultCounts {
  const { links } = v.parse(orderSchema, message);
  network.heal();
  for (const { from, to, cut, faults } of links) {
    network.set({ from, to }, faults);
    if (cut) network.cut({ from, to });
  }
  return network.counts;
}
