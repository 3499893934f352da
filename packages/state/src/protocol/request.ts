// The requests that callers send to the leader, and their bytes. They do not enter the log.
//
//   kind and flags of a call · engine · [session · secret · sequence · acknowledged] · [key] · body
//   kind of a session request · [session · secret] · [acknowledged]

import { checkArgument, shape } from "@quorate/contracts/internal";
import { decodeBundle } from "./bundle.ts";
import { type Call, copyCallOrBatch, decodeBody, writeBody } from "./call.ts";
import { bytesOf, DataReader, type DataWriter } from "../data/encoding.ts";

/** A session, and the proof that the caller has opened it. */
export type SessionName = { readonly session: number; readonly secret: string };

/** A number in the caller's session. Its answer is kept until the caller acknowledges it. */
export type NumberedCall = SessionName & {
  /** From 1 on. */
  readonly sequence: number;
  /** The first sequence number whose answer the caller still needs. */
  readonly acknowledgedBelow: number;
};

/** Identifies a call, so that a repetition gets the first answer and has no second effect. */
export type CallName = {
  readonly numbered?: NumberedCall | undefined;
  /** An idempotency key of 1 to 128 bytes. Its answer is kept for the time `keyWindowMs`. */
  readonly key?: string | undefined;
  /**
   * True if an earlier attempt may have reached a leader that did not answer. The call itself may
   * have stopped that leader, so the next one runs it with precautions.
   */
  readonly isRetry?: boolean;
  /** True if two attempts got no answer. Only then may a leader abandon the call without a run. */
  readonly wasLostTwice?: boolean;
};

/** A request to run a call. Only the engine with the number `engine` reads `body`. */
export type CallRequest = CallName & {
  readonly type: "call";
  readonly engine: number;
  readonly body: Uint8Array;
  /** True if `body` holds the bodies of several calls: see `bundle.ts`. */
  readonly isBundle?: boolean | undefined;
};

export type Request =
  | CallRequest
  | { readonly type: "openSession" }
  | (SessionName & { readonly type: "keepSession"; readonly acknowledgedBelow: number })
  | (SessionName & { readonly type: "closeSession" });

/** The number of the engine for tables. */
export const TABLES = 0;

const MAX_KEY_BYTES = 128;

const kinds = { call: 0x40, openSession: 0x20, keepSession: 0x21, closeSession: 0x22 } as const;
/** Added to the kind of a call. */
const flags = { numbered: 1, keyed: 2, retry: 4, bundle: 8, lostTwice: 16, all: 31 } as const;

const utf8 = new TextEncoder();

export const keyShape: shape.Shape = shape.is(
  `a string of 1 to ${MAX_KEY_BYTES} bytes`,
  (key) => typeof key === "string" && isKey(key),
);
const nameShape = shape.object({ key: shape.optional(keyShape) });

/**
 * Returns the bytes of a request for a call, or for a batch of calls. Without a name, a repetition
 * takes effect again. Throws `QUORATE_DATA_INVALID` or `QUORATE_ARGUMENT_INVALID`.
 */
export function encodeCall(call: Call | readonly Call[], name: CallName = {}): Uint8Array {
  checkArgument(nameShape, "name", name);
  const plain = copyCallOrBatch(call);
  return bytesOf((writer) => {
    writeCallHeader(writer, TABLES, name);
    writeBody(writer, plain);
  });
}

/** Reads a single call, such as that of a query. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeCall(bytes: Uint8Array): Call {
  const call = decodeCallOrBatch(bytes);
  return "path" in call ? call : new DataReader(bytes).fail("a single call expected");
}

/** Returns the call or the batch that `encodeCall` was given. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeCallOrBatch(bytes: Uint8Array): Call | readonly Call[] {
  const request = decodeRequest(bytes);
  if (request.type === "call" && request.engine === TABLES && !request.isBundle) {
    return decodeBody(request.body);
  }
  return new DataReader(bytes).fail("a call expected");
}

/** Returns the calls in a request: one, several, or none. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeCalls(bytes: Uint8Array): readonly Call[] {
  const request = decodeRequest(bytes);
  if (request.type !== "call" || request.engine !== TABLES) return [];
  const bodies = request.isBundle ? decodeBundle(request.body) : [request.body];
  return bodies.flatMap((body) => decodeBody(body));
}

export function isBundleRequest(bytes: Uint8Array): boolean {
  const first = bytes[0] ?? 0;
  return isCall(first) && (first & flags.bundle) !== 0;
}

/**
 * Returns the bytes of the same request with `isRetry`. Other requests than calls are unchanged.
 */
export function markRetry(bytes: Uint8Array, wasLostTwice: boolean): Uint8Array {
  const [first = 0] = bytes;
  if (!isCall(first)) return bytes;
  const marked = new Uint8Array(bytes);
  marked[0] = first | flags.retry | (wasLostTwice ? flags.lostTwice : 0);
  return marked;
}

export function encodeRequest(request: Request): Uint8Array {
  return bytesOf((writer) => {
    if (request.type === "call") {
      writeCallHeader(writer, request.engine, request);
      writer.raw(request.body);
      return;
    }
    writer.byte(kinds[request.type]);
    if (request.type !== "openSession") writer.values(request.session, request.secret);
    if (request.type === "keepSession") writer.value(request.acknowledgedBelow);
  });
}

/** Reads a request. Its body shares the memory of `bytes`. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeRequest(bytes: Uint8Array): Request {
  const reader = new DataReader(bytes);
  const first = reader.byte();
  if (isCall(first)) return readCallRequest(reader, first);
  const request = readSessionRequest(reader, first);
  reader.end();
  return request;
}

function writeCallHeader(
  writer: DataWriter,
  engine: number,
  name: CallName & Pick<CallRequest, "isBundle">,
): void {
  const { numbered, key, isRetry = false, isBundle = false } = name;
  let first: number = kinds.call;
  if (numbered !== undefined) first |= flags.numbered;
  if (key !== undefined) first |= flags.keyed;
  if (isRetry) first |= flags.retry;
  if (name.wasLostTwice === true) first |= flags.lostTwice;
  if (isBundle) first |= flags.bundle;
  writer.byte(first);
  writer.value(engine);
  if (numbered !== undefined) {
    writer.values(numbered.session, numbered.secret, numbered.sequence, numbered.acknowledgedBelow);
  }
  if (key !== undefined) writer.value(key);
}

function readCallRequest(reader: DataReader, first: number): CallRequest {
  const engine = reader.wholeNumber(0);
  const numbered = (first & flags.numbered) === 0 ? undefined : readNumber(reader);
  const key = (first & flags.keyed) === 0 ? undefined : reader.text();
  if (key !== undefined && !isKey(key))
    reader.fail(`a key of 1 to ${MAX_KEY_BYTES} bytes expected`);
  const isRetry = (first & flags.retry) !== 0;
  const isBundle = (first & flags.bundle) !== 0;
  const wasLostTwice = (first & flags.lostTwice) !== 0;
  const body = reader.rest();
  return { type: "call", engine, numbered, key, isRetry, wasLostTwice, isBundle, body };
}

function readNumber(reader: DataReader): NumberedCall {
  return {
    session: reader.wholeNumber(1),
    secret: reader.text(),
    sequence: reader.wholeNumber(1),
    acknowledgedBelow: reader.wholeNumber(1),
  };
}

function readSessionRequest(reader: DataReader, kind: number): Request {
  switch (kind) {
    case kinds.openSession:
      return { type: "openSession" };
    case kinds.keepSession:
      return {
        type: "keepSession",
        session: reader.wholeNumber(1),
        secret: reader.text(),
        acknowledgedBelow: reader.wholeNumber(1),
      };
    case kinds.closeSession:
      return { type: "closeSession", session: reader.wholeNumber(1), secret: reader.text() };
    default:
      return reader.fail(`unknown kind of request ${kind}`);
  }
}

function isCall(first: number): boolean {
  return (first & ~flags.all) === kinds.call;
}

function isKey(key: string): boolean {
  if (key === "" || !key.isWellFormed()) return false;
  // A code unit takes at most three bytes.
  return 3 * key.length <= MAX_KEY_BYTES || utf8.encode(key).length <= MAX_KEY_BYTES;
}
