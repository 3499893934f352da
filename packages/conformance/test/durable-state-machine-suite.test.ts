// Tests the suite for durable state machines: a correct machine passes, and each defect fails the
// test that forbids it.

import { describe, expect, test } from "vitest";
import { durableStateMachineConformance, type TestFramework } from "../src/index.ts";
import { JournalDisk, JournalMachine, KEYS, type Mistake } from "./journal-machine.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

function declareFor(framework: TestFramework, mistake: Mistake): void {
  durableStateMachineConformance(framework, {
    name: "a machine with a journal",
    newLocation: () => new JournalDisk(),
    open: (disk, step) => new JournalMachine(disk, step, mistake),
    losePower: (disk) => disk.crash(),
    cannotKill: "its disk is an object",
    command: (random) => Uint8Array.of(Math.floor(random() * KEYS)),
    queries: [0, 1, 2, 3],
    runs: 3,
  });
}

declareFor({ describe, test }, "none");

const CRASH_LAW = "recovers either the old or the new durable state after a crash at any step";

const lawsOf = (mistake: Mistake) => collectLaws((framework) => declareFor(framework, mistake));

test.each<[Mistake, string]>([
  ["counts batches", "results and state don't depend on how commands are batched"],
  ["keeps its journal behind the marker", "restarts with an empty state if nothing was persisted"],
  [
    "persists what was applied meanwhile",
    "persist() stores the state as of the call, even if more commands are applied meanwhile",
  ],
  [
    "streams its current state",
    "an open snapshot isn't affected by later calls to apply() and persist()",
  ],
  [
    "forgets the ticket",
    "persist() stores the state as of the call, even if more commands are applied meanwhile",
  ],
  ["switches when it receives", "a received snapshot has no effect until it's installed"],
  [
    "keeps its journal in install",
    "install() replaces the entire state, and the snapshot can be sent on to another node",
  ],
  [
    "forgets a received snapshot",
    "persist() never overwrites a newer snapshot received from the leader",
  ],
])("the suite catches a machine that %s", async (mistake, law) => {
  expect(await brokenLaws(lawsOf(mistake), law)).toEqual([law]);
});

test.each<Mistake>(["writes the marker before it syncs", "deletes the received state too early"])(
  "only a crash shows a machine that %s",
  async (mistake) => {
    expect(await brokenLaws(lawsOf(mistake))).toEqual([CRASH_LAW]);
  },
);
