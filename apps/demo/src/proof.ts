// The proof: compares the acknowledged writes with the content of each replica, and finds lost and repeated ones.
//
// Every addition adds 1 and its answer is the value after it. If each took effect exactly once, the answers of one
// counter are 1, 2, 3 … without a gap or a repetition, and every replica stands at the last of them. Every set has a key
// of its own and an answer with a revision: each replica must hold that value at that revision.

import { isDeepStrictEqual } from "node:util";
import type { JsonValue } from "@quorate/counter";
import { type LedgerFacts, openAdditions } from "./ledger.ts";

/** The content of one replica, read from that replica alone. */
export type ReplicaContents = {
  readonly id: string;
  readonly lastApplied: number;
  readonly stateHash: string;
  /** A counter that was never incremented there is missing. */
  readonly counters: ReadonlyMap<string, number>;
  /** A register without value is missing. */
  readonly registers: ReadonlyMap<string, { readonly value: JsonValue; readonly revision: number }>;
};

/** The outcome of the proof. */
export type Verdict = {
  /** True only if nothing is lost, duplicated, open, refused or different between replicas. */
  readonly holds: boolean;
  readonly acknowledged: number;
  /** Acknowledged writes that are missing on some replica. */
  readonly lost: number;
  /** Writes that took effect more than once on some replica. */
  readonly duplicated: number;
  /** Of all replicas, if they agree. */
  readonly stateHash: string | undefined;
  /** Descriptions of all problems; empty if the proof holds. */
  readonly problems: readonly string[];
};

/** Checks every acknowledged write against every replica. */
export function prove(facts: LedgerFacts, replicas: readonly ReplicaContents[]): Verdict {
  const findings = { lost: new Set<string>(), duplicated: new Set<string>() };
  const { lost, duplicated } = findings;
  checkCounters(facts, replicas, findings);
  for (const { key, value, revision } of facts.sets) {
    for (const { registers } of replicas) {
      const held = registers.get(key);
      if (held === undefined || !isDeepStrictEqual(held.value, value)) lost.add(key);
      else if (held.revision !== revision) duplicated.add(key);
    }
  }

  const acknowledged = facts.additions.length + facts.sets.length;
  const hashes = new Set(
    replicas.map(({ lastApplied, stateHash }) => `${stateHash} at index ${lastApplied}`),
  );
  const problems = [
    ...(acknowledged === 0 ? ["no write was acknowledged, so there is nothing to prove"] : []),
    ...(replicas.length === 0 ? ["no replica was read"] : []),
    ...describe("lost", lost),
    ...describe("applied more than once", duplicated),
    ...(facts.open.length === 0
      ? []
      : [`${facts.open.length} writes never got an answer that settles them`]),
    ...(facts.refusals.length === 0
      ? []
      : [`${facts.refusals.length} writes were refused: ${facts.refusals[0]}`]),
    ...(hashes.size <= 1 ? [] : [`the replicas differ: ${[...hashes].join("; ")}`]),
  ];
  return {
    holds: problems.length === 0,
    acknowledged,
    lost: lost.size,
    duplicated: duplicated.size,
    stateHash: hashes.size === 1 ? replicas[0]?.stateHash : undefined,
    problems,
  };
}

/** The verdict for people. */
export function describeVerdict(verdict: Verdict, nodes: number): readonly string[] {
  if (!verdict.holds) return ["PROOF FAILED", ...verdict.problems.map((problem) => `  ${problem}`)];
  return [
    `PROOF HELD  ${verdict.acknowledged} acknowledged writes, each exactly once on each of ${nodes} replicas`,
    `            0 lost, 0 duplicated, state ${verdict.stateHash?.slice(0, 16)} on all`,
  ];
}

type Findings = { readonly lost: Set<string>; readonly duplicated: Set<string> };

function checkCounters(
  facts: LedgerFacts,
  replicas: readonly ReplicaContents[],
  { lost, duplicated }: Findings,
): void {
  for (const [counter, additions] of Map.groupBy(facts.additions, (addition) => addition.counter)) {
    const answers = new Set<number>();
    for (const [each, { value }] of additions.entries()) {
      // Two additions with the same answer: the state went back in between, so the first of them is gone.
      if (answers.has(value))
        lost.add(`${counter} = ${value} (answered again, acknowledgement ${each})`);
      answers.add(value);
    }
    for (const { counters } of replicas) {
      const held = counters.get(counter) ?? 0;
      for (const value of answers) if (value > held) lost.add(`${counter} = ${value}`);
      const unexplained: number[] = [];
      for (let value = 1; value <= held; value += 1)
        if (!answers.has(value)) unexplained.push(value);
      // Each open addition may have produced one of these values. The others come from additions that took effect twice.
      for (const value of unexplained.slice(openAdditions(facts, counter)))
        duplicated.add(`${counter} = ${value}`);
    }
  }
}

function describe(what: string, writes: ReadonlySet<string>): readonly string[] {
  if (writes.size === 0) return [];
  const shown = [...writes].slice(0, 3).join(", ");
  return [`${writes.size} writes ${what}: ${shown}${writes.size > 3 ? ", …" : ""}`];
}
