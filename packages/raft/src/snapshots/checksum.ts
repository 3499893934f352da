// Computes the checksum of a snapshot while its chunks are read, so that a store need not have the
// checksum before a transfer.

import {
  type ChecksummedSnapshot,
  type Clock,
  QuorateError,
  type SnapshotReader,
} from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import type { ByteRange } from "./window.ts";

/** Bytes that are read at once only for the checksum. */
const SKIP_BYTES = 256 * 1024;

/** Only the last chunk has a checksum: the CRC-32 of the whole snapshot. */
export type ChunkContent = { readonly data: Uint8Array; readonly checksum?: number };

/** Reads the chunks of one snapshot, one at a time and in any order. */
export class ChecksumReader {
  readonly #reader: SnapshotReader;
  readonly #clock: Clock;
  /** The checksum of the first `#checkedBytes` bytes. */
  #checksum = 0;
  #checkedBytes = 0;

  constructor(reader: SnapshotReader, clock: Clock) {
    this.#reader = reader;
    this.#clock = clock;
  }

  /**
   * Reads a chunk. Rejects with `QUORATE_SNAPSHOT_CORRUPT` if bytes are missing, or if the checksum
   * differs from the stored checksum. The peer could not detect such corruption, because the
   * checksum that it receives is computed from the corrupted bytes.
   */
  async read(range: ByteRange): Promise<ChunkContent> {
    // A transfer that starts again computes a new checksum. A read of the first attempt may have
    // returned wrong bytes.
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
      throw this.#corrupt(`its checksum is ${checksum} instead of ${stored}`);
    }
    return { data, checksum };
  }

  /** Returns the snapshot with its checksum. Reads all bytes if the store has no checksum. */
  async describe(): Promise<ChecksummedSnapshot> {
    const { snapshot } = this.#reader;
    if (snapshot.checksum === undefined) await this.#skipTo(snapshot.sizeBytes);
    return { ...snapshot, checksum: snapshot.checksum ?? this.#checksum };
  }

  /** A resumed transfer does not send the bytes that the peer has, but the checksum covers them. */
  async #skipTo(targetBytes: number): Promise<void> {
    while (this.#checkedBytes < targetBytes) {
      const offsetBytes = this.#checkedBytes;
      const endBytes = Math.min(offsetBytes + SKIP_BYTES, targetBytes);
      await this.#readAndCheck({ offsetBytes, endBytes });
      // Reads from memory never yield to the event loop, and would delay heartbeats.
      await new Promise<void>((resolve) => this.#clock.defer(resolve));
    }
  }

  async #readAndCheck({ offsetBytes, endBytes }: ByteRange): Promise<Uint8Array> {
    const data = await this.#reader.read(offsetBytes, endBytes - offsetBytes);
    if (offsetBytes + data.byteLength !== endBytes) {
      throw this.#corrupt(`it ends after ${offsetBytes + data.byteLength} bytes`);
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
      message: `the snapshot at index ${index}, of ${sizeBytes} bytes, is corrupted: ${problem}`,
    });
  }
}
