// The running count of lost and doubled writes, and the line that explains an election.
import type { NodeStatus } from "@quorate/counter";
import type { Election } from "@quorate/dashboard/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import { Ledger, type OpenWrite } from "../src/ledger.ts";
import { Recorder } from "../src/recorder.ts";

const lastElection: Election = {
  term: 2,
  leaderId: "n3",
  previousLeaderId: "n2",
  reason: "leaderSilent",
  silentMs: 214,
  rounds: 1,
  asked: ["n1", "n2"],
  votes: ["n1", "n3"],
  rejections: [],
  startedAtMs: 5214,
  wonAtMs: 5230,
  committedAtMs: 5240,
};
const why = "why: n3 missed n2's heartbeats for 214 ms; n3 asked n1 and n2; n1 voted for n3";

type Result = { value: number; atMs?: number; counter?: string };

function ledgerOf(results: readonly Result[]): Ledger {
  vi.useRealTimers().useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const ledger = new Ledger();
  for (const { value, atMs = 5000, counter = "a" } of results) {
    vi.advanceTimersByTime(atMs - Date.now());
    ledger.added({ kind: "addition", counter }, { counter, value }, { index: value, term: 1 });
  }
  return ledger;
}

function logOf(...results: readonly Result[]): readonly string[] {
  const lines: string[] = [];
  const recorder = new Recorder(ledgerOf(results), { write: (line) => void lines.push(line) });
  // The recorder reads no other field in this test.
  const statuses = new Map([["n3", { id: "n3", lastElection } as NodeStatus]]);
  recorder.sample(statuses, new Map());
  recorder.sample(statuses, new Map());
  return lines;
}

test.each([
  { values: [2, 1, 3], lost: 0, duplicated: 0 },
  { values: [1, 2, 2], lost: 1, duplicated: 0 },
  { values: [1, 4], lost: 0, duplicated: 2 },
])(
  "the results $values mean $lost lost and $duplicated doubled writes",
  ({ values, ...counts }) => {
    expect(ledgerOf(values.map((value) => ({ value })))).toMatchObject(counts);
  },
);

test("an open addition explains one missing value of its own counter", () => {
  const ledger = ledgerOf([{ value: 3 }]);
  for (const counter of ["a", "b"]) ledger.sent({ kind: "addition", counter } satisfies OpenWrite);
  expect(ledger.duplicated).toBe(1);
});

test("the log explains an election once, with the pause that clients measured", () => {
  expect(logOf({ value: 1, atMs: 0 }, { value: 2 }, { value: 3, atMs: 5900 })).toEqual([
    "n3 LEADER term 2",
    `${why}; writes paused for 900 ms, none lost`,
  ]);
});

test("the log reports a write that the new leader lost", () => {
  expect(logOf({ value: 1 }, { value: 1, atMs: 5900 }).at(-1)).toContain(", 1 lost");
});

test("the log waits until every counter was written under the new leader", () => {
  expect(logOf({ value: 1 }, { value: 1, counter: "b" }, { value: 2, atMs: 5900 })).toEqual([]);
});

test("the time before the load began is no pause", () => {
  expect(logOf().at(-1)).toBe(why);
  expect(logOf({ value: 1, atMs: 9000 }).at(-1)).toBe(why);
  expect(logOf({ value: 1, atMs: 5200 }, { value: 2, atMs: 5250 }).at(-1)).toContain(
    "paused for 50 ms",
  );
});
