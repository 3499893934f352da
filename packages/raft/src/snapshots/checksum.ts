// Computes a snapshot's checksum as its chunks are read, so that a transfer can start even if the
// store doesn't already know the checksum.

import {
  type ChecksummedSnapshot,
  type Clock,
  QuorateError,
  type SnapshotReader,
} from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import type { ByteRange } from "./window.ts";

/** How many bytes to read at a time when the data is only needed for the checksum. */
const SKIP_BYTES = 256 * 1024;

/** `checksum` is the CRC-32 of the entire snapshot, and is only set on the last chunk. */
export type ChunkContent = { readonly data: Uint8Array; readonly checksum?: number };

/** Reads chunks from a snapshot. They can be read in any order, but only one at a time. */
export class ChecksumReader {
  readonly #reader: SnapshotReader;
  readonly #clock: Clock;
  /** The running checksum of the first `#checkedBytes` bytes. */
  #checksum = 0;
  #checkedBytes = 0;

  constructor(reader: SnapshotReader, clock: Clock) {
    this.#reader = reader;
    this.#clock = clock;
  }

  /**
   * Reads a chunk. Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is truncated or doesn't
   * match its stored checksum. The sender has to catch this kind of corruption, because the
   * checksum sent to the peer is computed from the same corrupt bytes and would appear to be valid.
   */
  async read(range: ByteRange): Promise<ChunkContent> {
    // Recompute the checksum when a transfer starts over, in case a read returned bad data during
    // the previous attempt.
    if (range.offsetBytes === 0) {
      this.#checksum = 0;
      this.#checkedBytes = 0;
    }
    await this.#skipTo(range.offsetBytes);
    const data = await this.#readAndCheck(range);
    const { sizeBytes, checksum: stored } = this.#reader.snapshot;
    if (range.endBytes < sizeBytes) return { data };
    const checksum = this.#checksum;
    if (stored !== undefined && stored !== checksum) {
      throw this.#corrupt(`expected checksum ${stored}, but got ${checksum}`);
    }
    return { data, checksum };
  }

  /**
   * Returns the snapshot's metadata, including its checksum. If the store didn't record a checksum,
   * this has to read the entire snapshot.
   */
  async describe(): Promise<ChecksummedSnapshot> {
    const { snapshot } = this.#reader;
    if (snapshot.checksum === undefined) await this.#skipTo(snapshot.sizeBytes);
    return { ...snapshot, checksum: snapshot.checksum ?? this.#checksum };
  }

  /**
   * Advances the checksum to `targetBytes`. A resumed transfer skips the bytes that the peer
   * already has, but they still need to be included in the checksum.
   */
  async #skipTo(targetBytes: number): Promise<void> {
    while (this.#checkedBytes < targetBytes) {
      const offsetBytes = this.#checkedBytes;
      const endBytes = Math.min(offsetBytes + SKIP_BYTES, targetBytes);
      await this.#readAndCheck({ offsetBytes, endBytes });
      // Yield to the event loop explicitly. Reads from an in-memory store never do, so this loop
      // would otherwise delay heartbeats.
      await new Promise<void>((resolve) => this.#clock.defer(resolve));
    }
  }

  async #readAndCheck({ offsetBytes, endBytes }: ByteRange): Promise<Uint8Array> {
    const data = await this.#reader.read(offsetBytes, endBytes - offsetBytes);
    if (offsetBytes + data.byteLength !== endBytes) {
      throw this.#corrupt(`it's truncated after ${offsetBytes + data.byteLength} bytes`);
    }
    if (endBytes > this.#checkedBytes) {
      this.#checksum = crc32(data.subarray(this.#checkedBytes - offsetBytes), this.#checksum);
      this.#checkedBytes = endBytes;
    }
    return data;
  }

  #corrupt(problem: string): QuorateError {
    const { index, sizeBytes } = this.#reader.snapshot;
    return new QuorateError({
      code: "QUORATE_SNAPSHOT_CORRUPT",
      message: `the snapshot at index ${index} (${sizeBytes} bytes) is corrupt: ${problem}`,
    });
  }
}
