// The wire format for watches over HTTP. All of a client's watches share one long-lived response,
// called a *stream*. Browsers can't append to a request that's already open, so the client starts
// and ends watches using separate requests that refer to the stream by ID.

import { bytesOf, Decoder } from "@quorate/state/internal";
import { streamFrame } from "./http.ts";
import {
  type ClientRequest,
  decodeRequest,
  type EncodedRequest,
  notUnderstood,
} from "./requests.ts";

/** A watch to be started on a stream. */
export type StreamedWatch = {
  readonly id: number;
  /** The digest of the last result that the client received on an earlier stream, if any. */
  readonly digest: string | undefined;
  /** The encoded content of a `watch` request. */
  readonly content: Uint8Array;
};

/** A request to open a stream, or to add and remove watches on an existing one. */
export type StreamRequest = {
  readonly type: "open" | "change";
  /** A random ID chosen by the client, which must be kept secret. */
  readonly streamId: string;
  /**
   * The ID of the stream being replaced, so that its watches stop counting towards the node's
   * limits.
   */
  readonly replacedId: string | undefined;
  readonly ended: readonly number[];
  readonly started: readonly StreamedWatch[];
};

/** A stream frame, which carries one response for one watch. */
export type WatchFrame = {
  readonly id: number;
  /** The result's digest. Undefined if the response is a failure, which ends the watch. */
  readonly digest: string | undefined;
  /**
   * Empty if the result matches the digest that the client sent, since the client already has it.
   */
  readonly response: Uint8Array;
};

/** The maximum number of watches per stream. */
export const maxStreamWatches = 1024;
/** The message kind for opening a stream. Kinds 0 to 7 are defined in `requests.ts`. */
export const openStreamKind = 8;
const changeStreamKind = 9;
const maxTextLength = 64;

/**
 * Encodes a stream request. These are only used over HTTP, and are decoded by `decodeHttpRequest`.
 */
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
 * Decodes the body of any HTTP client request. Throws `QUORATE_DECODE_FAILED` or
 * `QUORATE_INPUT_INVALID/malformedBytes` if it's malformed.
 */
export function decodeHttpRequest(body: Uint8Array): ClientRequest | StreamRequest {
  const kind = body[0] ?? -1;
  const content = body.subarray(1);
  if (kind !== openStreamKind && kind !== changeStreamKind) return decodeRequest({ kind, content });
  const reader = new Decoder(content);
  const streamId = shortText(reader) ?? reader.fail("expected a stream ID");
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

/** Encodes a watch frame, including its length prefix. */
export function encodeWatchFrame({ id, digest, response }: WatchFrame): Uint8Array<ArrayBuffer> {
  const content = bytesOf((writer) => {
    writer.values(id, digest);
    writer.raw(response);
  });
  return streamFrame(content);
}

/**
 * Decodes a watch frame. Throws `QUORATE_DECODE_FAILED` or `QUORATE_INPUT_INVALID/malformedBytes`
 * if it's malformed.
 */
export function decodeWatchFrame(bytes: Uint8Array): WatchFrame {
  const reader = new Decoder(bytes);
  const id = reader.wholeNumber(0);
  const digest = shortText(reader);
  return { id, digest, response: reader.rest() };
}

function listOf<Item>(reader: Decoder, readItem: () => Item): Item[] {
  const length = reader.wholeNumber(0);
  if (length > maxStreamWatches) throw notUnderstood(`too many watches in one request (${length})`);
  return Array.from({ length }, readItem);
}

function shortText(reader: Decoder): string | undefined {
  const text = reader.value();
  if (text === undefined || (typeof text === "string" && text.length <= maxTextLength)) return text;
  throw notUnderstood(`expected a string of at most ${maxTextLength} characters`);
}
