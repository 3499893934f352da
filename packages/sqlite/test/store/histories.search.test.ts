// Random histories of checkpoints, received snapshots, readers and restarts, against a model.

import assert from "node:assert/strict";
import type { SnapshotReader, SnapshotStore } from "@quorate/contracts";
import { byDepth } from "@quorate/repo/depth";
import { expect, test } from "vitest";
import {
  checkpoint,
  digest,
  digestLatest,
  digestOf,
  filesOf,
  filled,
  type Machine,
  numbersUpTo,
  randomOf,
  received,
  type State,
  type Step,
  wholeStream,
  written,
} from "./databases.ts";

const seeds = byDepth({ normal: 8, deepest: 800 });

type Start = { readonly machine: Machine; readonly store: SnapshotStore; readonly state: State };

class History {
  readonly #random: () => number;
  readonly #machine: Machine;
  #store: SnapshotStore;
  #latest: State;
  /** The state in the files that the engine uses. */
  #installed: State;
  #readers: { readonly reader: SnapshotReader; readonly bytes: Uint8Array }[] = [];

  constructor({ machine, store, state }: Start, random: () => number) {
    this.#random = random;
    this.#machine = machine;
    this.#store = store;
    this.#latest = state;
    this.#installed = state;
  }

  async step(): Promise<void> {
    const choice = this.#random();
    const change = async (): Promise<void> => {
      if (choice < 0.45) await this.#checkpoint();
      else if (choice < 0.55) await this.#receive();
      else if (choice < 0.7) await this.#abort();
    };
    await Promise.all([change(), this.#readEverywhere()]);
    if (choice >= 0.95) await this.restart();
    else if (choice >= 0.9) await this.#readers.shift()?.reader.close();
    else if (choice >= 0.7) await this.#openReader();
    assert.deepEqual(await digestLatest(this.#store), digestOf(this.#latest));
    assert.deepEqual(this.#machine.hasPagesOf(this.#installed), true);
  }

  async restart(): Promise<void> {
    await written(this.#store, this.#randomStep());
    await this.#store.close();
    assert.deepEqual(this.#machine.openFiles, 0);
    assert.deepEqual(
      this.#machine.fileNames.filter((name) => !/^database-\d+\.\w+$/.test(name)),
      [],
    );
    this.#machine.restart({ losesPower: true });
    this.#readers = [];
    this.#store = await this.#machine.start();
    this.#installed = this.#latest;
    assert.deepEqual(this.#machine.fileNames, filesOf(this.#latest.generation));
  }

  async #checkpoint(): Promise<void> {
    await this.#commit(this.#randomCheckpoint());
    this.#installed = this.#latest;
    const names = this.#machine.fileNames.filter((name) => !name.startsWith("saved"));
    assert.deepEqual(names, filesOf(this.#latest.generation));
  }

  async #receive(): Promise<void> {
    await this.#commit(this.#randomReceived());
    if (this.#random() < 0.6) return;
    this.#machine.removeGeneration(this.#installed.generation);
    this.#installed = this.#latest;
  }

  async #abort(): Promise<void> {
    const writer = await written(this.#store, this.#randomStep());
    await writer.abort();
  }

  async #commit(step: Step): Promise<void> {
    const chunkBytes = this.#upTo(this.#random() < 0.5 ? 500 : 20_000) + 20;
    const writer = await written(this.#store, step, chunkBytes);
    assert.deepEqual(writer.sizeBytes, step.stream.length);
    const stored = await writer.commit(digest(step.stream));
    assert.deepEqual(stored.sizeBytes, wholeStream(step.state).length);
    this.#latest = step.state;
  }

  async #openReader(): Promise<void> {
    const reader = await this.#store.openLatest();
    if (reader !== undefined) this.#readers.push({ reader, bytes: wholeStream(this.#latest) });
  }

  async #readEverywhere(): Promise<void> {
    for (const { reader, bytes } of [...this.#readers, ...this.#readers]) {
      const offset = this.#upTo(this.#random() < 0.3 ? 40 : bytes.length) - 1;
      const length = this.#upTo(this.#random() < 0.3 ? 40 : bytes.length);
      const expected = digest(bytes.subarray(offset, offset + length));
      assert.deepEqual(digest(await reader.read(offset, length)), expected);
    }
  }

  #randomStep(): Step {
    return this.#random() < 0.7 ? this.#randomCheckpoint() : this.#randomReceived();
  }

  #randomCheckpoint(): Step {
    const pageCount = this.#upTo(12);
    const share = this.#random();
    const changed = numbersUpTo(pageCount).filter(() => this.#random() < share);
    return checkpoint(this.#installed, { index: this.#latest.index + 1, pageCount, changed });
  }

  #randomReceived(): Step {
    return received({ index: this.#latest.index + 1, pageCount: this.#upTo(12) });
  }

  #upTo(last: number): number {
    return 1 + Math.floor(this.#random() * last);
  }
}

test.each(numbersUpTo(seeds))(
  "the store and its readers match the model (seed %i)",
  async (seed) => {
    const random = randomOf(seed);
    const history = new History(await filled(6, random), random);
    for (let step = 0; step < 80; step += 1) await history.step();
    await expect(history.restart()).resolves.toBeUndefined();
  },
);
