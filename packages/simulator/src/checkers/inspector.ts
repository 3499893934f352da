// Connects the nodes to the checkers: keeps the committed log, and passes each observation to the checkers of its kind.

import type { NodeId } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/node";
import type { CommittedEntry, Hooks, ObservedNode, Observer, Surroundings } from "./checker.ts";
import { clientCheckers } from "./clients.ts";
import { electionCheckers } from "./elections.ts";
import { replicationCheckers } from "./replication.ts";
import { serverCheckers } from "./servers.ts";

/** The run itself checks the convergence after the faults. */
const checkers = {
  ...electionCheckers,
  ...replicationCheckers,
  ...serverCheckers,
  ...clientCheckers,
};

/** Reports that a property does not hold, and why. */
export type Report = (property: string, finding: string) => void;

/** Watches one run. */
export class Inspector {
  /** The highest index that any node has committed. */
  lastCommitted = 0;
  readonly #observers: readonly Observer[];
  /** The functions of each hook, collected at its first call. */
  readonly #hooks: Partial<Record<keyof Hooks, readonly unknown[]>> = {};
  readonly #committed = new Map<number, CommittedEntry>();
  /** Up to where each node's current process has been looked at. */
  readonly #commitSeen = new Map<NodeId, number>();

  /** `others` receive the same observations as the checkers. */
  constructor(
    facts: Omit<Surroundings, "committed" | "report">,
    report: Report,
    others: readonly Observer[] = [],
  ) {
    const commits: Observer = {
      onStart: ({ id, log }) => this.#commitSeen.set(id, log.base.index),
      onTurn: (node, status) => this.#followCommitIndex(node, status),
    };
    const properties = Object.entries(checkers).map(([property, make]) =>
      make({
        ...facts,
        committed: this.#committed,
        report: (finding) => report(property, finding),
      }),
    );
    this.#observers = [commits, ...properties, ...others];
  }

  /** Calls a hook of all observers that have it. */
  readonly notify = <Name extends keyof Hooks>(
    name: Name,
    ...facts: Parameters<Hooks[Name]>
  ): void => {
    const hooks = (this.#hooks[name] ??= this.#observers.flatMap(
      (observer) => observer[name] ?? [],
    ));
    for (const hook of hooks as NonNullable<Observer[Name]>[]) hook(...facts);
  };

  #followCommitIndex(node: ObservedNode, status: NodeStatus): void {
    const seen = this.#commitSeen.get(node.id) ?? 0;
    if (status.commitIndex <= seen) return;
    for (let index = seen + 1; index <= status.commitIndex; index++) {
      const entry = node.log.entryAt(index);
      if (entry === undefined) continue;
      this.notify("onCommit", node, entry, status);
      const known = this.#committed.get(entry.index) ?? { entry, inTerm: status.term };
      this.#committed.set(entry.index, {
        entry: known.entry,
        inTerm: Math.min(known.inTerm, status.term),
      });
    }
    this.#commitSeen.set(node.id, status.commitIndex);
    this.lastCommitted = Math.max(this.lastCommitted, status.commitIndex);
  }
}
