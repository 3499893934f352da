// Finds, tracks and overwrites corrupted pages in this node's committed version.
//
// A page's expected checksum stays correct even while its contents are wrong, because followers
// store the leader's checksum with each change. This means that the node can always tell when a
// page has been repaired.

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

/** How many pages `checkAll` reads before yielding to the event loop. */
const PAGES_PER_TURN = 1024;

const page = new Uint8Array(PAGE_BYTES);

export class Corruption {
  pages: PageSet = new PageSet();
  /**
   * The number of corrupted pages found since SQL was suspended, including those that have been
   * repaired.
   */
  foundCount = 0;
  /** The pages currently being requested from a peer. */
  requested: readonly number[] = [];
  /**
   * Set when another program writes to the file, and cleared once every page has been checked and
   * repaired.
   */
  isSuspected = false;
  readonly outsideWrites: OutsideWrites;
  readonly #replicated: ReplicatedPages;
  readonly #onFirst: (pageNumber?: number) => void;
  #isDiscarded = false;

  /**
   * `onFirst` is called with the first corrupted page found, or with no argument if corruption is
   * only suspected.
   */
  constructor(replicated: ReplicatedPages, onFirst: (pageNumber?: number) => void) {
    this.#replicated = replicated;
    this.#onFirst = onFirst;
    this.outsideWrites = new OutsideWrites(replicated.versions.files);
  }

  /**
   * True from when corruption is found or suspected until `resume` is called. SQL must not run
   * during that time.
   */
  get isSuspended(): boolean {
    return this.foundCount > 0 || this.isSuspected;
  }

  get pageCount(): number {
    return this.#replicated.versions.committed.summary.pageCount;
  }

  /** Marks every page as potentially corrupted, which suspends SQL. */
  suspect(): void {
    this.isSuspected = true;
    this.#onFirst();
  }

  /** Allows SQL to run again. */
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
   * Verifies a page against its checksum and updates `pages` accordingly. Returns the page if it
   * exists and is intact. The returned bytes are only valid until the next call.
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
   * Returns true if a change has to wait until a peer responds to our page request. Otherwise this
   * node could move past the version in the response, and a frequently updated page would never be
   * repaired.
   */
  delays({ position, pages }: Part): boolean {
    const { requested } = this;
    if (requested.length === 0) return false;
    return position > 0 || pages.some(({ pageNumber }) => requested.includes(pageNumber));
  }

  /**
   * Replaces a corrupted page with a peer's copy. It's fine if the copy is newer, because
   * reapplying the diffs up to its version produces exactly the same bytes.
   *
   * Returns false if a checkpoint prevents the repair. The checkpoint may already have read the
   * corrupted frame, in which case it would write the bad bytes to the database file after the
   * frame had been repaired.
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
    // If the frame has already been checkpointed, repair the database file too. The frame will be
    // dropped soon, and no later checkpoint will copy it.
    if (frame !== undefined && checkpoints.hasStored(frame)) {
      versions.files.overwrite({ pageNumber, frame: undefined }, copy);
    }
    this.check(pageNumber);
    return true;
  }

  /** Returns the path of the file that holds the committed version of a page. */
  pathOf(pageNumber: number): string {
    const { versions } = this.#replicated;
    return versions.files.pathOf(versions.committed.pages.get(pageNumber)?.frame);
  }

  /** Throws `QUORATE_STATE_CORRUPT` if the expected checksums are themselves corrupted. */
  verifyChecksums(): void {
    const { files, committed } = this.#replicated.versions;
    const hash = new PageHash(committed.summary.hash);
    // This is safe during a checkpoint, which only changes the stored checksums of pages that are
    // in the WAL.
    files.forEachChecksum(this.pageCount, (pageNumber, stored) => {
      hash.toggle(pageNumber, committed.pages.get(pageNumber)?.checksum ?? stored);
    });
    if (hash.toString() !== new PageHash().toString()) {
      throw checksumsCorrupted(checksumsPath(files.name));
    }
  }

  /**
   * Abandons the repair because the files have been replaced. This object may stay in use for a
   * while if there isn't enough disk space to open the new files.
   */
  discard(): void {
    this.#isDiscarded = true;
    this.pages = new PageSet();
    this.resume();
  }
}

/**
 * Runs `read`, and returns false if it hits a bad sector. The page can still be repaired, because
 * writing to a bad sector usually makes the disk remap it.
 */
function unlessUnreadable(read: () => void): boolean {
  try {
    read();
    return true;
  } catch (error) {
    if (codeOf(error) === "EIO") return false;
    throw error;
  }
}
