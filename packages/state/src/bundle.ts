// The bytes of a bundle: independent calls that share one request, one number and one answer.
//
//   body     number of calls · block with the body of each call
//   answer   the outcomes of the first calls, as one value of bytes. The other calls did not run.

import { BytePool } from "@quorate/contracts/adapter-kit";
import { type PlainCall, writeBody } from "./call.ts";
import { bytesOf, DataReader, DataWriter } from "./encoding.ts";

export const maxBundleCalls = 64;

/** Encodes calls straight into one bundle after the other. */
export class BundleWriter {
  readonly #writer = new DataWriter();
  readonly #pool = new BytePool();
  /** The offset at which the block of each call ends. */
  #ends: number[] = [];

  get sizeBytes(): number {
    return this.#ends.at(-1) ?? 0;
  }

  /** Returns the number of bytes that the call has added. */
  add(call: PlainCall | readonly PlainCall[]): number {
    const start = this.sizeBytes;
    // An overflow of the caller's stack may have ended the previous use in the middle.
    this.#writer.truncate(start);
    this.#writer.blockOf(writeBody, call);
    this.#ends.push(this.#writer.length);
    return this.#writer.length - start;
  }

  /** Removes the latest call, and returns its body. */
  takeLast(): Uint8Array {
    this.#ends.pop();
    const reader = new DataReader(this.#writer.view().subarray(this.sizeBytes));
    const body = this.#pool.copy(reader.block());
    if (this.#ends.length === 0) this.#writer.clear();
    return body;
  }

  /** Returns the bundle, and begins the next one. */
  take(): Uint8Array {
    this.#writer.truncate(this.sizeBytes);
    const bundle = bytesOf((writer) => {
      writer.value(this.#ends.length);
      writer.raw(this.#writer.view());
    });
    this.#writer.clear();
    this.#ends = [];
    return bundle;
  }
}

/** Returns the bodies, which share the memory of `bundle`. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeBundle(bundle: Uint8Array): Uint8Array[] {
  const reader = new DataReader(bundle);
  const count = reader.wholeNumber(1);
  if (count > maxBundleCalls) reader.fail(`a bundle of more than ${maxBundleCalls} calls`);
  const bodies: Uint8Array[] = [];
  while (bodies.length < count) bodies.push(reader.block());
  reader.end();
  return bodies;
}

/** Returns the number of calls without checking the bundle. */
export function bundleSize(bundle: Uint8Array): number {
  return Math.min(Math.max(1, bundle[0] ?? 1), maxBundleCalls);
}
