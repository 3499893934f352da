// The leader's side of replication, which turns the frames that SQLite appended to the WAL into
// effects. It does this by diffing the last frame of each page against that page's previous
// version.

import { Encoder } from "@quorate/state/internal";
import { checksumOf } from "../pages/page.ts";
import { differenceOf, PageBuffer } from "../pages/page-diff.ts";
import { PageHash } from "../pages/page-hash.ts";
import { writeChangedPage, writePartHeader } from "./effects.ts";
import { writeSummary } from "./summary.ts";
import type { FrameVersion, Pending, Versions } from "./versions.ts";

/** Either the next encoded part, or a page whose previous version failed its checksum. */
export type Captured =
  | { readonly type: "part"; readonly effects: Uint8Array; readonly isLast: boolean }
  | { readonly type: "corrupted"; readonly pageNumber: number };

/** The WAL frames that come after frame `afterFrames`, up to and including version `end`. */
type Range = { readonly afterFrames: number; readonly end: Pending };

const writer = new Encoder();
const before = new PageBuffer();
const after = new PageBuffer();

/** Encodes the changes between the latest sealed version and a pending version. */
export class Capture {
  readonly #versions: Versions;
  readonly #end: Pending;
  readonly #partPages: number;
  /** Maps each changed page to its most recent WAL frame. */
  readonly #frames = new Map<number, number>();
  readonly #pageNumbers: Uint32Array;
  readonly #pages = new Map<number, FrameVersion>();
  #hash: PageHash | undefined;
  #position = 0;

  /** `partPages` is the maximum number of pages in each part. */
  constructor(versions: Versions, { afterFrames, end }: Range, partPages: number = Infinity) {
    const { frameCount, pageCount } = end.header;
    let frame = afterFrames;
    for (const pageNumber of versions.files.index.pageNumbers(frame, frameCount - frame)) {
      frame += 1;
      if (pageNumber <= pageCount) this.#frames.set(pageNumber, frame);
    }
    this.#versions = versions;
    this.#end = end;
    this.#partPages = partPages;
    this.#pageNumbers = Uint32Array.from(this.#frames.keys()).toSorted();
  }

  /** True if the next part is the final one. */
  get isAtLastPart(): boolean {
    return this.#pageNumbers.length - this.#pages.size <= this.#partPages;
  }

  /** Encodes the next part. Encoding the final part also seals the version. */
  next(): Captured {
    const isLast = this.isAtLastPart;
    const done = this.#pages.size;
    const pageNumbers = this.#pageNumbers.subarray(done, done + this.#partPages);
    const hash = (this.#hash ??= new PageHash(this.#versions.latest.summary.hash));
    writer.clear();
    writePartHeader(writer, { position: this.#position, isLast }, pageNumbers.length);
    for (const pageNumber of pageNumbers) {
      if (!this.#writePage(pageNumber, hash)) return { type: "corrupted", pageNumber };
    }
    const pageNumber = isLast ? this.#findCorruptedRemoved() : undefined;
    if (pageNumber !== undefined) return { type: "corrupted", pageNumber };
    if (isLast) this.#seal(hash);
    this.#position += 1;
    return { type: "part", effects: writer.take(), isLast };
  }

  /**
   * Encodes one page's diff, or returns false if the page's previous version is corrupted. SQLite
   * built the new version on top of the bad bytes, so replicating its checksum would make every
   * follower reject its own intact page.
   */
  #writePage(pageNumber: number, hash: PageHash): boolean {
    const { files } = this.#versions;
    const previous = this.#versions.findLatest(pageNumber);
    if (previous === undefined) {
      before.bytes.fill(0);
    } else {
      files.read(previous, before.bytes);
      if (checksumOf(before.bytes) !== previous.checksum) return false;
      hash.toggle(pageNumber, previous.checksum);
    }
    const frame = this.#frames.get(pageNumber) ?? 0;
    files.read({ pageNumber, frame }, after.bytes);
    const checksum = checksumOf(after.bytes);
    hash.toggle(pageNumber, checksum);
    this.#pages.set(pageNumber, { pageNumber, frame, checksum });
    writeChangedPage(writer, { pageNumber, checksum, difference: differenceOf({ before, after }) });
    return true;
  }

  /**
   * Verifies the pages that this change truncates. If one had a corrupted checksum, it would end up
   * in the database hash, and the mismatch would stop every follower.
   */
  #findCorruptedRemoved(): number | undefined {
    const { files, latest } = this.#versions;
    const { pageCount } = this.#end.header;
    for (let pageNumber = latest.summary.pageCount; pageNumber > pageCount; pageNumber -= 1) {
      const version = this.#versions.findLatest(pageNumber);
      if (version === undefined) continue;
      files.read(version, before.bytes);
      if (checksumOf(before.bytes) !== version.checksum) return pageNumber;
    }
    return undefined;
  }

  #seal(hash: PageHash): void {
    const { header, catalog } = this.#end;
    const { pageCount } = header;
    this.#versions.truncateHash(hash, pageCount);
    const summary = { pageCount, hash: hash.toString(), catalog };
    writeSummary(writer, summary, this.#versions.latest.summary);
    this.#versions.addSealed({ header, summary, pages: this.#pages });
  }
}
