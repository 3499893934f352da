// The requests that callers send to the leader, and their bytes. Requests are not written to the
// log. The parts in brackets are optional.
//
//   call      kind and flags · [clearedStarts] · engine · [limit] · [number] · [key · began] ·
//             [traces] · body
//   traces    number of calls · the traceparent of each call, or an empty string
//   number    session · secret · sequence · acknowledged
//   session   kind · [session · secret] · [acknowledged]

import { schema } from "@quorate/contracts/adapter-kit";
import { Decoder } from "../data/decoder.ts";
import { bytesOf, type Encoder } from "../data/encoder.ts";
import { decodeBundle, maxBundleCalls } from "./bundle.ts";
import { type Call, type CallBatch, copyCallOrBatch, decodeBody, writeBody } from "./call.ts";

/** The id of a session, and the secret that proves that the caller has opened it. */
export type SessionName = { readonly session: number; readonly secret: string };

/** The number of a call in its session. The result is stored until the caller acknowledges it. */
export type RequestId = SessionName & {
  /** The first call of a session has the number 1. */
  readonly sequence: number;
  /** The first sequence number whose result the caller still needs. */
  readonly acknowledgedBelow: number;
};

/** Identifies a call, so that a retry gets the first result and has no second effect. */
export type CallIdentity = PoisonMarks & {
  readonly requestId?: RequestId | undefined;
  /** An idempotency key of 1 to 128 bytes. Its result is kept for the time `keyWindowMs`. */
  readonly key?: string | undefined;
  /** For a call with a key: the `elapsedMs` at which it began, or an earlier one. Default 0. */
  readonly beganMs?: number | undefined;
};

/** The evidence of a caller for the guard against poison commands, which runs on the leader. */
export type PoisonMarks = {
  /**
   * True if an earlier attempt may have reached a leader that did not respond. The call itself may
   * have stopped that leader, so the next leader runs it with a time limit.
   */
  readonly isRetry?: boolean;
  /**
   * True if two attempts got no response. Only then may a leader reject the call as poison without
   * running it.
   */
  readonly wasLostTwice?: boolean;
  /**
   * The retries that a leader has started without harm: the highest `details.clearedStarts` in the
   * errors of earlier attempts.
   */
  readonly clearedStarts?: number;
};

/** A request to run a call. Only the engine with the number `engine` reads `body`. */
export type CallRequest = CallIdentity & {
  readonly type: "call";
  readonly engine: number;
  readonly body: Uint8Array;
  /** True if `body` is a bundle of several calls, as `bundle.ts` describes. */
  readonly isBundle?: boolean | undefined;
  /**
   * The caller's span, or one for each call of a bundle. They are not part of the body, because a
   * retry under the same key may belong to another trace.
   */
  readonly traceparents?: readonly (string | undefined)[] | undefined;
  /**
   * For how many milliseconds the call may block the leader. Calls of tables have no such limit. It
   * is not part of the body, because a retry under the same key may have another limit.
   */
  readonly limitMs?: number | undefined;
  /**
   * True if a follower must forward the request in a message of its own, because the other
   * requests may wait for it. This field is not sent.
   */
  readonly travelsAlone?: boolean | undefined;
  /**
   * True if the caller holds a lock of the engine. Its node accepts the request even if too many
   * calls wait, because those calls wait for that lock. This field is not sent.
   */
  readonly holdsLock?: boolean | undefined;
};

export type Request =
  | CallRequest
  | { readonly type: "openSession" }
  | (SessionName & { readonly type: "keepSession"; readonly acknowledgedBelow: number })
  | (SessionName & { readonly type: "closeSession" });

/** The number of the engine for tables. */
export const TABLES = 0;

const MAX_KEY_BYTES = 128;
const TRACEPARENT_LENGTH = 55;

const kinds = { call: 0x40, openSession: 0x20, keepSession: 0x21, closeSession: 0x22 } as const;
/** The bits that are added to the kind of a call. */
const flags = {
  requestId: 1,
  keyed: 2,
  retry: 4,
  bundle: 8,
  lostTwice: 16,
  cleared: 32,
  traced: 128,
  all: 0b1011_1111,
} as const;

const utf8 = new TextEncoder();

/** Accepts an idempotency key. Nodes and clients check the keys of their users with it. */
export const keySchema: schema.Schema = schema.is(
  `a string of 1 to ${MAX_KEY_BYTES} bytes`,
  (key) => typeof key === "string" && isKey(key),
);

/**
 * Returns the bytes of a request for a call or a batch. Without a request id or a key in `name`, a
 * retry takes effect again. Throws `QUORATE_INPUT_INVALID/notPlainData`.
 */
export function encodeCall(
  call: Call | CallBatch,
  name: CallIdentity & Pick<CallRequest, "traceparents"> = {},
): Uint8Array {
  const plain = copyCallOrBatch(call);
  return bytesOf((writer) => {
    writeCallHeader(writer, TABLES, name);
    writeBody(writer, plain);
  });
}

/**
 * Reads a request with a single call, such as a query. Throws
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function decodeCall(bytes: Uint8Array): Call {
  const request = decodeRequest(bytes);
  if (request.type === "call" && request.engine === TABLES && !request.isBundle) {
    const call = decodeBody(request.body);
    if ("path" in call) return withHeader(call, request);
  }
  return new Decoder(bytes).fail("expected a single call");
}

/**
 * Returns the calls to tables in a request: a call, a batch, the calls of a bundle, or none. Throws
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function callsOf(request: Request): readonly (Call | CallBatch)[] {
  if (request.type !== "call" || request.engine !== TABLES) return [];
  const bodies = request.isBundle ? decodeBundle(request.body) : [request.body];
  return bodies.map((body) => decodeBody(body));
}

/** Returns the `traceparents` of a request that is no bundle. */
export function traceparentsOf(traceparent: string | undefined): CallRequest["traceparents"] {
  return traceparent === undefined ? undefined : [traceparent];
}

/** Returns the most bytes that tracing adds to a request. */
export function traceBytesOf({ traceparents }: Pick<CallRequest, "traceparents">): number {
  return (traceparents?.length ?? 0) * (TRACEPARENT_LENGTH + 5);
}

/** Returns true for the request of a bundle, without decoding it. */
export function isBundleRequest(bytes: Uint8Array): boolean {
  const first = bytes[0] ?? 0;
  return isCall(first) && (first & flags.bundle) !== 0;
}

/**
 * Returns the bytes of a call's first attempt, marked as a retry. A session request is returned
 * unchanged.
 */
export function markRetry(bytes: Uint8Array, marks: PoisonMarks): Uint8Array {
  const [first = 0] = bytes;
  if (!isCall(first)) return bytes;
  return bytesOf((writer) => {
    writeFlags(writer, first | flags.retry, marks);
    writer.raw(bytes.subarray(1));
  });
}

/** Returns the bytes of a call, or of a request about a session. */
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

/**
 * Reads a request. Its body shares the memory of `bytes`. Throws
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function decodeRequest(bytes: Uint8Array): Request {
  const reader = new Decoder(bytes);
  const first = reader.byte();
  if (isCall(first)) return readCallRequest(reader, first);
  const request = readSessionRequest(reader, first);
  reader.end();
  return request;
}

function withHeader(call: Call, { isRetry, traceparents }: CallRequest): Call {
  const marked: Call = isRetry ? { ...call, isRetry: true } : call;
  const traceparent = traceparents?.[0];
  return traceparent === undefined ? marked : { ...marked, traceparent };
}

function writeCallHeader(
  writer: Encoder,
  engine: number,
  name: CallIdentity & Pick<CallRequest, "isBundle" | "limitMs" | "traceparents">,
): void {
  const { requestId, key, traceparents, isRetry = false, isBundle = false } = name;
  let first: number = kinds.call;
  if (requestId !== undefined) first |= flags.requestId;
  if (key !== undefined) first |= flags.keyed;
  if (isRetry) first |= flags.retry;
  if (isBundle) first |= flags.bundle;
  if (traceparents !== undefined) first |= flags.traced;
  writeFlags(writer, first, name);
  writer.value(engine);
  if (engine !== TABLES) writer.value(name.limitMs);
  if (requestId !== undefined) {
    writer.values(
      requestId.session,
      requestId.secret,
      requestId.sequence,
      requestId.acknowledgedBelow,
    );
  }
  if (key !== undefined) writer.values(key, name.beganMs ?? 0);
  if (traceparents !== undefined) {
    writer.values(traceparents.length, ...traceparents.map((each) => each ?? ""));
  }
}

/** Writes the first byte of a call, with what its earlier attempts have shown. */
function writeFlags(
  writer: Encoder,
  otherFlags: number,
  { wasLostTwice, clearedStarts = 0 }: PoisonMarks,
): void {
  let first = otherFlags;
  if (wasLostTwice === true) first |= flags.lostTwice;
  if (clearedStarts > 0) first |= flags.cleared;
  writer.byte(first);
  if (clearedStarts > 0) writer.value(clearedStarts);
}

function readCallRequest(reader: Decoder, first: number): CallRequest {
  const clearedStarts = (first & flags.cleared) === 0 ? 0 : reader.wholeNumber(1);
  const engine = reader.wholeNumber(0);
  const limit = engine === TABLES ? undefined : reader.value();
  const requestId = (first & flags.requestId) === 0 ? undefined : readRequestId(reader);
  const key = (first & flags.keyed) === 0 ? undefined : reader.string();
  if (key !== undefined && !isKey(key)) {
    reader.fail(`expected a key of 1 to ${MAX_KEY_BYTES} bytes`);
  }
  const beganMs = key === undefined ? undefined : reader.wholeNumber(0);
  const traceparents = (first & flags.traced) === 0 ? undefined : readTraceparents(reader);
  const isRetry = (first & flags.retry) !== 0;
  const isBundle = (first & flags.bundle) !== 0;
  const wasLostTwice = (first & flags.lostTwice) !== 0;
  const body = reader.rest();
  return {
    type: "call",
    engine,
    requestId,
    key,
    beganMs,
    isRetry,
    wasLostTwice,
    clearedStarts,
    isBundle,
    traceparents,
    limitMs: typeof limit === "number" ? limit : undefined,
    body,
  };
}

/** Ignores a traceparent of another format, because tracing must not fail a call. */
function readTraceparents(reader: Decoder): (string | undefined)[] {
  const count = reader.wholeNumber(1);
  if (count > maxBundleCalls) reader.fail(`more than ${maxBundleCalls} traces`);
  return Array.from({ length: count }, () => {
    const traceparent = reader.string();
    return traceparent.length === TRACEPARENT_LENGTH ? traceparent : undefined;
  });
}

function readRequestId(reader: Decoder): RequestId {
  return {
    session: reader.wholeNumber(1),
    secret: reader.string(),
    sequence: reader.wholeNumber(1),
    acknowledgedBelow: reader.wholeNumber(1),
  };
}

function readSessionRequest(reader: Decoder, kind: number): Request {
  switch (kind) {
    case kinds.openSession:
      return { type: "openSession" };
    case kinds.keepSession:
      return {
        type: "keepSession",
        session: reader.wholeNumber(1),
        secret: reader.string(),
        acknowledgedBelow: reader.wholeNumber(1),
      };
    case kinds.closeSession:
      return { type: "closeSession", session: reader.wholeNumber(1), secret: reader.string() };
    default:
      return reader.fail(`unknown kind of request ${kind}`);
  }
}

function isCall(first: number): boolean {
  return (first & ~flags.all) === kinds.call;
}

function isKey(key: string): boolean {
  if (key === "" || !key.isWellFormed()) return false;
  // A code unit takes at most three bytes, so a short key need not be encoded to be measured.
  return 3 * key.length <= MAX_KEY_BYTES || utf8.encode(key).length <= MAX_KEY_BYTES;
}
