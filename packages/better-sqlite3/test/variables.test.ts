// A process shares a node only if it would replicate its writes to the same places.

import { afterEach, expect, test, vi } from "vitest";
import {
  configuredFile,
  findDifferingVariable,
  hangLimitMs,
  replicationVariables,
  usesStandby,
} from "../src/variables.ts";

afterEach(() => vi.unstubAllEnvs());

test.each([
  ["QUORATE_ARCHIVE", "s3://new/shop", "s3://old/shop", true],
  ["QUORATE_ARCHIVE", "s3://new/shop", undefined, true],
  ["QUORATE_ARCHIVE", undefined, "s3://old/shop", false],
  ["QUORATE_ARCHIVE", "backup", "./backup/", false],
  ["QUORATE_PEERS", "a:1,b:1", "a:1,c:1", true],
  ["QUORATE_PEERS", "a:1,b:1", "b:1, a:1", false],
  ["QUORATE_LISTEN", "7101", "7102", true],
  ["QUORATE_WITNESS", "true", undefined, true],
  ["QUORATE_WITNESS", "true", "false", true],
  ["QUORATE_WITNESS", "false", undefined, false],
])("%s=%s beside a host with %s differs: %s", (name, ofGuest, ofHost, differs) => {
  vi.stubEnv(name, ofGuest);
  const variables = replicationVariables();
  vi.stubEnv(name, ofHost);

  expect(findDifferingVariable(variables)).toBe(differs ? name : undefined);
});

test.each([
  [undefined, 30_000],
  ["", 30_000],
  ["1000", 1000],
  ["Infinity", Infinity],
])("QUORATE_STANDBY_HANG_MS=%s sets the limit to %d ms", (text, limitMs) => {
  vi.stubEnv("QUORATE_STANDBY_HANG_MS", text);
  expect(hangLimitMs()).toBe(limitMs);
});

test.each(["30s", "999", "0", "-1", " ", "NaN"])(
  "QUORATE_STANDBY_HANG_MS=%j is rejected",
  (text) => {
    vi.stubEnv("QUORATE_STANDBY_HANG_MS", text);
    expect(hangLimitMs).toThrow(/^QUORATE_OPTIONS_INVALID: .*QUORATE_STANDBY_HANG_MS/);
  },
);

test("a misspelt QUORATE_STANDBY does not let the program run on every node", () => {
  vi.stubEnv("QUORATE_STANDBY", "1");
  expect(usesStandby).toThrow(/QUORATE_STANDBY .*"true" or "false"/);
});

test.each([
  ["QUORATE_DATABASE", '"shop.db"', "`QUORATE_DATABASE` starts or ends with a quote"],
  ["QUORATE_DATABASE", "~/shop.db", '`QUORATE_DATABASE` starts with "~"'],
  ["\uFEFFQUORATE_DATABASE", "shop.db", "mark hides the environment variable QUORATE_DATABASE"],
])("%j set to %j is refused", (name, value, message) => {
  vi.stubEnv(name, value);
  expect(configuredFile).toThrow(message);
});
