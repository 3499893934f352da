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

test("given values are kept, including 0, and missing limits are left to the node", () => {
  const config = check({
    raft: { diskStallMs: 250, readmission: "manual" },
    snapshots: { everyEntries: 1, retainEntries: 0, retainBytes: 0 },
    limits: { maxInflightMessages: 1 },
  });
  expect(config.raft).toMatchObject({ diskStallMs: 250, readmission: "manual", heartbeatMs: 50 });
  expect(config.snapshots).toEqual({ everyEntries: 1, retainEntries: 0, retainBytes: 0 });
  expect(config.limits).toEqual({ maxInflightMessages: 1 });
});

test("a value out of bounds is reported with the bound and the default", () => {
  expect(() => check({ raft: { diskStallMs: 3_600_001 } })).toThrow(
    expect.objectContaining({
      message: "n1.json: raft.diskStallMs: must be at most 3600000, found 3600001",
      hint: "Remove it to use the default, 1000.",
    }),
  );
});

test.each([
  {
    settings: { raft: { diskStallMs: 0.5 } },
    text: "raft.diskStallMs: must be a whole number from 1, found 0.5",
  },
  { settings: { raft: { readmission: "never" } }, text: 'raft.readmission: "never" is unknown' },
  {
    settings: { snapshots: { everyEntries: 0 } },
    text: "snapshots.everyEntries: must be a whole number from 1, found 0",
  },
  {
    settings: { snapshots: { retainBytes: -1 } },
    text: "snapshots.retainBytes: must be a whole number from 0, found -1",
  },
  {
    settings: { snapshots: { pinnedBytes: 1.5 } },
    text: "snapshots.pinnedBytes: must be a whole number from 1, found 1.5",
  },
  {
    settings: { limits: { maxPendingReads: "9" } },
    text: 'limits.maxPendingReads: must be a number, found "9"',
  },
  {
    settings: { limits: { maxCommandByte: 9 } },
    text: 'limits: unknown key "maxCommandByte"; did you mean "maxCommandBytes"?',
  },
])("$settings is rejected: $text", ({ settings, text }) => {
  const hint: unknown = expect.stringMatching(/\.$/);
  expect(() => check(settings)).toThrow(
    expect.objectContaining({ code: "QUORATE_CONFIG_INVALID", message: `n1.json: ${text}`, hint }),
  );
});
