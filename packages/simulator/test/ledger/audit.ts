// Compares the results that the callers of the ledger received with its final journal.
import assert from "node:assert/strict";
import {
  checkHistory,
  describeCounterexample,
  type HistoryEvent,
  register,
} from "@quorate/linearizability";
import type { Moment, Records, WriteRecord } from "./records.ts";
import type { JournalEntry } from "./releases.ts";

type Journal = ReadonlyMap<number, JournalEntry>;

/** One operation on a register. Without `end`, it took effect at some time after it began. */
type Operation = Pick<HistoryEvent, "f" | "key" | "value"> & {
  readonly began: Moment;
  readonly end: Moment | undefined;
};

/** Throws at the first result that contradicts the journal. */
export function audit(records: Records, entries: readonly JournalEntry[]): void {
  const journal = new Map(entries.map((entry) => [entry.id, entry]));
  for (const record of records.writes) checkWrite(record, journal.get(record.write.id));
  for (const { last } of records.reads) {
    assert(last === null || journal.has(last), `a read saw write ${last}, which has no effect`);
  }
  checkOrder(entries.toSorted((a, b) => a.revision - b.revision));
  checkLinearizable(operationsOf(records, journal));
}

function checkWrite(record: WriteRecord, entry: JournalEntry | undefined): void {
  const name = `write ${record.write.id}`;
  const verdict = record.end?.verdict;
  assert((entry?.runs ?? 0) <= 1, `${name} took effect ${entry?.runs} times`);
  if (verdict?.type === "written") {
    assert.deepEqual(entry, verdict.entry, `${name} was acknowledged, but is lost or changed`);
  } else if (verdict !== undefined) {
    assert(entry === undefined, `${name} was ${verdict.type}, but took effect`);
  } else if (record.possibleAttempts === 0) {
    assert(entry === undefined, `${name} ended with the outcome "none", but took effect`);
  }
}

/** Revisions and time follow the order of the writes, and no lease ends early. */
function checkOrder(entries: readonly JournalEntry[]): void {
  const lastOf = new Map<string, number>();
  const leasedUntilMs = new Map<string, number>();
  let before: JournalEntry | undefined;
  for (const entry of entries) {
    const { id, account, revision, elapsedMs } = entry;
    assert(revision !== before?.revision, `writes ${before?.id} and ${id} share a revision`);
    assert(elapsedMs >= (before?.elapsedMs ?? 0), `write ${id} saw the time go back`);
    assert(entry.previous === (lastOf.get(account) ?? null), `write ${id} follows a lost write`);
    lastOf.set(account, id);
    before = entry;
    if (!entry.hasLease) continue;
    assert(elapsedMs >= (leasedUntilMs.get(account) ?? 0), `write ${id} found a lease ended early`);
    leasedUntilMs.set(account, elapsedMs + entry.ttlMs);
  }
}

/** The journal decides the unknown outcomes, which keeps the search short. */
function operationsOf({ writes, reads }: Records, journal: Journal): readonly Operation[] {
  const operations: Operation[] = [];
  for (const { write, began, end } of writes) {
    const entry = journal.get(write.id);
    const details = { key: write.account, began, end };
    if (entry !== undefined) {
      operations.push({ ...details, f: "cas", value: [entry.previous, entry.id] });
    } else if (end?.verdict.type === "rejected") {
      operations.push({ ...details, f: "read", value: end.verdict.previous });
    }
  }
  for (const { account, isStale, last, began, end } of reads) {
    if (!isStale) operations.push({ f: "read", key: account, value: last, began, end });
  }
  return operations;
}

function checkLinearizable(operations: readonly Operation[]): void {
  const events = operations.flatMap(({ began, end, ...call }, process) => [
    { ...call, process, type: "invoke" as const, time: began.step },
    { ...call, process, type: "ok" as const, time: end?.step ?? Number.MAX_SAFE_INTEGER },
  ]);
  const history = events.toSorted((a, b) => a.time - b.time);
  const result = checkHistory(history, register());
  if (result.verdict === "not-linearizable") {
    assert.fail(describeCounterexample(result.counterexample));
  }
  assert.equal(result.verdict, "linearizable");
}
