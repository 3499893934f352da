// Defines the state that deployed instances write to, and checks the results. Every write
// increments the same counter, so a lost write shows up as a result that's no greater than a
// previously acknowledged one.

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

export class Writes {
  acknowledged = 0;
  /** The longest gap between two consecutive acknowledgements. */
  longestPauseMs = 0;
  readonly #world: World;
  readonly #report: (property: string, finding: string) => void;
  readonly #clusterIds = new Set<string>();
  readonly #values = new Set<number>();
  #highest = 0;
  #acknowledgedAtMs: number | undefined;

  constructor(world: World, report: (property: string, finding: string) => void) {
    this.#world = world;
    this.#report = report;
  }

  get clusters(): number {
    return this.#clusterIds.size;
  }

  /** Records the start of a write, and returns a function to call if the write is acknowledged. */
  begin(): (acknowledgement: Acknowledgement) => void {
    const highestBefore = this.#highest;
    return ({ clusterId, value }) => {
      this.#count(value);
      // A new node can get a result before it has received its first entry, and doesn't have a
      // cluster ID until then.
      if (clusterId === undefined) return;
      this.#clusterIds.add(clusterId);
      if (this.clusters > 1) {
        this.#report(
          "one cluster",
          `clusters ${[...this.#clusterIds].join(" and ")} both acknowledged writes`,
        );
      } else if (this.#values.has(value) || value <= highestBefore) {
        const finding =
          `a write returned counter value ${value}, but the counter had already ` +
          `reached ${this.#highest}`;
        this.#report("no lost write", finding);
      }
      this.#values.add(value);
      this.#highest = Math.max(this.#highest, value);
    };
  }

  #count(value: number): void {
    const { nowMs, trace } = this.#world;
    this.acknowledged += 1;
    this.longestPauseMs = Math.max(this.longestPauseMs, nowMs - (this.#acknowledgedAtMs ?? nowMs));
    this.#acknowledgedAtMs = nowMs;
    if (value % 50 === 1) trace.note("counter", "", value);
  }
}
