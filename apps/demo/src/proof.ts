// Checks each replica against the acknowledged writes to find any that were lost or applied twice.
//
// Each increment adds 1 to a counter and returns the new value. If every increment was applied
// exactly once, a counter's results are 1, 2, 3 and so on with no gaps or repeats, and every
// replica holds the final value.
//
// Each register is only set once, and the write returns a revision. Every replica must hold that
// value at that revision, since a different revision means that the write was applied again.

import { isDeepStrictEqual } from "node:util";
import type { JsonValue } from "@quorate/counter";
import { type LedgerDetails, openAdditions } from "./ledger.ts";

/** A replica's contents, read locally without consulting any other node. */
export type ReplicaContents = {
  readonly id: string;
  readonly lastApplied: number;
  readonly stateHash: string;
  readonly counters: ReadonlyMap<string, number>;
  readonly registers: ReadonlyMap<string, { readonly value: JsonValue; readonly revision: number }>;
};

/** The result of checking the replicas. */
export type Verdict = {
  /**
   * True only if all replicas match, and no write was lost, duplicated, rejected or left with an
   * unknown outcome.
   */
  readonly holds: boolean;
  readonly acknowledged: number;
  /** The number of acknowledged writes that are missing from at least one replica. */
  readonly lost: number;
  /** The number of writes that were applied more than once on at least one replica. */
  readonly duplicated: number;
  /** The state hash shared by all replicas, or undefined if they differ. */
  readonly stateHash: string | undefined;
  /** A description of each problem found. Empty if the proof holds. */
  readonly problems: readonly string[];
};

/** Checks every acknowledged write against every replica. */
export function prove(details: LedgerDetails, replicas: readonly ReplicaContents[]): Verdict {
  const findings = { lost: new Set<string>(), duplicated: new Set<string>() };
  const { lost, duplicated } = findings;
  checkCounters(details, replicas, findings);
  for (const { key, value, revision } of details.sets) {
    for (const { registers } of replicas) {
      const held = registers.get(key);
      if (held === undefined || !isDeepStrictEqual(held.value, value)) lost.add(key);
      else if (held.revision !== revision) duplicated.add(key);
    }
  }

  const acknowledged = details.additions.length + details.sets.length;
  const hashes = new Set(
    replicas.map(({ lastApplied, stateHash }) => `${stateHash} at index ${lastApplied}`),
  );
  const { open, rejections } = details;
  const problems: string[] = [];
  if (acknowledged === 0) problems.push("no writes were acknowledged, so there's nothing to check");
  if (replicas.length === 0) problems.push("no replicas were read");
  if (lost.size > 0) problems.push(describeWrites("lost", lost));
  if (duplicated.size > 0) problems.push(describeWrites("applied more than once", duplicated));
  if (open.length > 0) problems.push(`the outcome of ${open.length} writes is still unknown`);
  if (rejections.length > 0) {
    problems.push(`${rejections.length} writes were rejected: ${rejections[0]}`);
  }
  if (hashes.size > 1) problems.push(`the replicas differ: ${[...hashes].join("; ")}`);
  return {
    holds: problems.length === 0,
    acknowledged,
    lost: lost.size,
    duplicated: duplicated.size,
    stateHash: hashes.size === 1 ? replicas[0]?.stateHash : undefined,
    problems,
  };
}

/** Formats the verdict as lines of terminal output. */
export function describeVerdict(verdict: Verdict, nodes: number): readonly string[] {
  if (!verdict.holds) return ["FAILED", ...verdict.problems.map((problem) => `  ${problem}`)];
  return [
    `PASSED  ${verdict.acknowledged} acknowledged writes, each applied exactly once on all ` +
      `${nodes} replicas`,
    `        0 lost, 0 duplicated, state hashes match (${verdict.stateHash?.slice(0, 16)})`,
  ];
}

type Findings = { readonly lost: Set<string>; readonly duplicated: Set<string> };

function checkCounters(
  details: LedgerDetails,
  replicas: readonly ReplicaContents[],
  { lost, duplicated }: Findings,
): void {
  for (const [counter, additions] of Map.groupBy(
    details.additions,
    (addition) => addition.counter,
  )) {
    const results = new Set<number>();
    for (const [each, { value }] of additions.entries()) {
      // If two increments returned the same value, the counter must have gone backwards in between,
      // so the first one was lost.
      if (results.has(value)) {
        lost.add(`${counter} = ${value} (returned again, acknowledgement ${each})`);
      }
      results.add(value);
    }
    for (const { counters } of replicas) {
      const held = counters.get(counter) ?? 0;
      for (const value of results) if (value > held) lost.add(`${counter} = ${value}`);
      const unexplained: number[] = [];
      for (let value = 1; value <= held; value += 1) {
        if (!results.has(value)) unexplained.push(value);
      }
      // Each increment with an unknown outcome can account for one of these values. Any that are
      // left over must come from increments that were applied twice.
      for (const value of unexplained.slice(openAdditions(details, counter))) {
        duplicated.add(`${counter} = ${value}`);
      }
    }
  }
}

function describeWrites(what: string, writes: ReadonlySet<string>): string {
  const shown = [...writes].slice(0, 3).join(", ");
  return `${writes.size} writes ${what}: ${shown}${writes.size > 3 ? ", …" : ""}`;
}
