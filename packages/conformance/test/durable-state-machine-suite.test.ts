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

const CRASH_LAW = "a crash at any step leaves the previous or the next durable state";

const lawsOf = (mistake: Mistake) => collectLaws((framework) => declareFor(framework, mistake));

test.each<[Mistake, string]>([
  ["counts batches", "results and state do not depend on how the log is cut into batches"],
  ["keeps its journal behind the marker", "a machine that has persisted nothing starts empty"],
  [
    "persists what was applied meanwhile",
    "persist stores the state at its call, whatever is applied meanwhile",
  ],
  [
    "streams its current state",
    "an open snapshot keeps its state while the machine applies and persists",
  ],
  ["forgets the ticket", "persist stores the state at its call, whatever is applied meanwhile"],
  ["switches when it receives", "a received snapshot changes nothing unless it is installed"],
  [
    "keeps its journal in install",
    "install replaces the whole state, and the machine can pass it on",
  ],
  ["forgets a received snapshot", "persist never replaces a later snapshot that was received"],
])("the suite catches a machine that %s", async (mistake, law) => {
  expect(await brokenLaws(lawsOf(mistake), law)).toEqual([law]);
});

test.each<Mistake>(["writes the marker before it syncs", "deletes the received state too early"])(
  "only a crash shows a machine that %s",
  async (mistake) => {
    expect(await brokenLaws(lawsOf(mistake))).toEqual([CRASH_LAW]);
  },
);
