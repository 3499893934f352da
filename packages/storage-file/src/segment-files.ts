// Names, creates and deletes the segment files of a log. A file is filled with zeros to its full size and synced before it
// gets its final name. Appending to it then changes no metadata and needs only one flush.

import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { codeOf } from "@quorate/contracts";
import { asStorageFailure, creationFailed } from "@quorate/contracts/adapter-kit";
import { checkLock, type LockedPlace, type OpenFile, type Place, withFile } from "./file-system.ts";
import { encodeSegmentHeader, FORMAT_VERSION, SEGMENT_HEADER_BYTES } from "./format.ts";

export const segmentName: RegExp = /^segment-(\d{10})\.log$/;
export const unfinishedSegmentName: RegExp = /^segment-\d{10}\.log\.tmp$/;
const zeros = new Uint8Array(512 * 1024);
/** Delay before a segment that did not fit on the disk is created again. */
const tryAgainMs = 250;

/** A segment whose file may not exist yet. Batches can be encoded before. */
export type Segment = {
  readonly segmentId: number;
  readonly path: string;
  readonly sizeBytes: number;
  /** Initial value of the checksums of its batches. */
  readonly seed: number;
  /** Undefined once the file exists, or the segment was replaced. */
  create?: (() => Promise<void>) | undefined;
  /** The attempt to create the file that is in progress. */
  creating?: Promise<void> | undefined;
};

/** The directory of a log. */
export type LogPlace = LockedPlace & { readonly logId: Uint8Array };

export function segmentPath({ directory }: Place, segmentId: number): string {
  return join(directory, `segment-${String(segmentId).padStart(10, "0")}.log`);
}

/**
 * Returns a segment without a file. Its creation waits for `previous`, so that a crash never leaves a gap between segments,
 * and for `replaced`, an unused segment with the same name, which is never created afterwards.
 */
export function planSegment(
  place: LogPlace,
  plan: { readonly sizeBytes: number; readonly previous?: Segment; readonly replaced?: Segment | undefined },
): Segment {
  const { sizeBytes, previous, replaced } = plan;
  // A later attempt, after a full disk, would put an empty file in the place of this segment and its entries.
  if (replaced !== undefined) replaced.create = undefined;
  const segmentId = (previous?.segmentId ?? 0) + 1;
  const path = segmentPath(place, segmentId);
  const { bytes, seed } = encodeSegmentHeader({ version: FORMAT_VERSION, segmentId, sizeBytes, logId: place.logId });
  const fill = async (file: OpenFile): Promise<void> => {
    await file.write(bytes, 0);
    for (let at = SEGMENT_HEADER_BYTES; at < sizeBytes; at += zeros.length) {
      await file.write(zeros.subarray(0, sizeBytes - at), at);
    }
    await file.sync();
  };
  const create = async (): Promise<void> => {
    if (previous !== undefined) await ensureFile(previous);
    await replaced?.creating?.catch(() => undefined);
    await createSegment(place, path, fill);
  };
  return { segmentId, path, sizeBytes, seed, create };
}

/** Creates the file of a segment durably, unless it exists. After a failure, the next call tries again with a new file. */
export async function ensureFile(segment: Segment): Promise<void> {
  const attempt = async (): Promise<void> => {
    await segment.create?.();
    // This also releases the references to the previous segments.
    segment.create = undefined;
  };
  segment.creating ??= attempt().finally(() => {
    segment.creating = undefined;
  });
  await segment.creating;
}

/** Deletes a segment durably. */
export async function removeSegment(place: LockedPlace, segmentId: number): Promise<void> {
  const path = segmentPath(place, segmentId);
  try {
    await checkLock(place);
    await place.fileSystem.remove(path);
    await place.fileSystem.syncDirectory(place.directory);
  } catch (cause) {
    throw asStorageFailure(cause, { action: "delete the segment", path });
  }
}

async function createSegment(place: LockedPlace, path: string, fill: (file: OpenFile) => Promise<void>): Promise<void> {
  const { fileSystem, directory } = place;
  const facts = { action: "create the segment", path };
  const temporary = `${path}.tmp`;
  try {
    await checkLock(place);
    await withFile(fileSystem, { path: temporary, mode: "create" }, fill).catch(async (cause: unknown) => {
      // If the disk is full, this frees the space of the incomplete file.
      await fileSystem.remove(temporary).catch(() => undefined);
      throw creationFailed({ ...facts, cause });
    });
    await fileSystem.rename({ from: temporary, to: path });
    await fileSystem.syncDirectory(directory);
  } catch (cause) {
    throw asStorageFailure(cause, facts);
  }
}

type SupplyObserver = {
  /** A segment could not be created ahead of time. Called once for each segment, not for each attempt. */
  onFailed(error: unknown): void;
  /** The disk has space for this segment again. */
  onSpaceReturned(segment: Segment): void;
};

/**
 * Creates the next segment before it is needed. If the disk is full, the log is not affected: the supply reports it early and
 * retries, and writes that need the segment wait until there is space.
 */
export class SegmentSupply {
  readonly #observer: SupplyObserver;
  /** The segment that is being created or was created ahead of time. */
  #prepared: Segment | undefined;
  #isShortOfSpace = false;
  readonly #closing = new AbortController();
  /** Resolves at the next attempt; shared by all waiting segments. */
  #pause: Promise<void> | undefined;

  constructor(observer: SupplyObserver) {
    this.#observer = observer;
  }

  /** Whether the disk has no space for the next segment. */
  get isShortOfSpace(): boolean {
    return this.#isShortOfSpace;
  }

  /** Creates a segment ahead of time. Replaces a prepared one that is too small. */
  prepare(segment: Segment): void {
    this.#prepared = segment;
    this.provide(segment, () => this.#prepared === segment).catch((error: unknown) => {
      if (isForLackOfSpace(error) || this.#prepared !== segment) return;
      // The attempts end here: the group that needs the segment tries again and reports a failure.
      this.#prepared = undefined;
      this.#isShortOfSpace = false;
      this.#observer.onFailed(error);
    });
  }

  /** Resolves when the segment has a file. Waits for disk space while it is wanted and the log is open. */
  async provide(segment: Segment, isWanted: () => boolean = () => true): Promise<void> {
    const { signal } = this.#closing;
    for (;;) {
      try {
        await ensureFile(segment);
        break;
      } catch (error) {
        if (!isForLackOfSpace(error) || signal.aborted || !isWanted()) throw error;
        if (!this.#isShortOfSpace) this.#observer.onFailed(error);
        this.#isShortOfSpace = true;
        this.#pause ??= delay(tryAgainMs, undefined, { signal }).catch(() => undefined);
        await this.#pause;
        this.#pause = undefined;
        if (signal.aborted) throw error;
      }
    }
    // Only the newest segment ends a shortage: it is created last, and an older one may have been replaced without a file.
    if (!this.#isShortOfSpace || segment !== (this.#prepared ?? segment)) return;
    this.#isShortOfSpace = false;
    this.#observer.onSpaceReturned(segment);
  }

  /** Stops waiting for disk space: pending segments fail. */
  close(): void {
    this.#closing.abort();
  }
}

function isForLackOfSpace(error: unknown): boolean {
  return codeOf(error) === "QUORATE_STORAGE_FULL";
}
