// The setup of the suite for durable state machines, and the steps through which a node drives such
// a machine.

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
 * The setup for the suite of durable state machines. `Location` identifies the place where one
 * node's machine keeps its state, for example by a path.
 */
export type DurableStateMachineConformance<Location, Query> = KillSetup & {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** Creates an empty location. The caller deletes it after the tests. */
  newLocation(): Location | Promise<Location>;
  /**
   * Returns a machine at the location, whose `snapshots` are not loaded yet.
   *
   * Only a setup with `losePower` needs `step`. Its machine must call `step` before each operation
   * that changes or syncs the disk, and omit the operation if `step` throws. `step` throws from the
   * moment of a simulated crash.
   */
  open(location: Location, step: () => void): DurableStateMachine<Query, unknown, unknown>;
  /**
   * Simulates a loss of power: discards data that was not synced, and releases the locks of the
   * crashed machine.
   */
  losePower?(location: Location): void | Promise<void>;
  /**
   * Creates a random command. Its only source of randomness must be `random`, which works like
   * `Math.random`.
   */
  command(random: () => number): Uint8Array;
  /** Queries that together cover the whole state. At least one. */
  readonly queries: readonly Query[];
  /** The first seed of the random logs. Default 1. */
  readonly seed?: number;
  /** The number of random logs, one for each seed. Default 10. */
  readonly runs?: number;
};

export type Setup = DurableStateMachineConformance<unknown, unknown>;
export type Machine = DurableStateMachine<unknown, unknown, unknown>;
type Batch = readonly CommittedCommand[];

/** A random log, and what a machine returns that applies one command at a time. */
export type ReferenceLog = {
  readonly batches: readonly Batch[];
  readonly queries: readonly unknown[];
  /** For each stage, the results of the batch that leads to it. */
  readonly results: unknown[][];
  /** For each stage, the results of the queries. */
  readonly queryResults: unknown[][];
};

/** A snapshot that is sent to another node. */
export type Transfer = { readonly position: SnapshotPosition; readonly content: Uint8Array };

/** The number of batches in the log. "Stage n" is the state after n batches. */
export const LAST_STAGE = 6;
/** The number of log indexes that are reserved for each batch. */
const STAGE_INDEXES = 20;

/**
 * Returns the position at the end of a stage. As can happen in a real log, the entry at that
 * position is not a command. Its configuration uses every field.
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
  assertThat(snapshots !== undefined, "the machine has a snapshot store");
  return snapshots;
}

/** Stores a snapshot of the leader in two chunks, without installing it. */
export async function receive(machine: Machine, transfer: Transfer): Promise<StoredSnapshot> {
  const { position, content } = transfer;
  const writer = await storeOf(machine).create(position);
  const half = Math.floor(content.byteLength / 2);
  await writer.write(content.slice(0, half));
  await writer.write(content.slice(half));
  return writer.commit({ sizeBytes: content.byteLength, checksum: crc32(content) });
}

/** The state of one test: a random log, the expected results, and the machines in use. */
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

  /** Records the expected command and query results of every stage. */
  async prepare(): Promise<void> {
    assertThat(this.setup.queries.length > 0, "the setup has at least one query");
    const { machine } = await this.start(await this.setup.newLocation());
    for (const batch of [[], ...this.log.batches]) {
      const results: unknown[] = [];
      for (const command of batch) results.push(...(await machine.apply([command])));
      this.log.results.push(results);
      this.log.queryResults.push(this.#queryResultsOf(machine));
    }
  }

  /** Starts a machine as a node does, and checks that it has the state of its latest snapshot. */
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
    if (this.log.results.length > 0) this.assertStage(machine, stage, "after a start");
    return { machine, stage };
  }

  /** Starts a machine at an empty location and applies the log up to `stage`. */
  async machineAt(stage: number, location?: unknown): Promise<Machine> {
    const { machine } = await this.start(location ?? (await this.setup.newLocation()));
    await this.apply(machine, { from: 0, to: stage });
    return machine;
  }

  /** Applies the batches between two stages, and checks their results. */
  async apply(machine: Machine, { from, to }: { from: number; to: number }): Promise<void> {
    for (const stage of range(from + 1, to)) {
      const results = await machine.apply(this.log.batches[stage - 1] ?? []);
      assertEqual(results, this.log.results[stage], `the results of batch ${stage}`);
    }
  }

  assertStage(machine: Machine, stage: number, when: string): void {
    const what = `${when}, the results after batch ${stage}`;
    assertEqual(this.#queryResultsOf(machine), this.log.queryResults[stage], what);
  }

  /** Returns the snapshot that a leader at `stage` sends. */
  async transferOf(stage: number): Promise<Transfer> {
    const leader = await this.machineAt(stage);
    await leader.persist(positionOf(stage));
    return this.read(await storeOf(leader).openLatest());
  }

  /** Reads an open snapshot in chunks of random sizes, and closes it. */
  async read(reader: SnapshotReader | undefined): Promise<Transfer> {
    assertThat(reader !== undefined, "openLatest finds the persisted state");
    const { sizeBytes } = reader.snapshot;
    const chunks: Uint8Array[] = [];
    for (let offset = 0; offset < sizeBytes; ) {
      const chunk = await reader.read(offset, this.#random.integer(1, sizeBytes));
      assertThat(chunk.byteLength > 0, `the snapshot has all of its ${sizeBytes} bytes`);
      chunks.push(chunk);
      offset += chunk.byteLength;
    }
    await reader.close();
    return { position: positionOf(stageOf(reader.snapshot)), content: concatBytes(chunks) };
  }

  async close(): Promise<void> {
    // Ignore failures, because the store of a crashed machine cannot reach its disk.
    await Promise.allSettled(this.#machines.map(async ({ snapshots }) => snapshots?.close()));
  }

  /** Copies the results, because a machine may return parts of its state. */
  #queryResultsOf(machine: Machine): unknown[] {
    return this.setup.queries.map((query) => structuredClone(machine.query(query)));
  }
}
