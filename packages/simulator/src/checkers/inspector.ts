// Passes the events of the nodes to the checkers. The properties of a single server are checked
// once for the whole run. The properties of the log are checked for each cluster id, because two
// clusters use the same indexes and terms.

import type { NodeId } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import type { LogImage } from "../ports/log-image.ts";
import type { CommittedEntry, Hooks, ObservedNode, Observer, CheckerContext } from "./checker.ts";
import { clientCheckers } from "./clients.ts";
import { electionCheckers } from "./elections.ts";
import { identityCheckers } from "./identity.ts";
import { leaseCheckers } from "./leases.ts";
import { replicationCheckers } from "./replication.ts";
import { serverCheckers } from "./servers.ts";

/** All safety properties. Liveness and equal replicas are checked in run/run.ts. */
const checkers = {
  ...identityCheckers,
  ...electionCheckers,
  ...replicationCheckers,
  ...serverCheckers,
  ...clientCheckers,
  ...leaseCheckers,
};

/** The properties that compare servers by index or term. Only they may read `committed`. */
const ofOneCluster = new Set([
  "election safety",
  "log matching",
  "leader completeness",
  "state machine safety",
  "true progress",
  "configuration overlap",
  "true snapshots",
  "acknowledged writes",
  "exactly once",
  "same results",
]);

/**
 * An empty store may still change its cluster id, so these hooks go to every cluster's checkers.
 */
const toAllClusters = new Set<keyof Hooks>(["onStart", "onCrash", "onWipe"]);

/** Reports that a property does not hold, and why. */
export type Report = (property: string, finding: string) => void;

type Details = Omit<CheckerContext, "committed" | "report">;

/** The committed log of one cluster id, and all observers of its nodes. */
type History = {
  readonly committed: Map<number, CommittedEntry>;
  /** The checkers that exist only for this cluster id. */
  readonly own: readonly Observer[];
  readonly all: readonly Observer[];
  /** The functions of each hook, collected at the first call of the hook. */
  readonly hooks: Partial<Record<keyof Hooks, readonly unknown[]>>;
};

/** The checkers of one run. */
export class Inspector {
  /** The number of committed entries, in all cluster ids together. */
  committedEntries = 0;
  readonly #details: Details;
  readonly #report: Report;
  /** The checkers that all cluster ids share, by property. */
  readonly #shared = new Map<string, Observer>();
  readonly #others: readonly Observer[];
  readonly #histories = new Map<string, History>();
  /** The commit index up to which `onCommit` was called for each node's current process. */
  readonly #commitSeen = new Map<NodeId, number>();
  readonly #commits: Observer = {
    onStart: ({ id, log }) => this.#commitSeen.set(id, log.base.index),
    onRevert: ({ id, log, status }) =>
      this.#commitSeen.set(id, status?.commitIndex ?? log.base.index),
    onTurn: (node, status) => this.#followCommitIndex(node, status),
  };

  /** `others` receive the same observations as the checkers. */
  constructor(details: Details, report: Report, others: readonly Observer[] = []) {
    this.#details = details;
    this.#report = report;
    this.#others = others;
  }

  /** Calls a hook on all observers of the cluster that the hook's first argument belongs to. */
  readonly notify = <Name extends keyof Hooks>(
    name: Name,
    ...details: Parameters<Hooks[Name]>
  ): void => {
    const history = this.#historyOf(details[0].clusterId);
    history.hooks[name] ??= history.all.flatMap((observer) => observer[name] ?? []);
    // The list under `name` was collected from the hooks of that name.
    const hooks = history.hooks[name] as NonNullable<Observer[Name]>[];
    for (const hook of hooks) hook(...details);
    if (!toAllClusters.has(name)) return;
    for (const other of this.#histories.values()) {
      if (other === history) continue;
      for (const observer of other.own) observer[name]?.(...details);
    }
  };

  /**
   * Copies the committed entries of the cluster `parentId`, up to the store's base, to the cluster
   * of a store that was derived from it.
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
