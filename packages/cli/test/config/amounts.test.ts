// Numbers and choices: a valid value reaches the node unchanged, and an error names an invalid
// value.

import { expect, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import type { Unchecked } from "../../src/config/json.ts";

function check(settings: Unchecked) {
  const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
  return checkConfig({ cluster: "demo", id: "n1", data: "./n1", members, ...settings }, "n1.json")
    .config;
}

test("given values are kept, including 0, and missing values are left to the node", () => {
  const config = check({
    raft: { diskStallMs: 250, readmission: "manual" },
    snapshots: { everyEntries: 1, retainEntries: 0, retainBytes: 0 },
    limits: { maxInflightMessages: 1 },
  });
  expect(config.raft).toEqual({ diskStallMs: 250, readmission: "manual" });
  expect(config.snapshots).toEqual({ everyEntries: 1, retainEntries: 0, retainBytes: 0 });
  expect(config.limits).toEqual({ maxInflightMessages: 1 });
});

test.each([0.5, 3_600_001])("a time of %d ms is reported with the bounds", (diskStallMs) => {
  expect(() => check({ raft: { diskStallMs } })).toThrow(
    expect.objectContaining({
      message: `n1.json: invalid value for \`raft.diskStallMs\`: ${diskStallMs}`,
      hint: expect.stringContaining("between 1 and 3600000"),
    }),
  );
});

test.each([
  [{ raft: { readmission: "never" } }, 'invalid value for `raft.readmission`: "never"'],
  [
    { snapshots: { everyEntries: 0 } },
    "snapshots.everyEntries must be a whole number of at least 1, not 0.",
  ],
  [
    { snapshots: { retainBytes: -1 } },
    "snapshots.retainBytes must be a whole number of at least 0, not -1.",
  ],
  [{ limits: { maxPendingReads: "9" } }, 'invalid value for `limits.maxPendingReads`: "9"'],
  [
    { limits: { maxCommandByte: 9 } },
    'limits: unknown key "maxCommandByte"; did you mean "maxCommandBytes"?',
  ],
  [{ snapshots: { store: {} } }, 'snapshots: unknown key "store"'],
])("%j is rejected: %s", (settings, text) => {
  expect(() => check(settings)).toThrow(expect.objectContaining({ message: `n1.json: ${text}` }));
});
