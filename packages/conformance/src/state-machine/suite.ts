// The conformance suite for state machines. It applies the same random log in several ways, and
// compares the results, the answers to queries, and the snapshots.

import type { CommittedCommand, StateMachine } from "@quorate/contracts";
import { snapshotBytes, snapshotPieces } from "@quorate/contracts/internal";
import {
  assertEqual,
  type Check,
  declareSuite,
  forEachSeed,
  type SeededRandom,
  type Suite,
  type TestFramework,
} from "../harness.ts";

export type StateMachineConformance<Query, Answer, Result> = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** Creates an empty state machine. */
  newMachine(): StateMachine<Query, Answer, Result>;
  /**
   * Creates a random command. Include commands that the machine rejects. The only source of
   * randomness must be `random`, which works like `Math.random`.
   */
  command(random: () => number): Uint8Array;
  /**
   * Queries that together cover the whole state. By default only results and snapshots are
   * compared.
   */
  readonly queries?: readonly Query[];
  /** The first seed of the random logs. Default 1. */
  readonly seed?: number;
  /** The number of random logs, one for each seed. Default 50. */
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
 *   command: (random) => encode({ key: Math.floor(random() * 2) }),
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

/** The input of one run of a test. Each test runs once for each seed. */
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
    const bytes = snapshotBytes(actual.snapshot());
    const expectedBytes = snapshotBytes(expected.snapshot());
    assertEqual(bytes.byteLength, expectedBytes.byteLength, "the bytes of the snapshot");
    assertEqual(bytes, expectedBytes, "the snapshot");
  };

  law("the same log gives the same results and the same bytes", ({ log }) => {
    const one = options.newMachine();
    const other = options.newMachine();
    assertEqual(applyEach(other, log), applyEach(one, log), "the results of a second machine");
    assertSameState(other, one);
  });

  law("results and state do not depend on how the log is cut into batches", ({ log, random }) => {
    const one = options.newMachine();
    const other = options.newMachine();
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
    const asked = options.newMachine();
    const other = options.newMachine();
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
      const whole = options.newMachine();
      const restored = options.newMachine();
      const expected = applyEach(whole, log).slice(cut);
      restored.restore(snapshotBytes(machineAfter(log.slice(0, cut)).snapshot()));
      assertEqual(applyEach(restored, log.slice(cut)), expected, "the results after the snapshot");
      assertSameState(restored, whole);
    },
  );

  law("restore replaces the whole previous state", ({ log, random }) => {
    const machine = machineAfter(log);
    const other = machineAfter(randomLog(options, random));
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
