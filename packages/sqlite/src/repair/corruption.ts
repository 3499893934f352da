// The corrupted pages of one node's committed version: finds, lists and overwrites them.
//
// The expected checksum of a page stays right while its bytes are wrong, because a follower stores
// the leader's checksum with each change. So the node can always tell when a page is whole again.

import { type Clock, codeOf } from "@quorate/contracts";
import { checksumsPath } from "../pages/file-names.ts";
import { checksumOf, PAGE_BYTES } from "../pages/page.ts";
import { PageHash } from "../pages/page-hash.ts";
import type { PageRecord } from "../pages/page-stream.ts";
import type { Part } from "../replication/effects.ts";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import { checksumsCorrupted } from "./errors.ts";
import { OutsideWrites } from "./outside-writes.ts";
import { PageSet } from "./page-set.ts";

/** The pages that `checkAll` reads before it lets other work run. */
const PAGES_PER_TURN = 1024;

const page = new Uint8Array(PAGE_BYTES);

export class Corruption {
  pages: PageSet = new PageSet();
  /** The pages that were found since the file was last in use, including the repaired ones. */
  foundCount = 0;
  /** The pages for which a peer is being asked. */
  requested: readonly number[] = [];
  /** True from a write of another program until all pages are checked and repaired. */
  isSuspected = false;
  readonly outsideWrites: OutsideWrites;
  readonly #replicated: ReplicatedPages;
  readonly #onFirst: (pageNumber?: number) => void;
  #isDiscarded = false;

  /** `onFirst` is called for the first corrupted page, and without a page for a suspicion. */
  constructor(replicated: ReplicatedPages, onFirst: (pageNumber?: number) => void) {
    this.#replicated = replicated;
    this.#onFirst = onFirst;
    this.outsideWrites = new OutsideWrites(replicated.versions.files);
  }

  /** True from a suspicion or a corrupted page until `resume`. No SQL may run. */
  get isSuspended(): boolean {
    return this.foundCount > 0 || this.isSuspected;
  }

  get pageCount(): number {
    return this.#replicated.versions.committed.summary.pageCount;
  }

  /** Suspends SQL, because any page may be corrupted. */
  suspect(): void {
    this.isSuspected = true;
    this.#onFirst();
  }

  /** Lets SQL run again. */
  resume(): void {
    this.foundCount = 0;
    this.isSuspected = false;
  }

  report(pageNumber: number): void {
    if (this.pages.has(pageNumber)) return;
    this.pages.add(pageNumber);
    this.foundCount += 1;
    if (this.foundCount === 1) this.#onFirst(pageNumber);
  }

  /**
   * Compares a page with its checksum, and updates `pages`. Returns the page if it exists and is
   * intact. Its bytes are valid until the next call.
   */
  check(pageNumber: number): PageRecord | undefined {
    const { versions } = this.#replicated;
    const version = this.#isDiscarded ? undefined : versions.findCommitted(pageNumber);
    if (version === undefined) {
      this.pages.delete(pageNumber);
      return undefined;
    }
    const { checksum } = version;
    const isReadable = unlessUnreadable(() => versions.files.read(version, page));
    if (!isReadable || checksumOf(page) !== checksum) {
      this.report(pageNumber);
      return undefined;
    }
    this.pages.delete(pageNumber);
    return { pageNumber, checksum, page };
  }

  async checkAll(clock: Clock): Promise<void> {
    for (let pageNumber = 1; pageNumber <= this.pageCount; pageNumber += 1) {
      this.check(pageNumber);
      if (pageNumber % PAGES_PER_TURN > 0) continue;
      await new Promise<void>((resolve) => clock.defer(resolve));
    }
  }

  /**
   * True if a change must wait for the response of a peer. Otherwise this node could pass the
   * version in that response, and a page that changes all the time would never be repaired.
   */
  delays({ position, pages }: Part): boolean {
    const { requested } = this;
    if (requested.length === 0) return false;
    return position > 0 || pages.some(({ pageNumber }) => requested.includes(pageNumber));
  }

  /**
   * Replaces a corrupted page by a peer's copy, even if that copy is of a later version. Applying
   * the differences up to that version again gives exactly that version.
   *
   * Returns false if a checkpoint is in the way. It may have read the corrupted frame already, and
   * would copy those bytes to the file after the frame was repaired.
   */
  overwrite({ pageNumber, page: copy }: PageRecord): boolean {
    if (!this.pages.has(pageNumber)) return true;
    const { versions, checkpoints } = this.#replicated;
    const version = versions.findCommitted(pageNumber);
    if (version === undefined) return true;
    const { frame } = version;
    if (frame !== undefined && checkpoints.isInProgress) return false;
    this.outsideWrites.beginOwnWrite();
    using _ = { [Symbol.dispose]: () => this.outsideWrites.endOwnWrite() };
    versions.files.overwrite(version, copy);
    // The frame is dropped soon, and no later checkpoint copies it.
    if (frame !== undefined && checkpoints.hasStored(frame)) {
      versions.files.overwrite({ pageNumber, frame: undefined }, copy);
    }
    this.check(pageNumber);
    return true;
  }

  /** Returns the file that has the committed version of a page. */
  pathOf(pageNumber: number): string {
    const { versions } = this.#replicated;
    return versions.files.pathOf(versions.committed.pages.get(pageNumber)?.frame);
  }

  /** Throws `QUORATE_STATE_CORRUPT` if the expected checksums are corrupted themselves. */
  verifyChecksums(): void {
    const { files, committed } = this.#replicated.versions;
    const hash = new PageHash(committed.summary.hash);
    // A checkpoint in progress changes only the stored checksums of pages that are in the WAL.
    files.forEachChecksum(this.pageCount, (pageNumber, stored) => {
      hash.toggle(pageNumber, committed.pages.get(pageNumber)?.checksum ?? stored);
    });
    if (hash.toString() !== new PageHash().toString()) {
      throw checksumsCorrupted(checksumsPath(files.name));
    }
  }

  /** Ends the repair of replaced files. The disk may have no space yet to open the next files. */
  discard(): void {
    this.#isDiscarded = true;
    this.pages = new PageSet();
    this.resume();
  }
}

/** Returns false for a bad sector. A write to that sector usually makes the disk replace it. */
function unlessUnreadable(read: () => void): boolean {
  try {
    read();
    return true;
  } catch (error) {
    if (codeOf(error) === "EIO") return false;
    throw error;
  }
}
