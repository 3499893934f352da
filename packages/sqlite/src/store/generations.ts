// Tracks the generations of the database's files: which one the latest snapshot names, and which
// ones the engine may still use.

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

/** A generation, and its size in the last snapshot that named it. */
export type Extent = { readonly generation: number; readonly pageCount: number };

export class Generations {
  readonly #place: StoreDirectory;
  /**
   * The files of the latest snapshot stay open. When a process closes any descriptor of a file, it
   * loses all its POSIX locks on that file, including the locks of SQLite.
   */
  #latest: { readonly generation: number; readonly files: PageFiles };
  /** The generation of the last start or checkpoint, then those that were received since. */
  #usable: readonly Extent[];

  /** Takes over the release of `files`. */
  constructor(place: StoreDirectory, latest: Extent, files: PageFiles) {
    this.#place = place;
    this.#latest = { generation: latest.generation, files };
    this.#usable = [latest];
  }

  /** Throws `QUORATE_SNAPSHOT_STALE` for a generation that is no longer in use. */
  pageCountOf(generation: number): number {
    const extent = this.#usable.findLast((usable) => usable.generation === generation);
    if (extent === undefined) throw replaced(pathsOf(this.#place, generation).pages);
    return extent.pageCount;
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
    throw replaced(file);
  }

  /** A checkpoint shows which generation the engine uses. All others are removed. */
  async onCheckpoint(latest: Extent): Promise<void> {
    await this.#setLatest(latest.generation);
    await this.#keepOnly([latest]);
  }

  /**
   * Removes the generations that were received, but never installed.
   *
   * The engine removes its old generation after an install, so it uses the oldest generation that
   * exists. The previous generation stays too, because its install may be in progress.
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
  const message = `A later snapshot has replaced ${file}.`;
  return new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message, details: { file } });
}
