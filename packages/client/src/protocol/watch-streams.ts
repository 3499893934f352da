// The encoding of watches over HTTP. All watches of a client share one response, called their
// stream. A browser cannot append to an open request, so the client starts and ends watches with
// separate requests that name the stream.

import { bytesOf, Decoder } from "@quorate/state/internal";
import { streamFrame } from "./http.ts";
import {
  type ClientRequest,
  decodeRequest,
  type EncodedRequest,
  notUnderstood,
} from "./requests.ts";

/** A watch that a request starts. */
export type StreamedWatch = {
  readonly id: number;
  /** The digest of the result that the client has from an earlier stream. */
  readonly digest: string | undefined;
  /** The content of a request of the type `watch`. */
  readonly content: Uint8Array;
};

/** Opens a stream, or changes the watches of an open one. */
export type StreamRequest = {
  readonly type: "open" | "change";
  /** Random and secret, chosen by the client. */
  readonly streamId: string;
  /** The stream that this stream replaces. The replaced watches no longer count against limits. */
  readonly replacedId: string | undefined;
  readonly ended: readonly number[];
  readonly started: readonly StreamedWatch[];
};

/** One frame of a stream. */
export type WatchFrame = {
  readonly id: number;
  /** Undefined for a failure, which ends the watch. */
  readonly digest: string | undefined;
  /** Empty if the result still has the digest that the client has sent. */
  readonly response: Uint8Array;
};

/** The most watches of one stream. */
export const maxStreamWatches = 1024;
/** The kind of the request that opens a stream. Kinds 0 to 7 are in `requests.ts`. */
export const openStreamKind = 8;
const changeStreamKind = 9;
const maxTextLength = 64;

/** Encodes a request that only HTTP has. `decodeHttpRequest` reads it. */
export function encodeStreamRequest(request: StreamRequest): EncodedRequest {
  const { type, streamId, replacedId, ended, started } = request;
  const content = bytesOf((writer) => {
    writer.values(streamId, replacedId, ended.length, ...ended, started.length);
    for (const watch of started) {
      writer.values(watch.id, watch.digest);
      writer.block(watch.content);
    }
  });
  return { kind: type === "open" ? openStreamKind : changeStreamKind, content };
}

/**
 * Reads the body of any request over HTTP. Throws `QUORATE_DECODE_FAILED` or
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function decodeHttpRequest(body: Uint8Array): ClientRequest | StreamRequest {
  const kind = body[0] ?? -1;
  const content = body.subarray(1);
  if (kind !== openStreamKind && kind !== changeStreamKind) return decodeRequest({ kind, content });
  const reader = new Decoder(content);
  const streamId = shortText(reader) ?? reader.fail("the id of a stream expected");
  const replacedId = shortText(reader);
  const ended = listOf(reader, () => reader.wholeNumber(0));
  const started = listOf(reader, () => {
    const id = reader.wholeNumber(0);
    const digest = shortText(reader);
    return { id, digest, content: reader.block() };
  });
  reader.end();
  const type = kind === openStreamKind ? "open" : "change";
  return { type, streamId, replacedId, ended, started };
}

/** Returns a frame with its length in front. */
export function encodeWatchFrame({ id, digest, response }: WatchFrame): Uint8Array<ArrayBuffer> {
  const content = bytesOf((writer) => {
    writer.values(id, digest);
    writer.raw(response);
  });
  return streamFrame(content);
}

/** Throws `QUORATE_DECODE_FAILED` or `QUORATE_INPUT_INVALID/malformedBytes`. */
export function decodeWatchFrame(bytes: Uint8Array): WatchFrame {
  const reader = new Decoder(bytes);
  const id = reader.wholeNumber(0);
  const digest = shortText(reader);
  return { id, digest, response: reader.rest() };
}

function listOf<Item>(reader: Decoder, readItem: () => Item): Item[] {
  const length = reader.wholeNumber(0);
  if (length > maxStreamWatches) throw notUnderstood(`a list of ${length} watches`);
  return Array.from({ length }, readItem);
}

function shortText(reader: Decoder): string | undefined {
  const text = reader.value();
  if (text === undefined || (typeof text === "string" && text.length <= maxTextLength)) return text;
  throw notUnderstood(`a string of at most ${maxTextLength} characters expected`);
}
