// Names and creates the segment files of a log. A file is filled with zeros to its full size and synced before it gets its
// final name. Appending to it then changes no metadata and needs only one flush.

import { isQuorateError } from "@quorate/contracts";
import { join } from "node:path";
import { creationFailed, storageFailed } from "@quorate/contracts/adapter-kit";
import type { FileSystem } from "./file-system.ts";
import { encodeSegmentHeader, FORMAT_VERSION, SEGMENT_HEADER_BYTES, type SegmentHeader } from "./format.ts";
import type { DirectoryLock } from "./lock.ts";

const segmentName = /^segment-(\d{10})\.log$/;
const unfinishedName = /^segment-\d{10}\.log\.tmp$/;
const zeros = new Uint8Array(512 * 1024);

/** Returns the file name of a segment. */
export function segmentFileName(segmentId: number): string {
  return `segment-${String(segmentId).padStart(10, "0")}.log`;
}

/** Selects the files of the log from the names in a directory. Other files are ignored. */
export function sortNames(names: readonly string[]): {
  readonly segmentIds: readonly number[];
  readonly unfinished: readonly string[];
} {
  const segmentIds = names.flatMap((name) => {
    const digits = segmentName.exec(name)?.[1];
    return digits === undefined ? [] : [Number(digits)];
  });
  return {
    segmentIds: segmentIds.toSorted((left, right) => left - right),
    unfinished: names.filter((name) => unfinishedName.test(name)),
  };
}

/** The parts of a segment that the checksums of its batches depend on. */
export type Segment = {
  readonly segmentId: number;
  readonly sizeBytes: number;
  /** Initial value of the checksums of its batches. */
  readonly seed: number;
};

/** The directory of the segments, and its lock. */
export type SegmentPlace = {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly logId: Uint8Array;
  readonly lock: DirectoryLock;
};

/** A segment whose file may not exist yet. Batches can be encoded before. */
export class LogSegment implements Segment {
  readonly segmentId: number;
  readonly sizeBytes: number;
  readonly seed: number;
  #make: () => Promise<void>;
  #made: Promise<void> | undefined;

  private constructor(segment: Segment, make: () => Promise<void>) {
    this.segmentId = segment.segmentId;
    this.sizeBytes = segment.sizeBytes;
    this.seed = segment.seed;
    this.#make = make;
  }

  /** Returns a segment whose file exists. */
  static existing(segment: Segment): LogSegment {
    return new LogSegment(segment, () => Promise.resolve());
  }

  /**
   * Returns a segment whose file is created by `make`. Its creation waits for `previous`, so that a crash never leaves a gap
   * between segments, and for `replaced`, an unused segment with the same name.
   */
  static planned(
    place: SegmentPlace,
    plan: {
      readonly segmentId: number;
      readonly sizeBytes: number;
      readonly previous?: LogSegment;
      readonly replaced?: LogSegment | undefined;
    },
  ): LogSegment {
    const { segmentId, sizeBytes, previous, replaced } = plan;
    const { seed } = encodeSegmentHeader({ version: FORMAT_VERSION, segmentId, sizeBytes, logId: place.logId });
    const segment = { segmentId, sizeBytes, seed };
    return new LogSegment(segment, async () => {
      await previous?.make();
      await replaced?.settled();
      await createSegment(place, segment);
    });
  }

  /** Creates the file durably. After a failure, the next call tries again with a new file. */
  make(): Promise<void> {
    this.#made ??= this.#tryToMake();
    return this.#made;
  }

  /** Resolves when no operation on the file is in progress. */
  async settled(): Promise<void> {
    await this.#made?.catch(() => undefined);
  }

  async #tryToMake(): Promise<void> {
    try {
      await this.#make();
      // Release the references to the previous segments.
      this.#make = () => Promise.resolve();
    } catch (error) {
      this.#made = undefined;
      throw error;
    }
  }
}

async function createSegment(place: SegmentPlace, segment: Segment): Promise<void> {
  const { fileSystem, directory, logId, lock } = place;
  const path = join(directory, segmentFileName(segment.segmentId));
  try {
    if (!(await lock.isHeld())) throw new Error("the lock file was removed from the directory while it was in use");
    await writeUnfinished(fileSystem, path, { version: FORMAT_VERSION, logId, ...segment });
    await fileSystem.rename({ from: `${path}.tmp`, to: path });
    await fileSystem.syncDirectory(directory);
  } catch (cause) {
    throw isQuorateError(cause) ? cause : storageFailed({ action: "create the segment", path, cause });
  }
}

/** Writes the segment under its temporary name. If the disk is full, deletes the incomplete file to free its space. */
async function writeUnfinished(fileSystem: FileSystem, path: string, header: SegmentHeader): Promise<void> {
  try {
    await writeZeroed(fileSystem, { path: `${path}.tmp`, header });
  } catch (cause) {
    await fileSystem.remove(`${path}.tmp`).catch(() => undefined);
    throw creationFailed({ action: "create the segment", path, cause });
  }
}

async function writeZeroed(
  fileSystem: FileSystem,
  { path, header }: { readonly path: string; readonly header: SegmentHeader },
): Promise<void> {
  const file = await fileSystem.open(path, "create");
  try {
    await file.write(encodeSegmentHeader(header).bytes, 0);
    for (let at = SEGMENT_HEADER_BYTES; at < header.sizeBytes; at += zeros.length) {
      await file.write(zeros.subarray(0, Math.min(zeros.length, header.sizeBytes - at)), at);
    }
    await file.sync();
  } finally {
    await file.close();
  }
}
