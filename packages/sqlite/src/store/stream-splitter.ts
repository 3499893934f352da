// Splits an incoming snapshot stream, which may be chunked at arbitrary boundaries. Page records
// are batched and passed to a draft, while the manifest and the rest of the stream go to the
// wrapped store.

import { crc32 } from "node:zlib";
import type { QuorateError, SnapshotWriter } from "@quorate/contracts";
import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import { checkContent } from "@quorate/contracts/internal";
import {
  decodeHeader,
  endOfRecords,
  HEADER_BYTES,
  RECORD_BYTES,
  type StreamHeader,
} from "../pages/page-stream.ts";
import type { Draft } from "./draft.ts";
import { encodeManifest, isManifest } from "./manifest.ts";
import { BATCH_RECORDS, recordsIn } from "./records.ts";

export type Expected = { readonly sizeBytes: number; readonly checksum: number };

type Parts = {
  /** Identifies the snapshot in error messages. */
  readonly name: string;
  readonly wrapped: SnapshotWriter;
  /** Creates the draft. `header` is undefined if the stream doesn't include a database. */
  begin(header: StreamHeader | undefined): Promise<Draft>;
};

export class StreamSplitter {
  sizeBytes = 0;
  /** Undefined until enough bytes have arrived to tell what kind of stream this is. */
  draft: Draft | undefined;
  readonly #parts: Parts;
  #checksum = 0;
  #header: StreamHeader | undefined;
  /**
   * Accumulates the header and then each batch in turn. Has zero length once the last record has
   * arrived.
   */
  #buffer = new Uint8Array(HEADER_BYTES);
  #filledBytes = 0;
  #lastPage = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async write(chunk: Uint8Array): Promise<void> {
    this.#checksum = crc32(chunk, this.#checksum);
    let rest = chunk;
    while (rest.length > 0 && this.#buffer.length > 0) {
      const part = rest.subarray(0, this.#buffer.length - this.#filledBytes);
      rest = rest.subarray(part.length);
      this.#buffer.set(part, this.#filledBytes);
      this.#filledBytes += part.length;
      this.sizeBytes += part.length;
      if (this.#filledBytes === this.#buffer.length) await this.#flush();
    }
    if (rest.length > 0) await this.#parts.wrapped.write(rest);
    this.sizeBytes += rest.length;
  }

  /**
   * Ends the stream and returns its draft. Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the stream is
   * incomplete.
   */
  async end(expected: Expected | undefined): Promise<Draft> {
    const found = { sizeBytes: this.sizeBytes, checksum: this.#checksum };
    checkContent(this.#parts.name, found, expected);
    if (this.#missingBytes > 0) {
      throw this.#corrupt({
        expected: `${this.#missingBytes} more bytes of page data`,
        found: "the end of the stream",
      });
    }
    // The draft may not exist yet, because a stream without a database can be shorter than a
    // header.
    return this.draft ?? this.#begin(this.#buffer.subarray(0, this.#filledBytes));
  }

  /** The number of record bytes that are still to come. */
  get #missingBytes(): number {
    if (this.#header === undefined) return 0;
    return Math.max(0, endOfRecords(this.#header) - this.sizeBytes);
  }

  async #flush(): Promise<void> {
    if (this.draft === undefined) {
      await this.#begin(this.#buffer);
    } else {
      this.#checkPageNumbers(this.#buffer);
      await this.draft.add(this.#buffer);
    }
    const nextBytes = Math.min(this.#missingBytes, BATCH_RECORDS * RECORD_BYTES);
    if (nextBytes !== this.#buffer.length) this.#buffer = new Uint8Array(nextBytes);
    this.#filledBytes = 0;
    const manifest = nextBytes === 0 ? this.draft?.manifest : undefined;
    if (manifest !== undefined) await this.#parts.wrapped.write(encodeManifest(manifest));
  }

  async #begin(start: Uint8Array): Promise<Draft> {
    // Reject a stream that starts with a manifest. If we stored it as is, the next startup would
    // treat it as a reference to this node's own files.
    if (isManifest(start)) {
      throw this.#corrupt({ expected: "database pages", found: "only a manifest" });
    }
    this.#header = decodeHeader(start);
    this.draft = await this.#parts.begin(this.#header);
    if (this.#header === undefined) await this.#parts.wrapped.write(start);
    return this.draft;
  }

  /**
   * Checks that page numbers are increasing and in range. A `whole` stream has exactly one record
   * per page, so this also catches missing pages.
   */
  #checkPageNumbers(batch: Uint8Array): void {
    const pageCount = this.#header?.pageCount ?? 0;
    for (const { pageNumber } of recordsIn(batch)) {
      if (pageNumber <= this.#lastPage || pageNumber > pageCount) {
        const expected = `a page number greater than ${this.#lastPage} and at most ${pageCount}`;
        throw this.#corrupt({ expected, found: `page ${pageNumber}` });
      }
      this.#lastPage = pageNumber;
    }
  }

  #corrupt(details: { readonly expected: string; readonly found: string }): QuorateError {
    return snapshotCorrupt({ file: this.#parts.name, ...details });
  }
}
