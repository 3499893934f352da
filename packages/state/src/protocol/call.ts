// Defines command and query calls, and how they're encoded in a request body.
//
//   single call   0 · path · input
//   batch         number of calls, negative if the batch is atomic · path and input of each call

import { copyData, type Data, maxDataBytes } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf, type Encoder } from "../data/encoder.ts";

/** A call to a command or query. */
export type Call = {
  /**
   * The command or query, qualified by its definition's name in the state, such as `counters.add`.
   */
  readonly path: string;
  /** Must be plain data. */
  readonly input?: unknown;
  /**
   * Set when a client retries a query, because the earlier attempt may have blocked another node.
   */
  readonly isRetry?: true;
  /**
   * The trace context of the client span that sent this query.
   *
   * @internal
   */
  readonly traceparent?: string;
};

/** A call whose input is known to be plain data. */
export type PlainCall = { readonly path: string; readonly input: Data | undefined };

/**
 * Several calls sent in one request. If the batch is atomic, either all of their writes are kept or
 * none are.
 */
export type CallBatch<Each = Call> = {
  readonly calls: readonly Each[];
  readonly isAtomic: boolean;
};

/** The maximum number of calls in a batch. The leader runs them all without yielding. */
export const maxBatchCalls = 1000;

/** A query that doesn't read anything, used only to find out how up to date a node's state is. */
export const emptyQuery: Call = { path: "" };

const SINGLE_CALL = 0;

/** Returns the calls in a batch, or a single call wrapped in an array. */
export function callsIn(body: Call | CallBatch): readonly Call[] {
  return "path" in body ? [body] : body.calls;
}

/** Returns true if an encoded body contains a batch. Only the first byte is inspected. */
export function isBatchBody(body: Uint8Array): boolean {
  return body[0] !== SINGLE_CALL;
}

/**
 * Copies a call so that it isn't affected if the input is modified later. Throws
 * `QUORATE_INPUT_INVALID/notPlainData`.
 */
export function copyCall(call: Call): Call {
  return typeof call.input === "object" ? { ...call, input: copyData(call.input) } : call;
}

/**
 * Copies a call or batch for `writeBody`. Unlike `copyCall`, this also validates primitive inputs.
 * Throws `QUORATE_INPUT_INVALID/notPlainData`.
 */
export function copyCallOrBatch(call: Call | CallBatch): PlainCall | CallBatch<PlainCall> {
  return "path" in call ? plainCall(call) : { ...call, calls: call.calls.map(plainCall) };
}

/** Encodes a call or batch. Throws `QUORATE_INPUT_INVALID/notPlainData`. */
export function encodeBody(call: Call | CallBatch): Uint8Array {
  // Copy the input before entering `bytesOf`, which isn't re-entrant. Copying runs the input's
  // getters, and they could encode another call.
  const plain = copyCallOrBatch(call);
  return bytesOf((writer) => writeBody(writer, plain));
}

export function writeBody(writer: Encoder, call: PlainCall | CallBatch<PlainCall>): void {
  if ("path" in call) {
    writer.value(SINGLE_CALL);
    writeCall(writer, call);
    return;
  }
  const { calls, isAtomic } = call;
  writer.value(isAtomic ? -calls.length : calls.length);
  for (const each of calls) writeCall(writer, each);
}

/** Decodes the output of `encodeBody`. Throws `QUORATE_INPUT_INVALID/malformedBytes`. */
export function decodeBody(body: Uint8Array): PlainCall | CallBatch<PlainCall> {
  // Limit the decoded size. Otherwise one megabyte of empty objects would take up 64 MB of the
  // leader's heap.
  const reader = new Decoder(body, maxDataBytes);
  const count = reader.wholeNumber(Number.MIN_SAFE_INTEGER);
  const call = count === SINGLE_CALL ? readCall(reader) : readBatch(reader, count);
  reader.end();
  return call;
}

function writeCall(writer: Encoder, { path, input }: PlainCall): void {
  writer.value(path);
  writer.value(input);
}

function readCall(reader: Decoder): PlainCall {
  return { path: reader.name(), input: reader.value() };
}

function readBatch(reader: Decoder, signedCount: number): CallBatch<PlainCall> {
  const length = Math.abs(signedCount);
  if (length > maxBatchCalls) reader.fail(`the batch has more than ${maxBatchCalls} calls`);
  const calls = Array.from({ length }, () => readCall(reader));
  return { calls, isAtomic: signedCount < 0 };
}

function plainCall({ path, input }: Call): PlainCall {
  return { path, input: copyData(input) };
}
