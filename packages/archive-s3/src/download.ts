// Downloads an object, and resumes if the connection breaks. The SDK only retries a request until
// the response headers have arrived.
//
// An object can be replaced between two requests, and its versions must never be mixed. We ask for
// the rest of the same version with `Range` and `If-Match`. If the server sends the whole object
// instead, we check that it starts with the bytes that we've already passed on.

import type { Readable } from "node:stream";
import { crc32 } from "node:zlib";
import type { GetObjectCommandOutput } from "@aws-sdk/client-s3";
import type { Connection } from "./connection.ts";

type Download = {
  readonly object: { readonly Bucket: string; readonly Key: string };
  readonly sending: { readonly abortSignal?: AbortSignal };
};

/** The size and checksum of the bytes that have been read so far. */
type Progress = { sizeBytes: number; checksum: number };

/** How many responses in a row may break without delivering any new bytes. */
const MAX_FRUITLESS_ATTEMPTS = 3;

export async function* downloadObject(
  connection: Connection,
  { object, sending }: Download,
): AsyncIterable<Uint8Array> {
  const progress: Progress = { sizeBytes: 0, checksum: 0 };
  let etag: string | undefined;
  let fruitlessAttempts = 0;
  for (;;) {
    const offset = progress.sizeBytes;
    const range = offset > 0 && etag !== undefined && { Range: `bytes=${offset}-`, IfMatch: etag };
    const request = { ...object, ...range };
    const response = await connection.send((client) => client.getObject(request, sending));
    const body = new Body(response);
    const isPartial = response.ContentRange !== undefined && range !== false;
    const isRest = response.ETag === etag && response.ContentRange?.startsWith(`bytes ${offset}-`);
    if (isPartial && !isRest) {
      body.discard();
      throw changed();
    }
    for await (const chunk of isPartial ? body.chunks() : skipRead(body, { ...progress })) {
      advance(progress, chunk);
      yield chunk;
    }
    if (body.failure === undefined) return;
    // A weak ETag never satisfies `If-Match`.
    if (offset === 0) etag = response.ETag?.startsWith("W/") ? undefined : response.ETag;
    fruitlessAttempts = progress.sizeBytes > offset ? 0 : fruitlessAttempts + 1;
    if (fruitlessAttempts === MAX_FRUITLESS_ATTEMPTS) throw body.failure.error;
  }
}

/** A response body that ends early if the connection breaks, instead of throwing. */
class Body {
  failure: { readonly error: unknown } | undefined;
  readonly #stream: Readable;

  constructor(response: GetObjectCommandOutput) {
    // In Node.js the body is a stream, and its connection is closed if we stop iterating early.
    this.#stream = response.Body as Readable;
  }

  discard(): void {
    this.#stream.destroy();
  }

  async *chunks(): AsyncIterable<Uint8Array> {
    try {
      yield* this.#stream;
    } catch (error) {
      this.failure = { error };
    }
  }
}

/** Yields the part of a whole object that comes after `read`. */
async function* skipRead(body: Body, read: Progress): AsyncIterable<Uint8Array> {
  const skipped: Progress = { sizeBytes: 0, checksum: 0 };
  for await (const chunk of body.chunks()) {
    const repeated = chunk.subarray(0, read.sizeBytes - skipped.sizeBytes);
    advance(skipped, repeated);
    if (skipped.sizeBytes === read.sizeBytes && skipped.checksum !== read.checksum) throw changed();
    if (repeated.length < chunk.length) yield chunk.subarray(repeated.length);
  }
  if (body.failure === undefined && skipped.sizeBytes < read.sizeBytes) throw changed();
}

function advance(progress: Progress, bytes: Uint8Array): void {
  if (bytes.length === 0) return;
  progress.sizeBytes += bytes.length;
  progress.checksum = crc32(bytes, progress.checksum);
}

function changed(): Error {
  return new Error("the download broke off, and the server didn't resume the same object");
}
