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

const STEPS = "a kill at any step keeps what was acknowledged, and no call in part";
const RANDOM = "kills at random times keep what was acknowledged, and no call in part";
const DISK = "a failure of the disk is reported, and loses nothing";
const SYNC = "a call that writes to a file resolves only after a successful sync";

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
    ["uses no transaction", RANDOM, /whole or absent|and is lost after a kill/],
    ["ignores the errors of its database", DISK, "a call resolves only when its data is durable"],
  ])("fails if it %s", async (mistake, law, rule) => {
    expect(await failureOf(logLaws(mistake), law)).toMatch(rule);
  });

  test("passes the test of syncs, which says that it has seen none", async () => {
    const laws = logLaws("none");
    expect(await failureOf(laws, SYNC)).toBeUndefined();
    expect(laws.printed.at(-1)).toMatch(/^Not checked for a native log: .* saw no sync[^]*strace/);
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
    ["persists later", STEPS, "the store keeps its data in a child process too"],
    ["overwrites its file", STEPS, "the store opens after a kill halfway through writeFile"],
    ["never syncs", SYNC, "wrote to a file, and resolved without a sync"],
    ["syncs before its last write", SYNC, "undid the unsynced writes to counts"],
  ])("fails if it %s", async (mistake, law, rule) => {
    expect(await failureOf(machineLaws(mistake), law)).toContain(rule);
  });
});

test.each([
  ["no module", { module: undefined }, "set `module` to its URL"],
  ["a missing module", { module: `${module}.gone` }, "can import the setup's module"],
  ["a function that the module lacks", { open: () => {} }, 'exports no function "open"'],
  ["a location that is no plain data", { newLocation: () => () => {} }, "Use plain data"],
])("a durable store fails if its setup has %s", async (_, changes, advice) => {
  expect(await failureOf(logLaws("none", changes), STEPS)).toContain(advice);
});
