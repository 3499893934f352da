// Tests which errors are retried. If you add an error to the catalogue, the lists below will show
// you how callers are going to handle it.

import { expect, test } from "vitest";
import { errorCatalogue, fullCodeOf, QuorateError } from "../src/index.ts";
import { isLeaderChange, isOverload, isTemporary } from "../src/internal/index.ts";

/** One error for every code in the catalogue, and one for each of its reasons. */
const errors = Object.entries(errorCatalogue).flatMap(([code, { reasons = {} }]) =>
  [undefined, ...Object.keys(reasons)].map(
    (reason) => new QuorateError({ code, reason, message: "it failed" }),
  ),
);

const leaderChanges = [
  "NOT_LEADER",
  "NO_LEADER",
  "NO_LEADER/archiveAhead",
  "NO_LEADER/disksReplaced",
  "NO_LEADER/partnerRanAlone",
  "NO_LEADER/votersSilent",
  "NO_LEADER/witnessPending",
  "NO_LEADER/witnessUnusable",
  "PROPOSAL_DROPPED",
];
const overloads = [
  "BUSY",
  "BUSY/earlierLeader",
  "BUSY/sessionWindow",
  "RATE_LIMITED",
  "STORAGE_FULL",
];
const temporary = [
  ...leaderChanges,
  ...overloads,
  "ADDRESS_IN_USE",
  "ARCHIVE_FAILED",
  "ARCHIVE_FAILED/unreachable",
  "BROKER_FAILED/unavailable",
  "CHANGE_REJECTED/changeInProgress",
  "DATA_LOCKED",
  "INTERNAL/authorize",
  "LOOKUP_FAILED",
  "MEMBER_BEHIND",
  "MEMBER_BEHIND/minIndex",
  "PEER_UNREACHABLE",
  "PROPOSAL_TIMEOUT",
  "READ_TIMEOUT",
  "RELEASE_OUTDATED",
  "RESULT_DISCARDED",
  "SESSION_UNKNOWN",
  "STALE_TOO_OLD",
  "TRANSACTION_LOST",
  "TRANSFER_ABORTED",
  "UNREACHABLE",
  "WAIT_TIMEOUT",
];

const predicates = [
  { matches: isLeaderChange, codes: leaderChanges },
  { matches: isOverload, codes: overloads },
  { matches: isTemporary, codes: temporary },
].map((each) => ({ ...each, name: each.matches.name }));

test.each(predicates)("$name matches exactly the listed errors", ({ matches, codes }) => {
  const matching = errors.filter(matches).map(fullCodeOf);
  expect(matching.toSorted()).toEqual(codes.map((code) => `QUORATE_${code}`).toSorted());
});

test.each(predicates)("$name doesn't match errors from other libraries", ({ matches }) => {
  const others = [undefined, new Error("it failed"), { code: "EBUSY", retryable: true }];
  expect(others.filter(matches)).toEqual([]);
});

test.each([
  { code: "QUORATE_CLOSED", retryable: true },
  { code: "QUORATE_NO_LEADER", retryable: false },
])("an error's own `retryable` flag overrides the default for $code", (fields) => {
  expect(isTemporary(new QuorateError({ ...fields, message: "" }))).toBe(fields.retryable);
});

test("an error with an unknown outcome doesn't count as a leader change", () => {
  const error = new QuorateError({ code: "QUORATE_NO_LEADER", message: "", outcome: "unknown" });
  expect(isLeaderChange(error)).toBe(false);
});
