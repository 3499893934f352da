// The conformance suite for state machines. Applies random logs in several ways and compares results, answers and snapshots.

import { snapshotBytes, snapshotPieces } from "../../internal/snapshot-content.ts";
import type { CommittedCommand, StateMachine } from "../../state-machine.ts";
import { assertEqual, declareSuite, forEachSeed } from "../harness.ts";
import type { Check, SeededRandom, Suite, TestFramework } from "../harness.ts";

export type StateMachineConformance<Query, Answer, Result> = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** An empty state machine. */
  newMachine(): StateMachine<Query, Answer, Result>;
  /**
   * Creates a random command, including ones that the machine rejects. Use no randomness but `random`, which returns numbers
   * from 0 to 1, exclusive.
   */
  command(random: () => number): Uint8Array;
  /** Queries that together cover the whole state. By default only results and snapshots are compared. */
  readonly queries?: readonly Query[];
  /** First seed of the random logs. Default 1. */
  readonly seed?: number;
  /** Number of random logs, one per seed. Default 50. */
  readonly runs?: number;
};

/** The maximum length of a random log. */
const MAX_ENTRIES = 60;

/**
 * Declares the tests that every `StateMachine` must pass.
 *
 * @example
 * stateMachineConformance({ describe, test }, {
 *   name: "my machine",
 *   newMachine: () => new MyMachine(),
 *   command: (random) => encode({ type: random() < 0.5 ? "add" : "remove", key: Math.floor(random() * 5) }),
 *   queries: [{ key: 0 }, { key: 1 }],
 * });
 */
export function stateMachineConformance<Query, Answer, Result>(
  framework: TestFramework,
  options: StateMachineConformance<Query, Answer, Result>,
): void {
  const inSession = (check: Check<Sample>) =>
    forEachSeed({ seed: options.seed ?? 1, runs: options.runs ?? 50 }, (random) =>
      check({ log: randomLog(options, random), random }),
    );
  declareSuite(framework, { port: "state machine", options, inSession }, declareLaws);
}

type Machine = StateMachine<unknown, unknown, unknown>;
type Setup = StateMachineConformance<unknown, unknown, unknown>;
type Log = readonly CommittedCommand[];

/** Each test runs with a random log for each seed. */
type Sample = { readonly log: Log; readonly random: SeededRandom };

function declareLaws({ law, options }: Suite<Setup, Sample>): void {
  const { queries = [] } = options;
  const machineAfter = (log: Log): Machine => {
    const machine = options.newMachine();
    applyEach(machine, log);
    return machine;
  };
  const assertSameState = (actual: Machine, expected: Machine): void => {
    for (const [at, query] of queries.entries()) {
      assertEqual(actual.query(query), expected.query(query), `the answer to query ${at}`);
    }
    const [bytes, expectedBytes] = [
      snapshotBytes(actual.snapshot()),
      snapshotBytes(expected.snapshot()),
    ];
    assertEqual(bytes.byteLength, expectedBytes.byteLength, "the bytes of the snapshot");
    assertEqual(bytes, expectedBytes, "the snapshot");
  };

  law("the same log gives the same results and the same bytes", ({ log }) => {
    const [one, other] = [options.newMachine(), options.newMachine()];
    assertEqual(applyEach(other, log), applyEach(one, log), "the results of a second machine");
    assertSameState(other, one);
  });

  law("results and state do not depend on how the log is cut into batches", ({ log, random }) => {
    const [one, other] = [options.newMachine(), options.newMachine()];
    const rest = [...log];
    const results: unknown[] = [];
    while (rest.length > 0) results.push(...other.apply(rest.splice(0, random.integer(1, 9))));
    assertEqual(results, applyEach(one, log), "the results in batches");
    assertSameState(other, one);
  });

  law("returns one result for each command, and none for an empty batch", ({ log }) => {
    const machine = options.newMachine();
    assertEqual(machine.apply(log).length, log.length, "the number of results");
    assertEqual(machine.apply([]).length, 0, "the number of results of an empty batch");
  });

  law("queries and snapshots change nothing", ({ log }) => {
    const [asked, other] = [options.newMachine(), options.newMachine()];
    const results = log.map((command) => {
      for (const query of queries) asked.query(query);
      snapshotBytes(asked.snapshot());
      return asked.apply([command])[0];
    });
    assertEqual(
      results,
      applyEach(other, log),
      "the results of a machine that is queried between commands",
    );
    assertSameState(asked, other);
  });

  law(
    "a snapshot and the rest of the log give the same state as the whole log",
    ({ log, random }) => {
      const cut = random.integer(0, log.length);
      const [whole, restored] = [options.newMachine(), options.newMachine()];
      const expected = applyEach(whole, log).slice(cut);
      restored.restore(snapshotBytes(machineAfter(log.slice(0, cut)).snapshot()));
      assertEqual(applyEach(restored, log.slice(cut)), expected, "the results after the snapshot");
      assertSameState(restored, whole);
    },
  );

  law("restore replaces the whole previous state", ({ log, random }) => {
    const [machine, other] = [machineAfter(log), machineAfter(randomLog(options, random))];
    machine.restore(snapshotBytes(other.snapshot()));
    assertSameState(machine, other);
  });

  law(
    "a snapshot describes the state when it was begun, however late its pieces are produced",
    ({ log, random }) => {
      const rest = [...log];
      const machine = machineAfter(rest.splice(0, random.integer(0, log.length)));
      const atOnce = snapshotBytes(machine.snapshot());
      const made: Uint8Array[] = [];
      for (const piece of snapshotPieces(machine.snapshot())) {
        made.push(piece.slice());
        machine.apply(rest.splice(0, random.integer(0, 3)));
      }
      assertEqual(
        snapshotBytes(made),
        atOnce,
        "the snapshot that was produced while commands were applied",
      );
      machine.apply(rest);
      assertSameState(machine, machineAfter(log));
    },
  );

  law(
    "a snapshot that is not read to its end affects neither the state nor the next one",
    ({ log }) => {
      const machine = machineAfter(log);
      const pieces = snapshotPieces(machine.snapshot())[Symbol.iterator]();
      pieces.next();
      pieces.return?.();
      assertSameState(machine, machineAfter(log));
    },
  );
}

/** Creates a random log. Its indexes have gaps, as in a log that also contains other entries. */
function randomLog(options: Setup, random: SeededRandom): Log {
  let index = 0;
  return Array.from({ length: random.integer(0, MAX_ENTRIES) }, () => {
    index += random.integer(1, 3);
    return { index, term: 1 + Math.floor(index / 20), data: options.command(() => random.next()) };
  });
}

function applyEach(machine: Machine, log: Log): readonly unknown[] {
  return log.flatMap((command) => machine.apply([command]));
}
