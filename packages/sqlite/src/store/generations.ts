// Tracks the generations of database files, including which one the latest snapshot refers to and
// which ones the engine may still be using.

import { QuorateError } from "@quorate/contracts";
import {
  listGenerations,
  missingFiles,
  pathsOf,
  removeGenerationsExcept,
  type StoreDirectory,
  unusableFile,
} from "./directory.ts";
import { PageFiles } from "./page-files.ts";

/** A generation and its size as of the last snapshot that referred to it. */
export type Extent = { readonly generation: number; readonly pageCount: number };

export class Generations {
  readonly #place: StoreDirectory;
  /**
   * The latest snapshot's files are kept open, because closing any descriptor for a file releases
   * all of the process's POSIX locks on that file, including the ones SQLite holds.
   */
  #latest: { readonly generation: number; readonly files: PageFiles };
  /**
   * The generation in use at startup or at the last checkpoint, followed by any received since
   * then.
   */
  #usable: readonly Extent[];

  /** Takes ownership of `files` and is responsible for releasing them. */
  constructor(place: StoreDirectory, latest: Extent, files: PageFiles) {
    this.#place = place;
    this.#latest = { generation: latest.generation, files };
    this.#usable = [latest];
  }

  /**
   * Returns a generation's size in pages. Throws `QUORATE_SNAPSHOT_STALE` if the generation is no
   * longer in use.
   */
  pageCountOf(generation: number): number {
    const extent = this.#usable.findLast((usable) => usable.generation === generation);
    if (extent === undefined) throw replaced(pathsOf(this.#place, generation).pages);
    return extent.pageCount;
  }

  /** Opens a generation's files. The caller must release them. */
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

  /**
   * Checks that a generation's files still exist. Rejects with `QUORATE_SNAPSHOT_STALE` if they
   * were removed because a newer snapshot was installed.
   */
  async checkExists(generation: number): Promise<void> {
    const [file] = await missingFiles(this.#place, generation);
    if (file === undefined) return;
    if (generation === this.#latest.generation) {
      throw unusableFile({ file, problem: "it was removed" });
    }
    throw replaced(file);
  }

  /** Removes all other generations, since a checkpoint tells us which one the engine is using. */
  async onCheckpoint(latest: Extent): Promise<void> {
    await this.#setLatest(latest.generation);
    await this.#keepOnly([latest]);
  }

  /**
   * Records a newly received generation, and removes any that were received but never installed.
   *
   * The engine deletes its old generation after an install, so the oldest one on disk must be the
   * one it's using. The previously received generation is also kept, because the engine may be in
   * the middle of installing it.
   */
  async onReceived(latest: Extent): Promise<void> {
    await this.#setLatest(latest.generation);
    const names = await listGenerations(this.#place);
    const existing = this.#usable.filter(({ generation }) => names.has(generation));
    const kept = existing.filter((_, at) => at === 0 || at === existing.length - 1);
    await this.#keepOnly([...kept, latest]);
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

  #keepOnly(usable: readonly Extent[]): Promise<void> {
    this.#usable = usable;
    const generations = usable.map(({ generation }) => generation);
    return removeGenerationsExcept(this.#place, generations);
  }
}

function replaced(file: string): QuorateError {
  const message = `"${file}" has been replaced by a newer snapshot.`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message, details: { file } });
}
