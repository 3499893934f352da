// Describes which faults to inject in each direction between two nodes. Keyboard shortcuts, the
// dashboard and unattended runs all edit this plan. The demo then sends it to each node over IPC,
// and the node applies it with `applyOrder`.

import type { FaultCounts, FaultyNetwork, LinkFaults } from "@quorate/memory";
import * as v from "valibot";

/** A `bad` network drops, duplicates, delays and reorders messages. */
export const networkQualities = ["good", "bad"] as const;
export type NetworkQuality = (typeof networkQualities)[number];

/** One direction of the link between two nodes. */
export type Direction = { readonly from: string; readonly to: string };
export type LinkSettings = { readonly cut: boolean; readonly faults: Required<LinkFaults> };
type Link = Direction & LinkSettings;

/**
 * An IPC message that replaces all of a node's network faults. Directions that aren't listed become
 * healthy.
 */
export type NetworkOrder = { readonly type: "network"; readonly links: readonly Link[] };

const none = { drop: 0, duplicate: 0, reorder: 0, delayMs: [0, 0] } as const;

/** The link presets that the dashboard offers. */
export const linkSettings: Readonly<Record<NetworkQuality | "slow" | "cut", LinkSettings>> = {
  good: { cut: false, faults: none },
  // These rates trigger each kind of fault many times a second, but still let a leader keep its
  // majority.
  bad: { cut: false, faults: { drop: 0.1, duplicate: 0.1, reorder: 0.1, delayMs: [0, 10] } },
  slow: { cut: false, faults: { ...none, delayMs: [40, 60] } },
  cut: { cut: true, faults: none },
};

/** Describes a link's fault in one word, or returns undefined if the link is healthy. */
export function faultOf({ cut, faults }: LinkSettings): string | undefined {
  if (cut) return "cut";
  if (faults.drop > 0) return "lossy";
  return faults.delayMs[1] > 0 ? "slow" : undefined;
}

/**
 * The desired faults for every link. Changes only take effect once `order()` is sent to the nodes.
 */
export class NetworkPlan {
  /** One entry for each direction between each pair of nodes. */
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

  /** Applies `settings` to each of the given directions. */
  set(directions: readonly Direction[], settings: LinkSettings): void {
    this.#change((link) =>
      directions.some(({ from, to }) => from === link.from && to === link.to) ? settings : {},
    );
  }

  /** Makes every link good or bad, without healing any links that are cut. */
  setQuality(quality: NetworkQuality): void {
    this.#base = linkSettings[quality];
    this.#change(() => ({ faults: this.#base.faults }));
  }

  /** Partitions `group` from the other nodes and heals any other cut links. */
  partition(group: readonly string[]): void {
    this.#change(({ from, to }) => ({ cut: group.includes(from) !== group.includes(to) }));
  }

  /** Cuts all of a node's links, leaving the other links as they are. */
  isolate(id: string): void {
    this.#change(({ cut, from, to }) => ({ cut: cut || from === id || to === id }));
  }

  /** Reconnects every cut link. */
  heal(): void {
    this.#change(() => ({ cut: false }));
  }

  /** Reconnects every cut link and restores all links to the most recently set quality. */
  reset(): void {
    this.#change(() => this.#base);
  }

  get hasCuts(): boolean {
    return this.links.some(({ cut }) => cut);
  }

  /** Returns the given node and every node that has a two-way connection to it. */
  connectedGroupOf(id: string): readonly string[] {
    const isCut = (from: string, to: string) =>
      this.links.some(
        (link) => link.from === from && link.to === to && (link.cut || link.faults.drop === 1),
      );
    return this.#nodes.filter((other) => !isCut(id, other) && !isCut(other, id));
  }

  /** Returns true if the node is partitioned from every other node. */
  isCutOff(id: string): boolean {
    return this.#nodes.length > 1 && this.connectedGroupOf(id).length === 1;
  }

  /** Returns the IPC message that tells a node to apply this plan. */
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
 * Applies a `NetworkOrder` inside a node process, and returns the number of faults injected so far.
 * Throws if `message` is malformed.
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
