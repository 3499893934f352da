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
  "a valid state is accepted: %j",
  (changes) => {
    expect(() => startFrom(changes)).not.toThrow();
  },
);

test.each([
  ["the last log entry has term 3, but the saved term is only 2", { hardState: { term: 2 } }],
  [
    "the last log entry has term 2, but the saved term is only 1",
    { ...onlySnapshot, hardState: { term: 1 } },
  ],
  [
    "hardState.term must be a non-negative integer, but is NaN",
    { hardState: { term: Number.NaN } },
  ],
  ["hardState.term must be a non-negative integer, but is 3.5", { hardState: { term: 3.5 } }],
  ["hardState.term must be a non-negative integer, but is undefined", { hardState: undefined }],
  ["hardState.votedFor is not a valid ID", { hardState: { term: 3, votedFor: null } }],
  ["log.base.index must be a non-negative integer, but is undefined", { log: undefined }],
  [
    "log.base.index must be a non-negative integer, but is undefined",
    { log: { ...log, base: undefined } },
  ],
  [
    "log.base.term must be a non-negative integer, but is undefined",
    { log: { ...log, base: { index: 4 } } },
  ],
  ["log.lastIndex must be a non-negative integer, but is -1", { log: { ...log, lastIndex: -1 } }],
  ["log.termRuns is not an array", { log: { ...log, termRuns: undefined } }],
  [
    "log.termRuns[0].term must be a non-negative integer, but is undefined",
    { log: { ...log, termRuns: [{ firstIndex: 5 }] } },
  ],
  ["base is invalid (index 4, term 0)", { log: { ...log, base: { index: 4, term: 0 } } }],
  ["base is invalid (index 0, term 2)", { log: { ...log, base: { index: 0, term: 2 } } }],
  [
    "ends at index 3, which is before its base index 4",
    { log: { ...log, lastIndex: 3, termRuns: [] } },
  ],
  ["the term of entry 5 is missing", { log: { ...log, termRuns: [] } }],
  ["the term of entry 5 is missing", { log: { ...log, termRuns: [run(6, 2)] } }],
  [
    "term 2 starts at index 4, which is outside the expected range 5 to 8",
    { log: { ...log, termRuns: [run(4, 2)] } },
  ],
  ["term 3 starts at index 5", { log: { ...log, termRuns: [run(5, 2), run(5, 3)] } }],
  ["term 3 starts at index 9", { log: { ...log, termRuns: [run(5, 2), run(9, 3)] } }],
  ["entry 5 has term 1, which can't follow term 2", { log: { ...log, termRuns: [run(5, 1)] } }],
  [
    "entry 7 has term 2, which can't follow term 3",
    { log: { ...log, termRuns: [run(5, 3), run(7, 2)] } },
  ],
  ["entry 1 has term 0", { log: { ...log, base: { index: 0, term: 0 }, termRuns: [run(1, 0)] } }],
  ["applied entries up to index 9, but the log ends at index 8", { applied: 9 }],
  ["applied entries up to index 3, but the log is compacted up to index 4", { applied: 3 }],
  ["applied must be a non-negative integer, but is undefined", { applied: undefined }],
  ["configuration is invalid", { configuration: { voters: [], learners: [] } }],
  ["configurations is not an array", { configurations: undefined }],
  [
    "configurations[0].index must be a non-negative integer, but is NaN",
    { configurations: [entry(Number.NaN, 2)] },
  ],
  ["entry 9 from term 3 is not in the log", { configurations: [entry(9, 3)] }],
  ["entry 4 from term 2 is not in the log", { configurations: [entry(4, 2)] }],
  ["entry 6 from term 3 is not in the log", { configurations: [entry(6, 3)] }],
  [
    "entry 5 is out of order: it's listed after entry 8",
    { configurations: [entry(8, 3), entry(5, 2)] },
  ],
  [
    "entry 5 is out of order: it's listed after entry 5",
    { configurations: [entry(5, 2), entry(5, 2)] },
  ],
  [
    'entry 5 is listed as a configuration, but its kind is "command"',
    { configurations: [{ ...entry(5, 2), kind: "command" }] },
  ],
  [
    "doesn't contain a valid configuration",
    { configurations: [{ ...entry(5, 2), data: new Uint8Array(1) }] },
  ],
])("an impossible state is rejected: %s", (reason, changes) => {
  expect(() => startFrom(changes)).toThrow(
    expect.objectContaining({
      code: "QUORATE_LOG_CORRUPT",
      message: expect.stringContaining(reason),
      hint: expect.stringMatching(/exactly as it was stored.*new incarnation.*backup.*loses/),
    }),
  );
});
