// One cluster of a lineage: a single node that appends words to a text until its machine is lost.

import { text } from "node:stream/consumers";
import type { CommittedCommand } from "@quorate/contracts";
import { type ArchivedData, RaftNode, writeNewCluster } from "@quorate/raft";
import { ProcessClock } from "../../src/ports/clock.ts";
import { Disk } from "../../src/ports/disk.ts";
import { Process } from "../../src/ports/process.ts";
import { simulatedSnapshots, simulatedStorage } from "../../src/ports/storage.ts";
import type { SeededRandom } from "../../src/world/random.ts";
import type { World } from "../../src/world/world.ts";
import type { FaultyStore } from "./faulty-archive.ts";

export type Site = {
  readonly world: World;
  readonly random: SeededRandom;
  readonly store: FaultyStore;
  readonly archiveRetentionMs: number;
};

/** `text` is the state after the write. The wall time is the time of the world. */
type Write = { readonly index: number; readonly atMs: number; readonly text: string };

export class Life {
  readonly process: Process;
  readonly machine = new Text();
  readonly #site: Site;
  readonly #writes: Write[] = [];
  #node: RaftNode<undefined, string, string> | undefined;

  constructor(site: Site) {
    this.#site = site;
    this.process = new Process(site.world, { afterTurn: () => {}, delayMs: () => 0 });
  }

  get clusterId(): string | undefined {
    return this.#node?.clusterId;
  }

  /** The writes that the node has reported as archived. */
  get archived(): readonly Write[] {
    const archivedIndex = this.#node?.currentStatus().archive?.archivedIndex ?? 0;
    return this.#writes.filter(({ index }) => index <= archivedIndex);
  }

  /** Without `data`, the node bootstraps. */
  async start(data: ArchivedData | undefined): Promise<void> {
    const { world, random, store, archiveRetentionMs } = this.#site;
    const { process } = this;
    const handle = { process, disk: new Disk(world, random) };
    const member = { cluster: "lineage", id: "n1", random: random.next };
    if (data !== undefined) {
      const stores = { storage: simulatedStorage(handle), snapshots: simulatedSnapshots(handle) };
      await writeNewCluster(data, { ...member, commands: [] }, stores);
    }
    this.#node = await RaftNode.start({
      cluster: member.cluster,
      random: random.next,
      storage: simulatedStorage(handle),
      snapshots: { store: simulatedSnapshots(handle), everyEntries: 10, retainEntries: 2 },
      stateMachine: this.machine,
      clock: new ProcessClock(process, { originMs: 0, rate: 1 }),
      wallClock: () => world.nowMs,
      archive: store.seenBy({ world, process }),
      archiveKey: "none",
      archiveRetentionMs,
      onEvent: () => {},
    });
    this.#writeLater();
  }

  #writeLater(): void {
    this.process.post(this.#site.random.between(5, 600), () => void this.#write());
  }

  async #write(): Promise<void> {
    const { world, random } = this.#site;
    const word = Buffer.from(`${random.integer(1e6)} `);
    // The first node has no leader until it could list the archive.
    const written = await this.#node?.propose(word).catch(() => undefined);
    if (written !== undefined) {
      this.#writes.push({
        index: written.index,
        atMs: Math.ceil(world.nowMs),
        text: written.result,
      });
    }
    this.#writeLater();
  }
}

export async function textOf({ source, entries }: ArchivedData): Promise<string> {
  const machine = new Text();
  if (source !== undefined) await machine.restore(source.chunks());
  for await (const batch of entries()) {
    machine.apply(batch.filter(({ kind }) => kind === "command"));
  }
  return machine.query();
}

class Text {
  #text = "";

  apply(commands: readonly CommittedCommand[]): readonly string[] {
    return commands.map(({ data }) => {
      this.#text += Buffer.from(data).toString();
      return this.#text;
    });
  }

  query(): string {
    return this.#text;
  }

  snapshot(): Uint8Array {
    return Buffer.from(this.#text);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#text = await text(chunks);
  }
}
