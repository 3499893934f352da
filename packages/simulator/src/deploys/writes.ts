// The state that deployed instances write to, and the check of the results. Each write adds 1 to
// one counter. So after a lost write, the counter returns a value that is not larger than an
// earlier acknowledged value.

import {
  defineState,
  type Definition,
  type Table,
  table,
  type WritableTables,
} from "@quorate/state";
import type { World } from "../world/world.ts";

type Tables = { readonly values: Table<number> };
type Commands = { add(tables: WritableTables<Tables>, by: number): number };
export type DeployState = { readonly counter: Definition<Tables, Commands> };

export const state: DeployState = {
  counter: defineState({
    tables: { values: table<number>("values") },
    commands: {
      add({ values }, by: number) {
        const value = (values.get("counter") ?? 0) + by;
        values.set("counter", value);
        return value;
      },
    },
  }),
};

type Acknowledgement = { readonly clusterId: string | undefined; readonly value: number };
type History = { readonly clusterId: string; readonly values: Set<number>; highest: number };

export class Writes {
  acknowledged = 0;
  /** True from a fault that ends an ephemeral cluster until its successor acknowledges a write. */
  mayLoseCluster = false;
  /** The longest time without any acknowledgement, after the first one. */
  longestPauseMs = 0;
  readonly #world: World;
  readonly #report: (property: string, finding: string) => void;
  /** In the order of their first acknowledgements. */
  readonly #clusters: History[] = [];
  #acknowledgedAtMs: number | undefined;

  constructor(world: World, report: (property: string, finding: string) => void) {
    this.#world = world;
    this.#report = report;
  }

  get clusters(): number {
    return this.#clusters.length;
  }

  /** Records the start of a write. Returns the function to call if the write is acknowledged. */
  begin(): (acknowledgement: Acknowledgement) => void {
    const latest = this.#clusters.at(-1);
    const highestBefore = latest?.highest ?? 0;
    const clustersBefore = this.#clusters.length;
    return ({ clusterId, value }) => {
      this.#count(value);
      // A new node can receive a result before its first entry, and has no cluster id until then.
      if (clusterId === undefined) return;
      const history = this.#historyOf(clusterId);
      if (this.#clusters.indexOf(history) < clustersBefore - 1) {
        const finding =
          `${clusterId} acknowledged a write that began ` +
          `after ${latest?.clusterId} had replaced it`;
        this.#report("one cluster", finding);
        return;
      }
      if (history.values.has(value) || (history === latest && value <= highestBefore)) {
        const finding = `the counter is ${value} again, after it was ${history.highest}`;
        this.#report("no lost write", finding);
        return;
      }
      history.values.add(value);
      history.highest = Math.max(history.highest, value);
    };
  }

  #count(value: number): void {
    const { nowMs, trace } = this.#world;
    this.acknowledged += 1;
    this.longestPauseMs = Math.max(this.longestPauseMs, nowMs - (this.#acknowledgedAtMs ?? nowMs));
    this.#acknowledgedAtMs = nowMs;
    if (value % 50 === 1) trace.note("counter", "", value);
  }

  #historyOf(clusterId: string): History {
    const known = this.#clusters.find((history) => history.clusterId === clusterId);
    if (known !== undefined) return known;
    const previous = this.#clusters.at(-1);
    if (previous !== undefined && !this.mayLoseCluster) {
      const finding = `${clusterId} acknowledges writes, but ${previous.clusterId} was not lost`;
      this.#report("one cluster", finding);
    }
    this.mayLoseCluster = false;
    const history = { clusterId, values: new Set<number>(), highest: 0 };
    this.#clusters.push(history);
    return history;
  }
}
