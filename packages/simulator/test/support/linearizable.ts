// Checks the histories of the register workload, one for each cluster id of a run.
import { checkHistory, register } from "@quorate/linearizability";
import { expect } from "vitest";
import type { HistoryEvent, SimulationResult } from "../../src/index.ts";

/** Returns the verdict on the first cluster, and on each register of each later one. */
export function verdictsOf({ history, laterHistories }: SimulationResult): readonly string[] {
  const registers = laterHistories.flatMap((later) => [
    ...Map.groupBy(later, ({ key }) => key).values(),
  ]);
  const later = registers.map((events) => checkHistory(events, register(inheritedIn(events))));
  return [checkHistory(history, register()), ...later].map(({ verdict }) => verdict);
}

/** Fails, naming the seed, unless all of the run's histories are linearizable. */
export function expectLinearizable(result: SimulationResult): void {
  expect(new Set(verdictsOf(result)), `seed ${result.seed}`).toEqual(new Set(["linearizable"]));
}

/** Returns the value that a restored register began with: one that was seen, but never written. */
function inheritedIn(events: readonly HistoryEvent[]): number | null {
  const valuesOf = ({ value }: HistoryEvent) => (Array.isArray(value) ? value : [value]);
  const writes = events.filter(({ type, f }) => type === "invoke" && f !== "read");
  const written = new Set(writes.map((event) => valuesOf(event).at(-1)));
  const seen = events.filter(({ type }) => type === "ok").map((event) => valuesOf(event)[0]);
  return seen.find((value) => typeof value === "number" && !written.has(value)) ?? null;
}
