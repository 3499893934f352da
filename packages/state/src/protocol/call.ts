// Calls of commands and queries, and their bytes, which are the body of a request.
//
//   single call   0 · path · input
//   batch         number of calls, negative if the batch is atomic · path and input of each call

import { copyData, type Data, maxDataBytes } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf, type Encoder } from "../data/encoder.ts";

/** A call of a command or query. */
export type Call = {
  /** The definition's name in the state, a dot, and the command or query: `counters.add`. */
  readonly path: string;
  /** Must be plain data. */
  readonly input?: unknown;
  /** Set for a query that a client retries, because it may have blocked another node. */
  readonly isRetry?: true;
  /**
   * The span of the client that has sent this query.
   *
   * @internal
   */
  readonly traceparent?: string;
};

/** A call whose input is known to be plain data. */
export type PlainCall = { readonly path: string; readonly input: Data | undefined };

/** The calls of one request. An atomic batch keeps the writes of all its calls, or of none. */
export type CallBatch<Each = Call> = {
  readonly calls: readonly Each[];
  readonly isAtomic: boolean;
};

/** The most calls in a batch. The leader runs them without a pause. */
export const maxBatchCalls = 1000;

/** A query that reads nothing. Its result only shows how recent the state of a node is. */
export const emptyQuery: Call = { path: "" };

const SINGLE_CALL = 0;

/** Returns the calls of a batch, or the single call. */
export function callsIn(body: Call | CallBatch): readonly Call[] {
  return "path" in body ? [body] : body.calls;
}

/**
 * Returns a call that later changes of its input do not affect. Throws
 * `QUORATE_INPUT_INVALID/notPlainData`.
 */
export function copyCall(call: Call): Call {
  return typeof call.input === "object" ? { ...call, input: copyData(call.input) } : call;
}

/**
 * Copies a call or a batch for `writeBody`. Unlike `copyCall`, it also checks inputs that are not
 * objects. Throws `QUORATE_INPUT_INVALID/notPlainData`.
 */
export function copyCallOrBatch(call: Call | CallBatch): PlainCall | CallBatch<PlainCall> {
  return "path" in call ? plainCall(call) : { ...call, calls: call.calls.map(plainCall) };
}

/** Returns the bytes of a call or a batch. Throws `QUORATE_INPUT_INVALID/notPlainData`. */
export function encodeBody(call: Call | CallBatch): Uint8Array {
  // The copy runs the getters of the input. They may encode a call too, so they must not run inside
  // of `bytesOf`.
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

/** Reads the bytes of `encodeBody`. Throws `QUORATE_INPUT_INVALID/malformedBytes`. */
export function decodeBody(body: Uint8Array): PlainCall | CallBatch<PlainCall> {
  // Without the limit, one megabyte of empty objects would take 64 MB of the leader's heap.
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
  if (length > maxBatchCalls) reader.fail(`a batch of more than ${maxBatchCalls} calls`);
  const calls = Array.from({ length }, () => readCall(reader));
  return { calls, isAtomic: signedCount < 0 };
}

function plainCall({ path, input }: Call): PlainCall {
  return { path, input: copyData(input) };
}
