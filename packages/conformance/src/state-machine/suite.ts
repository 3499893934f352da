// The conformance suite for state machines. It applies the same random log in several different
// ways, and checks that the command results, query results and snapshots always agree.

import type { CommittedCommand, StateMachine } from "@quorate/contracts";
import { guardMachine, snapshotBytes, snapshotChunks } from "@quorate/contracts/internal";
import {
  assertEqual,
  type Check,
  declareSuite,
  forEachSeed,
  type SeededRandom,
  type Suite,
  type TestFramework,
} from "../harness.ts";

export type StateMachineConformance<Query, QueryResult, Result> = {
  /** The name shown in test titles. */
  readonly name: string;
  /** Creates an empty state machine. */
  newMachine(): StateMachine<Query, QueryResult, Result>;
  /**
   * Generates a random command. Include some that the state machine will reject. To keep failures
   * reproducible, use only `random` as a source of randomness. It works like `Math.random`.
   */
  command(random: () => number): Uint8Array;
  /**
   * Queries that together cover the entire state. If omitted, only command results and snapshots
   * are compared.
   */
  readonly queries?: readonly Query[];
  /** The seed for the first random log. Defaults to 1. */
  readonly seed?: number;
  /** The number of random logs to test, each with its own seed. Defaults to 50. */
  readonly runs?: number;
};

const MAX_ENTRIES = 60;

/**
 * Registers the tests that every `StateMachine` must pass.
 *
 * @category Start here
 * @example
 * stateMachineConformance({ describe, test }, {
 *   name: "my state machine",
 *   newMachine: () => new MyMachine(),
 *   command: (random) => encode({ key: Math.floor(random() * 2) }),
 *   queries: [{ key: 0 }, { key: 1 }],
 * });
 */
export function stateMachineConformance<Query, QueryResult, Result>(
  framework: TestFramework,
  options: StateMachineConformance<Query, QueryResult, Result>,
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

/** The input for a single test run. Every test runs once per seed. */
type Sample = { readonly log: Log; readonly random: SeededRandom };

function declareLaws({ law, options }: Suite<Setup, Sample>): void {
  const { queries = [] } = options;
  const machineAfter = async (log: Log): Promise<Machine> => {
    const machine = newMachine(options);
    await applyEach(machine, log);
    return machine;
  };
  const restoreFrom = async (machine: Machine, log: Log, random: SeededRandom): Promise<void> => {
    const source = await machineAfter(log);
    const { index = 0, term = 0 } = log.at(-1) ?? {};
    await machine.restore(inRandomChunks(snapshotBytes(source.snapshot()), random), {
      index,
      term,
    });
  };
  const assertSameState = (actual: Machine, expected: Machine): void => {
    for (const [at, query] of queries.entries()) {
      assertEqual(actual.query(query), expected.query(query), `the result of query ${at}`);
    }
    const bytes = snapshotBytes(actual.snapshot());
    const expectedBytes = snapshotBytes(expected.snapshot());
    assertEqual(bytes.byteLength, expectedBytes.byteLength, "the snapshot size");
    assertEqual(bytes, expectedBytes, "the snapshot");
  };

  law("the same log always produces the same results and snapshot", async ({ log }) => {
    const one = newMachine(options);
    const other = newMachine(options);
    assertEqual(
      await applyEach(other, log),
      await applyEach(one, log),
      "the results from a second state machine",
    );
    assertSameState(other, one);
  });

  law("results and state don't depend on how commands are batched", async ({ log, random }) => {
    const one = newMachine(options);
    const other = newMachine(options);
    const rest = [...log];
    const results: unknown[] = [];
    while (rest.length > 0) {
      const batch = rest.splice(0, random.integer(1, 9));
      results.push(...(await other.apply(batch)));
    }
    assertEqual(results, await applyEach(one, log), "the results when commands are batched");
    assertSameState(other, one);
  });

  law("returns one result per command, and none for an empty batch", async ({ log }) => {
    const machine = newMachine(options);
    assertEqual((await machine.apply(log)).length, log.length, "the number of results");
    assertEqual((await machine.apply([])).length, 0, "the number of results for an empty batch");
  });

  law("queries and snapshots don't modify the state", async ({ log }) => {
    const asked = newMachine(options);
    const other = newMachine(options);
    const results: unknown[] = [];
    for (const command of log) {
      for (const query of queries) asked.query(query);
      snapshotBytes(asked.snapshot());
      results.push(...(await asked.apply([command])));
    }
    assertEqual(
      results,
      await applyEach(other, log),
      "the results from a state machine that was queried between commands",
    );
    assertSameState(asked, other);
  });

  law(
    "restoring a snapshot and applying the rest of the log matches applying the whole log",
    async ({ log, random }) => {
      const cut = random.integer(0, log.length);
      const whole = newMachine(options);
      const restored = newMachine(options);
      const expected = (await applyEach(whole, log)).slice(cut);
      await restoreFrom(restored, log.slice(0, cut), random);
      assertEqual(
        await applyEach(restored, log.slice(cut)),
        expected,
        "the results after restoring the snapshot",
      );
      assertSameState(restored, whole);
    },
  );

  law(
    "restoring a snapshot of the empty state resets the state machine",
    async ({ log, random }) => {
      const machine = await machineAfter(log);
      const empty = newMachine(options);
      await restoreFrom(machine, [], random);
      assertSameState(machine, empty);
      const results = await applyEach(machine, log);
      assertEqual(
        results,
        await applyEach(empty, log),
        "the results after restoring the empty snapshot",
      );
      assertSameState(machine, empty);
    },
  );

  law("restore() replaces all existing state", async ({ log, random }) => {
    const machine = await machineAfter(log);
    const otherLog = randomLog(options, random);
    await restoreFrom(machine, otherLog, random);
    assertSameState(machine, await machineAfter(otherLog));
  });

  law(
    "a snapshot captures the state when it was started, even if its chunks are produced later",
    async ({ log, random }) => {
      const rest = [...log];
      const machine = await machineAfter(rest.splice(0, random.integer(0, log.length)));
      const atOnce = snapshotBytes(machine.snapshot());
      const made: Uint8Array[] = [];
      for (const chunk of snapshotChunks(machine.snapshot())) {
        made.push(new Uint8Array(chunk));
        await machine.apply(rest.splice(0, random.integer(0, 3)));
      }
      assertEqual(
        snapshotBytes(made),
        atOnce,
        "the snapshot produced while commands were being applied",
      );
      await machine.apply(rest);
      assertSameState(machine, await machineAfter(log));
    },
  );

  law(
    "abandoning a snapshot partway through doesn't affect the state or the next snapshot",
    async ({ log }) => {
      const machine = await machineAfter(log);
      const chunks = snapshotChunks(machine.snapshot());
      chunks.next();
      chunks.return?.();
      assertSameState(machine, await machineAfter(log));
    },
  );
}

/**
 * Creates a state machine with the same defensive copying that a node adds. `restore` bypasses the
 * wrapper so that it still receives randomly sized chunks, since the interface doesn't guarantee
 * chunk boundaries.
 */
function newMachine(options: Setup): Machine {
  const machine = options.newMachine();
  if (machine.zeroCopy === true) return machine;
  return { ...guardMachine(machine), restore: (chunks, last) => machine.restore(chunks, last) };
}

/**
 * Generates a random log. The indexes have gaps because a real log also contains entries that
 * aren't commands.
 */
function randomLog(options: Setup, random: SeededRandom): Log {
  let index = 0;
  return Array.from({ length: random.integer(0, MAX_ENTRIES) }, () => {
    index += random.integer(1, 3);
    return { index, term: 1 + Math.floor(index / 20), data: options.command(() => random.next()) };
  });
}

async function applyEach(machine: Machine, log: Log): Promise<readonly unknown[]> {
  const results: unknown[] = [];
  for (const command of log) results.push(...(await machine.apply([command])));
  return results;
}

/**
 * Splits a snapshot at random offsets. Nodes only split large snapshots, so a state machine that
 * assumes each chunk holds whole records would otherwise work until its data grew. An empty
 * snapshot is one empty chunk, just as it is on a node.
 */
async function* inRandomChunks(bytes: Uint8Array, random: SeededRandom): AsyncIterable<Uint8Array> {
  if (bytes.length === 0) yield bytes;
  let rest = bytes;
  while (rest.length > 0) {
    const sizeBytes = random.integer(1, rest.length);
    yield rest.slice(0, sizeBytes);
    rest = rest.subarray(sizeBytes);
  }
}
