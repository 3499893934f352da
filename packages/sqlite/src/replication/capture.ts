// The leader's half of replication: turns the frames that SQLite has added to the WAL into effects.
// It takes the last frame of each page, and compares it with the previous version of that page.

import { Encoder } from "@quorate/state/internal";
import { checksumOf } from "../pages/page.ts";
import { differenceOf, PageBuffer } from "../pages/page-diff.ts";
import { PageHash } from "../pages/page-hash.ts";
import { writeChangedPage, writePartHeader } from "./effects.ts";
import { writeSummary } from "./summary.ts";
import type { FrameVersion, Pending, Versions } from "./versions.ts";

/** The next part, or the page whose previous version does not match its checksum. */
export type Captured =
  | { readonly type: "part"; readonly effects: Uint8Array; readonly isLast: boolean }
  | { readonly type: "corrupted"; readonly pageNumber: number };

/** The frames after the first `afterFrames`, up to the version `end`. */
type Range = { readonly afterFrames: number; readonly end: Pending };

const writer = new Encoder();
const before = new PageBuffer();
const after = new PageBuffer();

/** The change from the latest sealed version to a pending version. */
export class Capture {
  readonly #versions: Versions;
  readonly #end: Pending;
  readonly #partPages: number;
  /** The last frame of each changed page. */
  readonly #frames = new Map<number, number>();
  readonly #pageNumbers: Uint32Array;
  readonly #pages = new Map<number, FrameVersion>();
  #hash: PageHash | undefined;
  #position = 0;

  /** A part has at most `partPages` pages. */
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

  /** True if the next part is the last. */
  get isAtLastPart(): boolean {
    return this.#pageNumbers.length - this.#pages.size <= this.#partPages;
  }

  /** Encodes the next part. With the last part, the version becomes a sealed version. */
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
   * Returns false if the previous version of the page is corrupted. SQLite has built the new
   * version on those bytes, so its checksum would make every follower reject its own intact page.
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
   * Checks the pages that this change cuts off. A corrupted checksum of such a page would get into
   * the hash of the database, and that hash would stop every follower.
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
