// Dispatches node events to the checkers. Per-server properties share one checker for the whole
// run. Log properties get a separate checker for each cluster ID, because different clusters reuse
// the same indexes and terms.

import type { NodeId } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import type { LogImage } from "../ports/log-image.ts";
import type { CommittedEntry, Hooks, ObservedNode, Observer, CheckerContext } from "./checker.ts";
import { clientCheckers } from "./clients.ts";
import { electionCheckers } from "./elections.ts";
import { identityCheckers } from "./identity.ts";
import { leaseCheckers } from "./leases.ts";
import { orderCheckers } from "./proposal-order.ts";
import { replicationCheckers } from "./replication.ts";
import { serverCheckers } from "./servers.ts";

/** All the safety properties. Liveness and replica equality are checked in run/run.ts. */
const checkers = {
  ...identityCheckers,
  ...electionCheckers,
  ...replicationCheckers,
  ...serverCheckers,
  ...clientCheckers,
  ...orderCheckers,
  ...leaseCheckers,
};

/** Properties that compare servers by index or term. Only these checkers may read `committed`. */
const ofOneCluster = new Set([
  "election safety",
  "log matching",
  "leader completeness",
  "state machine safety",
  "true progress",
  "configuration overlap",
  "true snapshots",
  "acknowledged writes",
  "proposal order",
  "exactly once",
  "same results",
]);

/**
 * These hooks are sent to every cluster's checkers, because a node with an empty store can still
 * change its cluster ID.
 */
const toAllClusters = new Set<keyof Hooks>(["onStart", "onCrash", "onWipe"]);

/** Reports a violation of the named property, with a description of what went wrong. */
export type Report = (property: string, finding: string) => void;

type Details = Omit<CheckerContext, "committed" | "report">;

/** The committed log for one cluster ID, and all the observers watching that cluster's nodes. */
type History = {
  readonly committed: Map<number, CommittedEntry>;
  /** The checkers that are specific to this cluster ID. */
  readonly own: readonly Observer[];
  readonly all: readonly Observer[];
  /** The handlers for each hook, cached the first time the hook is called. */
  readonly hooks: Partial<Record<keyof Hooks, readonly unknown[]>>;
};

/** Manages the checkers for a single run. */
export class Inspector {
  /** The total number of committed entries across all cluster IDs. */
  committedEntries = 0;
  readonly #details: Details;
  readonly #report: Report;
  /** Checkers that are shared by all cluster IDs, keyed by property. */
  readonly #shared = new Map<string, Observer>();
  readonly #others: readonly Observer[];
  readonly #histories = new Map<string, History>();
  /** The highest index that `onCommit` has been called with for each node's current process. */
  readonly #commitSeen = new Map<NodeId, number>();
  readonly #commits: Observer = {
    onStart: ({ id, log }) => this.#commitSeen.set(id, log.base.index),
    onRevert: ({ id, log, status }) =>
      this.#commitSeen.set(id, status?.commitIndex ?? log.base.index),
    onTurn: (node, status) => this.#followCommitIndex(node, status),
  };

  /** The observers in `others` receive the same events as the checkers. */
  constructor(details: Details, report: Report, others: readonly Observer[] = []) {
    this.#details = details;
    this.#report = report;
    this.#others = others;
  }

  /**
   * Calls a hook on every observer of a cluster, which is identified by the `clusterId` of the
   * hook's first argument.
   */
  readonly notify = <Name extends keyof Hooks>(
    name: Name,
    ...details: Parameters<Hooks[Name]>
  ): void => {
    const history = this.#historyOf(details[0].clusterId);
    history.hooks[name] ??= history.all.flatMap((observer) => observer[name] ?? []);
    // The cast is safe because this list only contains handlers for the `name` hook.
    const hooks = history.hooks[name] as NonNullable<Observer[Name]>[];
    for (const hook of hooks) hook(...details);
    if (!toAllClusters.has(name)) return;
    for (const other of this.#histories.values()) {
      if (other === history) continue;
      for (const observer of other.own) observer[name]?.(...details);
    }
  };

  /**
   * Seeds the history of a store that was derived from cluster `parentId` by copying the parent's
   * committed entries, up to the store's base index.
   */
  inherit({ clusterId, base }: LogImage, parentId: string): void {
    const { committed } = this.#historyOf(clusterId);
    for (const [index, entry] of this.#historyOf(parentId).committed) {
      if (index <= base.index) committed.set(index, entry);
    }
  }

  #historyOf(clusterId: string): History {
    const known = this.#histories.get(clusterId);
    if (known !== undefined) return known;
    const committed = new Map<number, CommittedEntry>();
    const own: Observer[] = [];
    const properties = Object.entries(checkers).map(([property, make]) => {
      const report = (finding: string) => this.#report(property, finding);
      const checker = this.#shared.get(property) ?? make({ ...this.#details, committed, report });
      if (ofOneCluster.has(property)) own.push(checker);
      else this.#shared.set(property, checker);
      return checker;
    });
    const all = [this.#commits, ...properties, ...this.#others];
    const history = { committed, own, all, hooks: {} };
    this.#histories.set(clusterId, history);
    return history;
  }

  #followCommitIndex(node: ObservedNode, status: NodeStatus): void {
    const seen = this.#commitSeen.get(node.id) ?? 0;
    if (status.commitIndex <= seen) return;
    const { committed } = this.#historyOf(node.clusterId);
    for (let index = seen + 1; index <= status.commitIndex; index++) {
      const entry = node.log.entryAt(index);
      if (entry === undefined) continue;
      this.notify("onCommit", node, entry, status);
      if (!committed.has(index)) this.committedEntries += 1;
      const known = committed.get(index) ?? { entry, inTerm: status.term };
      committed.set(index, { entry: known.entry, inTerm: Math.min(known.inTerm, status.term) });
    }
    this.#commitSeen.set(node.id, status.commitIndex);
  }
}
