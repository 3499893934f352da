// Measures free disk space, so that operations that won't fit can be rejected before they fill the
// disk.

import { statfsSync } from "node:fs";
import { QuorateError } from "@quorate/contracts";
import { bytesText } from "@quorate/contracts/internal";

export type Space = {
  readonly freeBytes: number;
  /** How much of the free space is reserved for the log, checkpoints and deleting rows. */
  readonly reserveBytes: number;
};

type Need = {
  /** Describes the operation in the error message, for example "the backup". */
  readonly work: string;
  readonly directory: string;
  readonly sizeBytes: number;
};

const MiB = 2 ** 20;
const MAX_RESERVE_BYTES = 128 * MiB;
const RESERVE_SHARE = 1 / 8;
const unknown: Space = { freeBytes: Infinity, reserveBytes: 0 };

/**
 * Returns the space available in a directory. A file system that doesn't report its size is treated
 * as unlimited, although writes will still fail if it fills up.
 */
export function spaceIn(directory: string): Space {
  try {
    const { bavail, blocks, bsize } = statfsSync(directory);
    if (blocks === 0) return unknown;
    const reserveBytes = Math.min(MAX_RESERVE_BYTES, RESERVE_SHARE * blocks * bsize);
    return { freeBytes: bavail * bsize, reserveBytes };
  } catch {
    return unknown;
  }
}

/** Throws `QUORATE_STORAGE_FULL` unless the directory's disk has at least `sizeBytes` free. */
export function checkFits({ work, directory, sizeBytes }: Need): void {
  const { freeBytes } = spaceIn(directory);
  if (sizeBytes <= freeBytes) return;
  throw noSpace({ work, place: directory, sizeBytes, freeBytes });
}

export type Shortage = Omit<Need, "directory"> & {
  /** A directory path or a node ID. */
  readonly place: string;
  readonly freeBytes: number;
};

export function noSpace(shortage: Shortage): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_FULL",
    message: describeShortage(shortage),
    hint: "free up space on that disk or increase its size, then try again",
    retryable: false,
    outcome: "none",
  });
}

export function describeShortage({ work, place, sizeBytes, freeBytes }: Shortage): string {
  const free = Math.max(0, Math.floor(freeBytes));
  return (
    `${work} needs ${bytesText(sizeBytes)} of free space, but the disk for "${place}" ` +
    `only has ${bytesText(free)}, which is ${bytesText(Math.ceil(sizeBytes - free))} too little`
  );
}
