// Options for the durable state machine suite, and helpers that drive a state machine the same way
// a node does.

import type {
  CommittedCommand,
  DurableStateMachine,
  SnapshotPosition,
  SnapshotReader,
  SnapshotStore,
  StoredSnapshot,
} from "@quorate/contracts";
import { concatBytes, crc32 } from "@quorate/contracts/adapter-kit";
import type { KillSetup } from "../child/protocol.ts";
import { assertEqual, assertThat, range, type SeededRandom } from "../harness.ts";

/**
 * Options for `durableStateMachineConformance`. `Location` identifies where one node's state
 * machine stores its data, such as a path.
 */
export type DurableStateMachineConformance<Location, Query> = KillSetup & {
  /** The name shown in test titles. */
  readonly name: string;
  /** Creates an empty location. You're responsible for deleting it after the tests. */
  newLocation(): Location | Promise<Location>;
  /**
   * Returns a state machine for the location, without loading its `snapshots`.
   *
   * You can ignore `step` unless you provide `losePower`. In that case, the state machine must call
   * `step` before every operation that modifies or fsyncs the disk, and skip the operation if
   * `step` throws. Once the simulated crash has happened, every call to `step` throws.
   */
  open(location: Location, step: () => void): DurableStateMachine<Query, unknown, unknown>;
  /**
   * Simulates a power failure by discarding any data that wasn't fsynced and releasing the crashed
   * state machine's locks.
   */
  losePower?(location: Location): void | Promise<void>;
  /**
   * Generates a random command. To keep failures reproducible, use only `random` as a source of
   * randomness. It works like `Math.random`.
   */
  command(random: () => number): Uint8Array;
  /** One or more queries that together cover the entire state. */
  readonly queries: readonly Query[];
  /** The seed for the first random log. Defaults to 1. */
  readonly seed?: number;
  /** The number of random logs to test, each with its own seed. Defaults to 10. */
  readonly runs?: number;
};

export type Setup = DurableStateMachineConformance<unknown, unknown>;
export type Machine = DurableStateMachine<unknown, unknown, unknown>;
type Batch = readonly CommittedCommand[];

/** A random log and its expected results, which are recorded by applying one command at a time. */
export type ReferenceLog = {
  readonly batches: readonly Batch[];
  readonly queries: readonly unknown[];
  /** Indexed by stage. Holds the command results for the batch that produced that stage. */
  readonly results: unknown[][];
  /** Indexed by stage. Holds the query results at that stage. */
  readonly queryResults: unknown[][];
};

/** A snapshot in transit to another node. */
export type Transfer = { readonly position: SnapshotPosition; readonly content: Uint8Array };

/**
 * The number of batches in the log. Throughout this suite, "stage n" means the state after applying
 * n batches.
 */
export const LAST_STAGE = 6;
/** The number of log indexes reserved for each batch. */
const STAGE_INDEXES = 20;

/**
 * Returns the log position at the end of a stage. The entry at that position deliberately isn't a
 * command, since that can happen in a real log. The configuration sets every field, to check that
 * they're all stored.
 */
export function positionOf(stage: number): SnapshotPosition {
  const configuration = {
    voters: ["a", "b"],
    learners: ["c"],
    outgoing: ["a"],
    ticket: `${stage}-ticket`,
    records: [{ id: "c", promotes: true }],
  };
  return { clusterId: "cluster", index: stage * STAGE_INDEXES, term: stage, configuration };
}

export function stageOf(snapshot: StoredSnapshot | undefined): number {
  return (snapshot?.index ?? 0) / STAGE_INDEXES;
}

export function storeOf({ snapshots }: Machine): SnapshotStore {
  assertThat(snapshots !== undefined, "the state machine has a `snapshots` store");
  return snapshots;
}

/** Writes a leader's snapshot to the store in two chunks and commits it, but doesn't install it. */
export async function receive(machine: Machine, transfer: Transfer): Promise<StoredSnapshot> {
  const { position, content } = transfer;
  const writer = await storeOf(machine).create(position);
  const half = Math.floor(content.byteLength / 2);
  await writer.write(content.slice(0, half));
  await writer.write(content.slice(half));
  return writer.commit({ sizeBytes: content.byteLength, checksum: crc32(content) });
}

/**
 * Holds the state for a single test: a random log, its expected results, and the state machines
 * opened so far.
 */
export class DurableSession {
  readonly log: ReferenceLog;
  readonly setup: Setup;
  readonly #random: SeededRandom;
  readonly #machines: Machine[] = [];

  constructor(setup: Setup, random: SeededRandom, lastStage = LAST_STAGE) {
    this.setup = setup;
    this.#random = random;
    const batches = range(1, lastStage).map((stage) =>
      range(1, random.integer(1, 8)).map((place) => ({
        index: positionOf(stage - 1).index + 2 * place,
        term: stage,
        data: setup.command(() => random.next()),
      })),
    );
    this.log = { batches, queries: setup.queries, results: [], queryResults: [] };
  }

  /** Records the expected command and query results for every stage. */
  async prepare(): Promise<void> {
    assertThat(this.setup.queries.length > 0, "the `queries` option contains at least one query");
    const { machine } = await this.start(await this.setup.newLocation());
    for (const batch of [[], ...this.log.batches]) {
      const results: unknown[] = [];
      for (const command of batch) results.push(...(await machine.apply([command])));
      this.log.results.push(results);
      this.log.queryResults.push(this.#queryResultsOf(machine));
    }
  }

  /**
   * Starts a state machine the way a node would, and checks that its state matches its latest
   * snapshot.
   */
  async start(
    location: unknown,
    step = (): void => {},
  ): Promise<{ machine: Machine; stage: number }> {
    const machine = this.setup.open(location, step);
    this.#machines.push(machine);
    const snapshot = await storeOf(machine).load();
    const stage = stageOf(snapshot);
    if (snapshot !== undefined) {
      const { clusterId, index, term, configuration } = snapshot;
      const position = { clusterId, index, term, configuration };
      assertEqual(position, positionOf(stage), "the loaded position");
      await machine.install(snapshot);
    }
    if (this.log.results.length > 0) this.assertStage(machine, stage, "after startup");
    return { machine, stage };
  }

  /** Starts a state machine at an empty location and applies the log up to `stage`. */
  async machineAt(stage: number, location?: unknown): Promise<Machine> {
    const { machine } = await this.start(location ?? (await this.setup.newLocation()));
    await this.apply(machine, { from: 0, to: stage });
    return machine;
  }

  /** Applies the batches between two stages and checks their results. */
  async apply(machine: Machine, { from, to }: { from: number; to: number }): Promise<void> {
    for (const stage of range(from + 1, to)) {
      const results = await machine.apply(this.log.batches[stage - 1] ?? []);
      assertEqual(results, this.log.results[stage], `the results of batch ${stage}`);
    }
  }

  assertStage(machine: Machine, stage: number, when: string): void {
    const what = `${when}, the query results as of batch ${stage}`;
    assertEqual(this.#queryResultsOf(machine), this.log.queryResults[stage], what);
  }

  /** Returns the snapshot that a leader at `stage` would send. */
  async transferOf(stage: number): Promise<Transfer> {
    const leader = await this.machineAt(stage);
    await leader.persist(positionOf(stage));
    return this.read(await storeOf(leader).openLatest());
  }

  /** Reads an open snapshot in randomly sized chunks, then closes the reader. */
  async read(reader: SnapshotReader | undefined): Promise<Transfer> {
    assertThat(reader !== undefined, "`openLatest` returns the persisted state");
    const { sizeBytes } = reader.snapshot;
    const chunks: Uint8Array[] = [];
    for (let offset = 0; offset < sizeBytes;) {
      const chunk = await reader.read(offset, this.#random.integer(1, sizeBytes));
      assertThat(chunk.byteLength > 0, `all ${sizeBytes} bytes of the snapshot can be read`);
      chunks.push(chunk);
      offset += chunk.byteLength;
    }
    await reader.close();
    return { position: positionOf(stageOf(reader.snapshot)), content: concatBytes(chunks) };
  }

  async close(): Promise<void> {
    // Ignore errors, because a store can't access its disk after a simulated crash.
    await Promise.allSettled(this.#machines.map(async ({ snapshots }) => snapshots?.close()));
  }

  /**
   * Runs the queries and clones the results, since they may contain references to mutable state.
   */
  #queryResultsOf(machine: Machine): unknown[] {
    return this.setup.queries.map((query) => structuredClone(machine.query(query)));
  }
}
