// Tracks the generations of the database's files: which one the latest snapshot names, and which
// ones the engine may still use.

import { QuorateError } from "@quorate/contracts";
import type { Place } from "@quorate/storage-file/internal";
import {
  listGenerations,
  missingFiles,
  pathsOf,
  removeGenerationsExcept,
  unusableFile,
} from "./directory.ts";
import { PageFiles } from "./page-files.ts";

export class Generations {
  readonly #place: Place;
  /**
   * The files of the latest snapshot stay open. When a process closes any descriptor of a file, it
   * loses all its POSIX locks on that file, including the locks of SQLite.
   */
  #latest: { readonly generation: number; readonly files: PageFiles };
  /** The generation of the last start or checkpoint, then those that were received since. */
  #usable: readonly number[];

  /** Takes over the release of `latest.files`. */
  constructor(place: Place, latest: { readonly generation: number; readonly files: PageFiles }) {
    this.#place = place;
    this.#latest = latest;
    this.#usable = [latest.generation];
  }

  /** Returns the files of a generation, which the caller must release. */
  async open(generation: number): Promise<PageFiles> {
    if (generation === this.#latest.generation) return this.#latest.files.retain();
    const paths = pathsOf(this.#place, generation);
    try {
      return await PageFiles.open(this.#place.fileSystem, paths, "write");
    } catch (error) {
      await this.checkExists(generation);
      throw error;
    }
  }

  /** Rejects with `QUORATE_SNAPSHOT_STALE` if the files were removed after an install. */
  async checkExists(generation: number): Promise<void> {
    const [file] = await missingFiles(this.#place, generation);
    if (file === undefined) return;
    if (generation === this.#latest.generation) {
      throw unusableFile({ file, problem: "it was removed" });
    }
    const message = `A later snapshot has replaced ${file}.`;
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message, details: { file } });
  }

  /** A checkpoint shows which generation the engine uses. All others are removed. */
  async onCheckpoint(generation: number): Promise<void> {
    await this.#setLatest(generation);
    await this.#keepOnly([generation]);
  }

  /**
   * Removes the generations that were received, but never installed.
   *
   * The engine removes its old generation after an install, so it uses the oldest generation that
   * exists. The previous generation stays too, because its install may be in progress.
   */
  async onReceived(generation: number): Promise<void> {
    const previous = this.#latest.generation;
    await this.#setLatest(generation);
    const existing = await listGenerations(this.#place);
    const oldest = this.#usable.find((usable) => existing.has(usable)) ?? previous;
    await this.#keepOnly([oldest, previous, generation]);
  }

  close(): Promise<void> {
    return this.#latest.files.release();
  }

  async #setLatest(generation: number): Promise<void> {
    const files = await this.open(generation);
    const previous = this.#latest;
    this.#latest = { generation, files };
    await previous.files.release();
  }

  #keepOnly(generations: readonly number[]): Promise<void> {
    this.#usable = generations;
    return removeGenerationsExcept(this.#place, generations);
  }
}
