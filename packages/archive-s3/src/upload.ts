// Uploads small objects in a single request and large ones as multipart uploads, holding only one
// part in memory at a time. Parts are buffered rather than streamed because the SDK can't retry a
// request with a stream body.

import { createHash } from "node:crypto";
import type { CompletedPart } from "@aws-sdk/client-s3";
import type { Connection } from "./connection.ts";
import type { S3ArchiveOptions } from "./options.ts";

type Upload = {
  readonly object: { readonly Bucket: string; readonly Key: string };
  readonly options: S3ArchiveOptions;
  readonly chunks: AsyncIterable<Uint8Array>;
  readonly sizeBytes: number;
  readonly sending: { readonly abortSignal?: AbortSignal };
  /** Translates request errors. Errors thrown by `chunks` propagate unchanged. */
  readonly fail: (error: unknown) => never;
};

const MIN_PART_BYTES = 8 * 2 ** 20;
/** The most parts that S3 allows in a multipart upload. */
const MAX_PARTS = 10_000;
const ABORT_WITHIN_MS = 3_000;

export async function uploadObject(connection: Connection, upload: Upload): Promise<void> {
  if (upload.sizeBytes > MIN_PART_BYTES) return uploadInParts(connection, upload);
  const chunks: Uint8Array[] = [];
  for await (const chunk of upload.chunks) chunks.push(chunk);
  const body = bodyOf(Buffer.concat(chunks));
  const request = { ...upload.object, ...encryptionOf(upload.options), ...body };
  await connection
    .send((client) => client.putObject(request, upload.sending))
    .then(confirmedBy("ETag"))
    .catch(upload.fail);
}

async function uploadInParts(connection: Connection, upload: Upload): Promise<void> {
  const { object, sending, fail } = upload;
  const partBytes = Math.max(MIN_PART_BYTES, Math.ceil(upload.sizeBytes / MAX_PARTS));
  const creation = { ...object, ...encryptionOf(upload.options) };
  const UploadId = await connection
    .send((client) => client.createMultipartUpload(creation, sending))
    .then(confirmedBy("UploadId"))
    .catch(fail);
  try {
    const Parts: CompletedPart[] = [];
    for await (const part of partsOf(upload.chunks, partBytes)) {
      const PartNumber = Parts.length + 1;
      const request = { ...object, UploadId, PartNumber, ...bodyOf(part) };
      const ETag = await connection
        .send((client) => client.uploadPart(request, sending))
        .then(confirmedBy("ETag"))
        .catch(fail);
      Parts.push({ PartNumber, ETag });
    }
    const completion = { ...object, UploadId, MultipartUpload: { Parts } };
    await connection
      .send((client) => client.completeMultipartUpload(completion, sending))
      .then(confirmedBy("ETag"))
      .catch(fail);
  } catch (error) {
    // Abort the upload, since S3 would otherwise keep the parts and charge for them. Use a separate
    // signal, because the caller's signal may be what caused the failure.
    const abortSignal = AbortSignal.timeout(ABORT_WITHIN_MS);
    await connection
      .send((client) => client.abortMultipartUpload({ ...object, UploadId }, { abortSignal }))
      .catch(() => {});
    throw error;
  }
}

/**
 * Returns a function that reads a required field from a response. The SDK accepts almost any
 * response with the status 200, even a proxy's login page, although nothing has been stored.
 */
function confirmedBy<Field extends "ETag" | "UploadId">(field: Field) {
  return (response: { readonly [Name in Field]?: string | undefined }): string => {
    const value = response[field];
    if (value) return value;
    throw new Error(`the server didn't confirm the upload (its response has no ${field})`);
  };
}

/**
 * Splits the input into equal-sized parts (except the last), as some servers require. All parts
 * share one buffer, so each is only valid until the next is requested.
 */
async function* partsOf(chunks: AsyncIterable<Uint8Array>, partBytes: number) {
  const part = Buffer.alloc(partBytes);
  let filledBytes = 0;
  for await (let rest of chunks) {
    while (rest.length > 0) {
      const fitting = rest.subarray(0, partBytes - filledBytes);
      part.set(fitting, filledBytes);
      filledBytes += fitting.length;
      rest = rest.subarray(fitting.length);
      if (filledBytes === partBytes) {
        yield part;
        filledBytes = 0;
      }
    }
  }
  if (filledBytes > 0) yield part.subarray(0, filledBytes);
}

/**
 * Content-MD5 lets the server reject a corrupted body, and is required by buckets with Object Lock.
 */
function bodyOf(bytes: Uint8Array) {
  return { Body: bytes, ContentMD5: createHash("md5").update(bytes).digest("base64") };
}

function encryptionOf({ serverSideEncryption, kmsKeyId }: S3ArchiveOptions) {
  const implied = kmsKeyId === undefined ? undefined : ("aws:kms" as const);
  return { ServerSideEncryption: serverSideEncryption ?? implied, SSEKMSKeyId: kmsKeyId };
}
