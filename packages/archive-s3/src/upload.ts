// Uploads an object: a small object in one request, and a large object in parts. Only one part is
// in memory at a time. It is a buffer, because the SDK cannot retry a request with a stream.

import { createHash } from "node:crypto";
import type { CompletedPart, S3 } from "@aws-sdk/client-s3";
import type { S3ArchiveOptions } from "./options.ts";

type Upload = {
  readonly object: { readonly Bucket: string; readonly Key: string };
  readonly options: S3ArchiveOptions;
  readonly chunks: AsyncIterable<Uint8Array>;
  readonly sizeBytes: number;
  readonly sending: { readonly abortSignal?: AbortSignal };
  /** Translates the error of a request. An error of `chunks` stays as it is. */
  readonly fail: (error: unknown) => never;
};

const MIN_PART_BYTES = 8 * 2 ** 20;
/** The limit of S3. */
const MAX_PARTS = 10_000;
const ABORT_WITHIN_MS = 3_000;

export async function uploadObject(client: S3, upload: Upload): Promise<void> {
  if (upload.sizeBytes > MIN_PART_BYTES) return uploadInParts(client, upload);
  const chunks: Uint8Array[] = [];
  for await (const chunk of upload.chunks) chunks.push(chunk);
  const body = bodyOf(Buffer.concat(chunks));
  const request = { ...upload.object, ...encryptionOf(upload.options), ...body };
  await client.putObject(request, upload.sending).catch(upload.fail);
}

async function uploadInParts(client: S3, upload: Upload): Promise<void> {
  const { object, sending, fail } = upload;
  const partBytes = Math.max(MIN_PART_BYTES, Math.ceil(upload.sizeBytes / MAX_PARTS));
  const creation = { ...object, ...encryptionOf(upload.options) };
  const { UploadId } = await client.createMultipartUpload(creation, sending).catch(fail);
  try {
    const Parts: CompletedPart[] = [];
    for await (const part of partsOf(upload.chunks, partBytes)) {
      const PartNumber = Parts.length + 1;
      const request = { ...object, UploadId, PartNumber, ...bodyOf(part) };
      const { ETag } = await client.uploadPart(request, sending).catch(fail);
      Parts.push({ PartNumber, ETag });
    }
    const completion = { ...object, UploadId, MultipartUpload: { Parts } };
    await client.completeMultipartUpload(completion, sending).catch(fail);
  } catch (error) {
    // S3 keeps the parts of an unfinished upload, and charges for them. This request has a signal
    // of its own, because the caller's signal may be the cause of the failure.
    const abortSignal = AbortSignal.timeout(ABORT_WITHIN_MS);
    await client.abortMultipartUpload({ ...object, UploadId }, { abortSignal }).catch(() => {});
    throw error;
  }
}

/** All parts but the last have one size, as some servers require. They share one buffer. */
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

/** With the digest, a server rejects a corrupt body. A bucket with Object Lock requires it. */
function bodyOf(bytes: Uint8Array) {
  return { Body: bytes, ContentMD5: createHash("md5").update(bytes).digest("base64") };
}

function encryptionOf({ serverSideEncryption, kmsKeyId }: S3ArchiveOptions) {
  const implied = kmsKeyId === undefined ? undefined : ("aws:kms" as const);
  return { ServerSideEncryption: serverSideEncryption ?? implied, SSEKMSKeyId: kmsKeyId };
}
