// Tests that the core refuses to start from a state that a correct server could never have
// persisted.
import { expect, test } from "vitest";
import { encodeConfiguration, type Entry, Raft, type RestoredState } from "../src/index.ts";

const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
const data = encodeConfiguration(configuration);
const entry = (index: number, term: number): Entry => ({
  index,
  term,
  kind: "configuration",
  data,
});
const run = (firstIndex: number, term: number) => ({ firstIndex, term });

/**
 * A log with a snapshot up to index 4, entries 5 and 6 from term 2, and entries 7 and 8 from term
 * 3.
 */
const log = { base: { index: 4, term: 2 }, lastIndex: 8, termRuns: [run(5, 2), run(7, 3)] };
const valid: RestoredState = {
  hardState: { term: 3, votedFor: "n2" },
  log,
  configuration,
  configurations: [entry(5, 2), entry(8, 3)],
  applied: 4,
};
const onlySnapshot = { log: { ...log, lastIndex: 4, termRuns: [] }, configurations: [] };

function startFrom(changes: object): Raft {
  return new Raft({ id: "n1", configuration, random: () => 0.5 }, { ...valid, ...changes });
}

test.each([{}, { applied: 8 }, { hardState: { term: 9 } }, onlySnapshot])(
  "a possible state is accepted: %j",
  (changes) => {
    expect(() => startFrom(changes)).not.toThrow();
  },
);

test.each([
  ["the last entry has term 3, but the saved term is 2", { hardState: { term: 2 } }],
  [
    "the last entry has term 2, but the saved term is 1",
    { ...onlySnapshot, hardState: { term: 1 } },
  ],
  ["hardState.term is NaN", { hardState: { term: Number.NaN } }],
  ["hardState.term is 3.5", { hardState: { term: 3.5 } }],
  ["hardState.term is undefined", { hardState: undefined }],
  ["hardState.votedFor is not an id", { hardState: { term: 3, votedFor: null } }],
  ["log.base.index is undefined", { log: undefined }],
  ["log.base.index is undefined", { log: { ...log, base: undefined } }],
  ["log.base.term is undefined", { log: { ...log, base: { index: 4 } } }],
  ["log.lastIndex is -1", { log: { ...log, lastIndex: -1 } }],
  ["log.termRuns is not a list", { log: { ...log, termRuns: undefined } }],
  ["log.termRuns[0].term is undefined", { log: { ...log, termRuns: [{ firstIndex: 5 }] } }],
  ["its base has index 4 and term 0", { log: { ...log, base: { index: 4, term: 0 } } }],
  ["its base has index 0 and term 2", { log: { ...log, base: { index: 0, term: 2 } } }],
  ["ends at index 3, before its base 4", { log: { ...log, lastIndex: 3, termRuns: [] } }],
  ["the term of entry 5 is missing", { log: { ...log, termRuns: [] } }],
  ["the term of entry 5 is missing", { log: { ...log, termRuns: [run(6, 2)] } }],
  ["term 2 begins at index 4, outside of 5 to 8", { log: { ...log, termRuns: [run(4, 2)] } }],
  ["term 3 begins at index 5", { log: { ...log, termRuns: [run(5, 2), run(5, 3)] } }],
  ["term 3 begins at index 9", { log: { ...log, termRuns: [run(5, 2), run(9, 3)] } }],
  ["entry 5 has term 1, after term 2", { log: { ...log, termRuns: [run(5, 1)] } }],
  ["entry 7 has term 2, after term 3", { log: { ...log, termRuns: [run(5, 3), run(7, 2)] } }],
  ["entry 1 has term 0", { log: { ...log, base: { index: 0, term: 0 }, termRuns: [run(1, 0)] } }],
  ["applied entry 9, but the log ends at index 8", { applied: 9 }],
  ["applied entry 3, but the log begins after index 4", { applied: 3 }],
  ["applied is undefined", { applied: undefined }],
  ["configuration is not valid", { configuration: { voters: [], learners: [] } }],
  ["configurations is not a list", { configurations: undefined }],
  ["configurations[0].index is NaN", { configurations: [entry(Number.NaN, 2)] }],
  ["entry 9 of term 3 is not in the log", { configurations: [entry(9, 3)] }],
  ["entry 4 of term 2 is not in the log", { configurations: [entry(4, 2)] }],
  ["entry 6 of term 3 is not in the log", { configurations: [entry(6, 3)] }],
  ["entry 5 follows entry 8", { configurations: [entry(8, 3), entry(5, 2)] }],
  ["entry 5 follows entry 5", { configurations: [entry(5, 2), entry(5, 2)] }],
  ["entry 5 is of kind command", { configurations: [{ ...entry(5, 2), kind: "command" }] }],
  ["does not contain one", { configurations: [{ ...entry(5, 2), data: new Uint8Array(1) }] }],
])("an impossible state is rejected: %s", (reason, changes) => {
  expect(() => startFrom(changes)).toThrow(
    expect.objectContaining({
      code: "QUORATE_LOG_CORRUPT",
      message: expect.stringContaining(reason),
      hint:
        "pass the state exactly as it was stored; if the store is corrupted, move it aside, and " +
        "start with a new incarnation. That needs an intact majority; otherwise restore a backup" +
        ", which loses all later writes",
    }),
  );
});
