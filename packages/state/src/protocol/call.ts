// Calls of commands and queries, and their bytes. The bytes are the body of a request.
//
//   0 · definition.command · input
//   the number of calls in a batch · command and input of each

import { checkArgument, shape } from "@quorate/contracts/internal";
import { type Data, maxDataBytes, transientData } from "../data/plain-data.ts";
import { bytesOf, DataReader, type DataWriter } from "../data/encoding.ts";

/** A call of a command or query. */
export type Call = {
  /** The definition's name in the state, a dot, and the command or query: `counters.add`. */
  readonly path: string;
  /** Plain data. */
  readonly input?: unknown;
};

/** A call whose input is known to be plain data. */
export type PlainCall = { readonly path: string; readonly input: Data | undefined };

/** The most calls in a batch. The leader runs them without a pause. */
export const maxBatchCalls = 1000;

/** A query that reads nothing: it only confirms how recent the state of a server is. */
export const emptyQuery: Call = { path: "" };

const SINGLE_CALL = 0;

const callShape = shape.is(
  "a call or an array of calls",
  (call) => typeof call === "object" && call !== null && ("path" in call || Array.isArray(call)),
);

/** Returns a call that later changes of its input do not affect. Throws `QUORATE_DATA_INVALID`. */
export function copyCall(call: Call): Call {
  checkArgument(callShape, "call", call);
  return typeof call.input === "object" ? plainCall(call) : call;
}

/** Like `copyCall`, for a call or a batch. Also checks inputs that need no copy. */
export function copyCallOrBatch(call: Call | readonly Call[]): PlainCall | readonly PlainCall[] {
  checkArgument(callShape, "call", call);
  return "path" in call ? plainCall(call) : call.map(plainCall);
}

/** Returns the bytes of a call or a batch. Throws `QUORATE_DATA_INVALID`. */
export function encodeBody(call: Call | readonly Call[]): Uint8Array {
  const plain = copyCallOrBatch(call);
  return bytesOf((writer) => writeBody(writer, plain));
}

export function writeBody(writer: DataWriter, call: PlainCall | readonly PlainCall[]): void {
  writer.value("path" in call ? SINGLE_CALL : call.length);
  for (const { path, input } of "path" in call ? [call] : call) {
    writer.value(path);
    writer.value(input);
  }
}

/** Reads what `encodeBody` wrote. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeBody(body: Uint8Array): PlainCall | readonly PlainCall[] {
  // A megabyte of empty objects would otherwise take 64 MB of the leader's heap.
  const reader = new DataReader(body, maxDataBytes);
  const count = reader.wholeNumber(0);
  if (count > maxBatchCalls) reader.fail(`a batch of more than ${maxBatchCalls} calls`);
  const call =
    count === SINGLE_CALL
      ? readCall(reader)
      : Array.from({ length: count }, () => readCall(reader));
  reader.end();
  return call;
}

function readCall(reader: DataReader): PlainCall {
  return { path: reader.name(), input: reader.value() };
}

function plainCall({ path, input }: Call): PlainCall {
  return { path, input: transientData(input) };
}
