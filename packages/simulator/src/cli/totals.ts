// Aggregates the results of many runs and formats the summary line for `quorate-simulate`.

import { faultClasses } from "../faults/fault-classes.ts";

type Counts = Readonly<Record<string, number>>;

export type CliTotals = {
  readonly seeds: number;
  readonly failures: number;
  readonly failedSeeds: readonly number[];
  readonly simulatedMs: number;
  readonly operations: number;
  readonly events: number;
  /** How many times each fault was injected. */
  readonly faults: Counts;
  /** How many times each rare situation occurred. */
  readonly reached: Counts;
  readonly reruns: number;
  /** The longest time it took to serve clients again after the last fault. */
  readonly maxRecoveryMs: number;
};

export const emptyTotals: CliTotals = {
  seeds: 0,
  failures: 0,
  failedSeeds: [],
  simulatedMs: 0,
  operations: 0,
  events: 0,
  faults: {},
  reached: {},
  reruns: 0,
  maxRecoveryMs: 0,
};

export function addTotals(a: CliTotals, b: CliTotals): CliTotals {
  return {
    seeds: a.seeds + b.seeds,
    failures: a.failures + b.failures,
    failedSeeds: [...a.failedSeeds, ...b.failedSeeds],
    simulatedMs: a.simulatedMs + b.simulatedMs,
    operations: a.operations + b.operations,
    events: a.events + b.events,
    faults: addCounts(a.faults, b.faults),
    reached: addCounts(a.reached, b.reached),
    reruns: a.reruns + b.reruns,
    maxRecoveryMs: Math.max(a.maxRecoveryMs, b.maxRecoveryMs),
  };
}

function addCounts(a: Counts, b: Counts): Counts {
  return Object.fromEntries(
    Object.keys({ ...a, ...b }).map((name) => [name, (a[name] ?? 0) + (b[name] ?? 0)]),
  );
}

/**
 * These counters always stay at 0, because the register workload doesn't use sessions or retry
 * operations.
 */
const notWithRegisters: readonly string[] = ["retries", "expiredSessions"];

/** These counters can only increase when there are at least two builds. */
const onlyWithBuilds: readonly string[] = [
  "upgrade",
  "rollbacks",
  "mixedElections",
  "mixedCommits",
];

const onlyWithWitness = faultClasses.flatMap(({ area, shownBy }) =>
  area === "bucket" ? shownBy : [],
);

/**
 * Returns the faults and situations that occurred fewer than `least` times, along with their
 * counts.
 */
export function missedGoals(
  totals: CliTotals,
  { least, hasBuilds, hasWitness }: { least: number; hasBuilds: boolean; hasWitness?: boolean },
): string[] {
  const impossible = new Set([
    ...notWithRegisters,
    ...(hasBuilds ? [] : onlyWithBuilds),
    ...(hasWitness ? [] : onlyWithWitness),
  ]);
  return Object.entries({ ...totals.faults, ...totals.reached })
    .filter(([name, count]) => count < least && !impossible.has(name))
    .map(([name, count]) => `${name} ${count}`);
}

/** Formats the totals as a one-line summary. */
export function describeTotals(
  totals: CliTotals,
  { wallMs, workers }: { wallMs: number; workers: number },
): string {
  const { seeds, failures, failedSeeds, simulatedMs, operations, faults, reruns, maxRecoveryMs } =
    totals;
  const verdict =
    failures === 0 ? "every property held" : `${failures} FAILED: seed ${failedSeeds.join(", ")}`;
  const injected = Object.values(faults).reduce((sum, count) => sum + count, 0);
  const speed = Math.round(simulatedMs / Math.max(1, wallMs) / workers);
  const recoveryMs = Math.round(maxRecoveryMs);
  const hours = (simulatedMs / 3_600_000).toFixed(2);
  return [
    `${seeds} seeds, ${verdict}`,
    `${hours} h simulated in ${Math.round(wallMs / 1000)} s (${speed}x real time per worker)`,
    `${operations} operations, ${injected} faults, slowest recovery ${recoveryMs} ms`,
    `${reruns} runs repeated`,
  ].join("; ");
}
