// Names, creates and deletes the segment files of a log.
//
// A segment is filled with zeros to its full size and synced before it gets its final name. So a
// crash never leaves a short segment, and a short segment is always corruption. It also makes
// appending cheap: the file's size does not change, so a sync writes no metadata.

import { join } from "node:path";
import { asStorageFailure, creationFailed } from "@quorate/contracts/adapter-kit";
import { ensureFile, type PlannedFile } from "./file-supply.ts";
import { checkLock, createFile, type LockedPlace, type Place } from "../disk/file-system.ts";
import { encodeSegmentHeader, FORMAT_VERSION } from "./format.ts";

export const segmentName: RegExp = /^segment-(\d{10})\.log$/;
export const unfinishedSegmentName: RegExp = /^segment-\d{10}\.log\.tmp$/;
const zeros = new Uint8Array(512 * 1024);

/** A segment whose file may not exist yet. Its batches can be encoded before the file exists. */
export type Segment = PlannedFile & {
  readonly segmentId: number;
  readonly sizeBytes: number;
  /** Initial value of the checksums of its batches. */
  readonly seed: number;
};

/** The directory of a log. */
export type LogPlace = LockedPlace & { readonly logId: Uint8Array };

export function segmentPath({ directory }: Place, segmentId: number): string {
  return join(directory, `segment-${String(segmentId).padStart(10, "0")}.log`);
}

/**
 * Returns the segment after `previous`, without creating its file yet.
 *
 * The file is created after the file of `previous`, so that a crash never leaves a gap between
 * segments. `replaced` is an unused segment with the same name that turned out to be too small.
 */
export function planSegment(
  place: LogPlace,
  plan: {
    readonly sizeBytes: number;
    readonly previous?: Segment;
    readonly replaced?: Segment | undefined;
  },
): Segment {
  const { sizeBytes, previous, replaced } = plan;
  // Cancel the replaced segment. Otherwise its retry after a full disk would put an empty file over
  // this segment and its entries.
  if (replaced !== undefined) replaced.create = undefined;
  const segmentId = (previous?.segmentId ?? 0) + 1;
  const path = segmentPath(place, segmentId);
  const { bytes, seed } = encodeSegmentHeader({
    version: FORMAT_VERSION,
    segmentId,
    sizeBytes,
    logId: place.logId,
  });
  const create = async (): Promise<void> => {
    if (previous !== undefined) await ensureFile(previous);
    await replaced?.creating?.catch(() => undefined);
    try {
      await checkLock(place);
      await createFile(place.fileSystem, path, padded(bytes, sizeBytes));
    } catch (cause) {
      throw creationFailed({ action: "create the segment", path, cause });
    }
  };
  return { segmentId, path, sizeBytes, seed, create };
}

/**
 * Deletes a segment and syncs the directory, so that a loss of power cannot bring the file back.
 */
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

function* padded(header: Uint8Array, sizeBytes: number): Iterable<Uint8Array> {
  yield header;
  for (let at = header.length; at < sizeBytes; at += zeros.length) {
    yield zeros.subarray(0, sizeBytes - at);
  }
}
