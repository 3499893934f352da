// The setup of the suite for durable state machines, and the steps that a node performs with one.

import { crc32 } from "../../adapter-kit/crc32.ts";
import type { DurableStateMachine } from "../../durable-state-machine.ts";
import { concatBytes } from "../../internal/snapshot-content.ts";
import type { SnapshotPosition, SnapshotReader, SnapshotStore } from "../../snapshot-store.ts";
import type { StoredSnapshot } from "../../snapshot-store.ts";
import type { CommittedCommand } from "../../state-machine.ts";
import { assertEqual, assertThat, range, type SeededRandom } from "../harness.ts";

/** The place where one member's machine keeps its state, such as a directory. */
export type MachineDisk<Query, Answer, Result> = {
  /**
   * Returns a machine on this disk whose `snapshots` are not loaded yet. Call `step` before each
   * operation that changes or syncs the disk, and omit the operation if `step` throws. It throws
   * from the moment of a simulated crash on.
   */
  open(step: () => void): DurableStateMachine<Query, Answer, Result>;
  /** Loses data that was not synced, and releases the locks of the crashed machine. */
  crash(): void | Promise<void>;
  /** Deletes the disk. */
  dispose?(): void | Promise<void>;
};

export type DurableStateMachineConformance<Query, Answer, Result> = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** An empty disk. */
  newDisk(): MachineDisk<Query, Answer, Result>;
  /** Creates a random command. Use no randomness but `random`: numbers from 0 to 1, exclusive. */
  command(random: () => number): Uint8Array;
  /** Queries that together cover the whole state. At least one. */
  readonly queries: readonly Query[];
  /** First seed of the random logs. Default 1. */
  readonly seed?: number;
  /** Number of random logs, one per seed. Default 10. */
  readonly runs?: number;
};

export type Setup = DurableStateMachineConformance<unknown, unknown, unknown>;
export type Disk = MachineDisk<unknown, unknown, unknown>;
export type Machine = DurableStateMachine<unknown, unknown, unknown>;
type Batch = readonly CommittedCommand[];

/** A snapshot on its way to another member. */
export type Transfer = { readonly position: SnapshotPosition; readonly content: Uint8Array };

/** The log has this many batches. "Stage n" is the state after n of them. */
export const LAST_STAGE = 6;
/** The indexes that each batch may use. */
const STAGE_INDEXES = 20;

/** Returns the position at the end of a stage. As in a real log, that entry is no command. */
export function positionOf(stage: number): SnapshotPosition {
  const configuration = { voters: ["a"], learners: [] };
  return { clusterId: "cluster", index: stage * STAGE_INDEXES, term: stage, configuration };
}

export function stageOf(snapshot: StoredSnapshot | undefined): number {
  return (snapshot?.index ?? 0) / STAGE_INDEXES;
}

export function storeOf({ snapshots }: Machine): SnapshotStore {
  assertThat(snapshots !== undefined, "the machine has a snapshot store");
  return snapshots;
}

/** One random log, what a correct machine makes of it, and the disks of one test. */
export class DurableSession {
  readonly #setup: Setup;
  readonly #random: SeededRandom;
  readonly #batches: readonly Batch[];
  /** Of a machine that applies single commands and never stops, for each stage. */
  readonly #expected: { readonly results: unknown[]; readonly answers: unknown[] }[] = [];
  readonly #disks: Disk[] = [];
  readonly #machines: Machine[] = [];

  constructor(setup: Setup, random: SeededRandom) {
    this.#setup = setup;
    this.#random = random;
    this.#batches = range(1, LAST_STAGE).map((stage) =>
      range(1, random.integer(1, 8)).map((place) => ({
        index: positionOf(stage - 1).index + 2 * place,
        term: stage,
        data: setup.command(() => random.next()),
      })),
    );
  }

  /** Finds the expected results and answers. */
  async prepare(): Promise<void> {
    assertThat(this.#setup.queries.length > 0, "the setup has at least one query");
    const { machine } = await this.start(this.newDisk());
    for (const batch of [[], ...this.#batches]) {
      const results: unknown[] = [];
      for (const command of batch) results.push(...(await machine.apply([command])));
      this.#expected.push({ results, answers: this.#answersOf(machine) });
    }
  }

  newDisk(): Disk {
    const disk = this.#setup.newDisk();
    this.#disks.push(disk);
    return disk;
  }

  /** Starts a machine as a node does, and checks that it has the state of its latest snapshot. */
  async start(disk: Disk, step = (): void => {}): Promise<{ machine: Machine; stage: number }> {
    const machine = disk.open(step);
    this.#machines.push(machine);
    const snapshot = await storeOf(machine).load();
    const stage = stageOf(snapshot);
    if (snapshot !== undefined) {
      const { clusterId, index, term, configuration } = snapshot;
      const position = { clusterId, index, term, configuration };
      assertEqual(position, positionOf(stage), "the loaded position");
      await machine.install(snapshot);
    }
    if (this.#expected.length > 0) this.assertStage(machine, stage, "after a start");
    return { machine, stage };
  }

  /** Starts a machine on an empty disk and applies the log up to `stage`. */
  async machineAt(stage: number, disk: Disk = this.newDisk()): Promise<Machine> {
    const { machine } = await this.start(disk);
    await this.apply(machine, { from: 0, to: stage });
    return machine;
  }

  /** Takes a machine from one stage to another, and checks the results. */
  async apply(machine: Machine, { from, to }: { from: number; to: number }): Promise<void> {
    for (const stage of range(from + 1, to)) {
      const results = await machine.apply(this.#batches[stage - 1] ?? []);
      assertEqual(results, this.#expected[stage]?.results, `the results of batch ${stage}`);
    }
  }

  assertStage(machine: Machine, stage: number, when: string): void {
    const what = `${when}, the answers after batch ${stage}`;
    assertEqual(this.#answersOf(machine), this.#expected[stage]?.answers, what);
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

  /** Stores a snapshot of the leader in two chunks, without installing it. */
  async receive(machine: Machine, { position, content }: Transfer): Promise<StoredSnapshot> {
    const writer = await storeOf(machine).create(position);
    const half = Math.floor(content.byteLength / 2);
    await writer.write(content.slice(0, half));
    await writer.write(content.slice(half));
    return writer.commit({ sizeBytes: content.byteLength, checksum: crc32(content) });
  }

  async close(): Promise<void> {
    // The store of a crashed machine cannot reach its disk.
    await Promise.allSettled(this.#machines.map(async ({ snapshots }) => snapshots?.close()));
    for (const disk of this.#disks) await disk.dispose?.();
  }

  /** Copies the answers, because a machine may return parts of its state. */
  #answersOf(machine: Machine): unknown[] {
    return this.#setup.queries.map((query) => structuredClone(machine.query(query)));
  }
}
