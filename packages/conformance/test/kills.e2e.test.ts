// Tests the cases with child processes on a native database and on a durable state machine, and
// their errors for a wrong setup. The tests of create-quorate plant mistakes in the other ports.

import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import {
  durableStateMachineConformance,
  type LogStorageConformance,
  logStorageConformance,
} from "../src/index.ts";
import {
  type Habit,
  type Mistake,
  module,
  openFileMachine,
  openNativeLog,
  type Place,
} from "./killed-stores.ts";
import { brokenLaws, collectLaws, failureOf } from "./suite-runner.ts";

const STEPS = "calls are durable and atomic when the process is killed at any step";
const RANDOM = "calls are durable and atomic when the process is killed at random times";
const DISK = "reports disk failures without losing data";
const SYNC = "calls that write to a file only resolve after a successful fsync";

const placesWith = (mistake: Mistake) => () => ({ directory: temporaryDirectory(), mistake });

const logLaws = (mistake: Mistake, changes: object = {}) =>
  collectLaws((framework) => {
    const setup: LogStorageConformance<Place> = {
      name: "a native log",
      newLocation: placesWith(mistake),
      open: openNativeLog,
      module,
      supports: { durable: true },
    };
    logStorageConformance(framework, { ...setup, ...changes });
  });

const machineLaws = (mistake: Mistake) =>
  collectLaws((framework) =>
    durableStateMachineConformance(framework, {
      name: "a machine in a file",
      newLocation: placesWith(mistake),
      open: openFileMachine,
      module,
      command: (random) => Uint8Array.of(Math.floor(random() * 4)),
      queries: [0, 1, 2, 3],
      runs: 1,
    }),
  );

describe("a log in a native database", () => {
  test.each([RANDOM, DISK])("passes if it is correct: %s", async (law) => {
    expect(await failureOf(logLaws("none"), law)).toBeUndefined();
  });

  test.each<[Mistake, string, string | RegExp]>([
    ["uses no transaction", RANDOM, /completely or not at all|was lost after a SIGKILL/],
    ["ignores the errors of its database", DISK, "only resolves once its data is durable"],
  ])("fails if it %s", async (mistake, law, rule) => {
    expect(await failureOf(logLaws(mistake), law)).toMatch(rule);
  });

  test("passes the test of syncs, which says that it has seen none", async () => {
    const laws = logLaws("none");
    expect(await failureOf(laws, SYNC)).toBeUndefined();
    expect(laws.printed.at(-1)).toMatch(/^Not checked for a native log: .* saw no fsync[^]*strace/);
  });
});

describe("a durable state machine", () => {
  test("passes if it is correct", async () => {
    expect(await brokenLaws(machineLaws("none"))).toEqual([]);
  });

  test.each<Habit>([
    "leaves a hint and a pid file unsynced",
    "writes with O_SYNC",
    "syncs through another descriptor",
    "lets a database sync a file",
  ])("passes the test of syncs if it %s", async (habit) => {
    expect(await failureOf(machineLaws(habit), SYNC)).toBeUndefined();
  });

  test.each<[Mistake, string, string]>([
    ["persists later", STEPS, "when no faults are injected"],
    ["overwrites its file", STEPS, "reopened after a SIGKILL halfway through writeFile"],
    ["never syncs", SYNC, "resolved without calling fsync"],
    ["syncs before its last write", SYNC, "discarded unflushed writes to counts"],
  ])("fails if it %s", async (mistake, law, rule) => {
    expect(await failureOf(machineLaws(mistake), law)).toContain(rule);
  });
});

test.each([
  ["no module", { module: undefined }, "set `module` to its URL"],
  [
    "a missing module",
    { module: `${module}.gone` },
    "can import the file named by the `module` option",
  ],
  ["a function that the module lacks", { open: () => {} }, 'a function named "open"'],
  ["a location that is no plain data", { newLocation: () => () => {} }, "Use plain data"],
])("a durable store fails if its setup has %s", async (_, changes, advice) => {
  expect(await failureOf(logLaws("none", changes), STEPS)).toContain(advice);
});
