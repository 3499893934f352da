// The notation of calls: the bytes that a caller sends are the bytes that the log holds.
//
//   kind (one byte) · the name of the call, if it has one · definition.command · input
//   kind of a batch · its name, if it has one · the number of calls · command and input of each

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { type Data, transientData } from "./data.ts";
import { bytesOf, DataReader } from "./encoding.ts";

/** Identifies a call, so that a repetition gets the first answer instead of taking effect again. */
export type CallName =
  /** A number in the caller's session. The answer is kept until the caller acknowledges it. */
  | {
      /** The answer to `encodeOpenSession`. */
      readonly session: number;
      /** From 1 on. */
      readonly sequence: number;
      /** The first sequence number whose answer the caller still needs. */
      readonly acknowledgedBelow: number;
    }
  /** An idempotency key. The answer is kept for the time `keyWindowMs`. */
  | { readonly key: string };

/** A call of a command or query. */
export type Call = {
  /** The definition's name in the state, a dot, and the name of the command or query: `counters.add`. */
  readonly path: string;
  /** Plain data. */
  readonly input?: unknown;
};

/** A call as the log holds it. */
export type LoggedCall = { readonly path: string; readonly input: Data | undefined };

/** The most calls in a batch. A server applies them without a pause. */
export const maxBatchCalls = 1000;

/** An entry of the log. */
export type Entry =
  | ({ readonly type: "call"; readonly name: CallName | undefined } & LoggedCall)
  | {
      readonly type: "batch";
      readonly name: CallName | undefined;
      readonly calls: readonly LoggedCall[];
    }
  | { readonly type: "openSession" }
  | { readonly type: "keepSession"; readonly session: number; readonly acknowledgedBelow: number }
  | { readonly type: "closeSession"; readonly session: number }
  | { readonly type: "restore"; readonly restoredAt: number }
  /** Facts that the leader adds: the time, and now and then the rules. */
  | {
      readonly type: "conditions";
      readonly now: number;
      readonly termMs: number;
      readonly rules: Data | undefined;
      /** True if the leader saw no rules in force. */
      readonly areFirstRules: boolean;
    };

type PathFilter = (path: string) => boolean;
const everyPath: PathFilter = () => true;

const kind = {
  call: 0x11,
  sessionCall: 0x12,
  keyedCall: 0x13,
  open: 0x14,
  keep: 0x15,
  close: 0x16,
  conditions: 0x17,
};
const RESTORE = 0x18;
/** Added to the kind of a call, it gives the kind of a batch with such a name. */
const BATCH = 8;
/** Kinds of later versions: a server that does not know one must stop, not refuse what others apply. */
const reserved = { from: 0x10, to: 0x1f };

const callShape = shape.is(
  "a call or an array of calls",
  (call) => typeof call === "object" && call !== null && ("path" in call || Array.isArray(call)),
);
const nameShape = shape.is(
  "the name of a call",
  (name) =>
    name === undefined ||
    (typeof name === "object" && name !== null && ("session" in name || "key" in name)),
);

/** Returns the bytes of a call, or of a batch of calls. Without a name, a repetition takes effect again. Throws `QUORATE_DATA_INVALID`. */
export function encodeCall(call: Call | readonly Call[], name?: CallName): Uint8Array {
  checkArgument(callShape, "call", call);
  checkArgument(nameShape, "name", name);
  const batch = "path" in call ? 0 : BATCH;
  const calls = ("path" in call ? [call] : call).map(loggedCall);
  return bytesOf((writer) => {
    if (name === undefined) writer.byte(kind.call + batch);
    else if ("key" in name) {
      writer.byte(kind.keyedCall + batch);
      writer.value(name.key);
    } else {
      writer.byte(kind.sessionCall + batch);
      writer.values(name.session, name.sequence, name.acknowledgedBelow);
    }
    if (batch === BATCH) writer.value(calls.length);
    for (const { path, input } of calls) {
      writer.value(path);
      writer.value(input);
    }
  });
}

/** Reads a call, such as that of a query, without its name. Throws `QUORATE_BYTES_MALFORMED` for all other bytes. */
export function decodeCall(bytes: Uint8Array): Call {
  const reader = new DataReader(bytes);
  const entry = readEntry(reader, everyPath);
  if (entry?.type !== "call") return reader.fail("a call expected");
  reader.end();
  return { path: entry.path, input: entry.input };
}

/** Returns the calls in an entry: one, those of a batch, or none. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeCalls(bytes: Uint8Array): readonly Call[] {
  const entry = decodeEntry(bytes);
  if (entry?.type === "batch") return entry.calls;
  return entry?.type === "call" ? [entry] : [];
}

/** Returns the call or the batch that `encodeCall` was given, as a copy. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeCallOrBatch(bytes: Uint8Array): Call | readonly Call[] {
  const entry = decodeEntry(bytes);
  return entry?.type === "batch" ? entry.calls : decodeCall(bytes);
}

/** Returns a call that later changes of the given input do not affect. Throws `QUORATE_DATA_INVALID`. */
export function copyCall(call: Call): Call {
  checkArgument(callShape, "call", call);
  return typeof call.input === "object"
    ? { path: call.path, input: transientData(call.input) }
    : call;
}

/** Like `copyCall`, for a call or a batch, and also checks inputs that need no copy. Throws `QUORATE_DATA_INVALID`. */
export function copyCallOrBatch(call: Call | readonly Call[]): Call | readonly Call[] {
  checkArgument(callShape, "call", call);
  return "path" in call ? loggedCall(call) : call.map(loggedCall);
}

function loggedCall({ path, input }: Call): LoggedCall {
  return { path, input: transientData(input) };
}

/** Returns the bytes that open a session. The answer is its number. */
export function encodeOpenSession(): Uint8Array {
  return Uint8Array.of(kind.open);
}

/** Returns the bytes that keep a session which has nothing to send, and acknowledge answers. */
export function encodeKeepSession(session: number, acknowledgedBelow: number): Uint8Array {
  checkArgument(shape.number, "session", session);
  checkArgument(shape.number, "acknowledgedBelow", acknowledgedBelow);
  return encodeEntry(kind.keep, session, acknowledgedBelow);
}

/** Returns the bytes that end a session and discard its answers. */
export function encodeCloseSession(session: number): Uint8Array {
  checkArgument(shape.number, "session", session);
  return encodeEntry(kind.close, session);
}

/** Returns the bytes of the facts that a leader adds to the log. */
export function encodeConditions(
  { now, termMs }: { now: number; termMs: number },
  rules?: Data,
  areFirstRules = false,
): Uint8Array {
  return encodeEntry(kind.conditions, now, termMs, rules, areFirstRules);
}

/** Returns the entry that runs `onRestore` of all definitions. `restoredAt` counts ms since 1970. Callers cannot propose it. */
export function encodeRestore(restoredAt: number): Uint8Array {
  checkArgument(shape.number, "restoredAt", restoredAt);
  return encodeEntry(RESTORE, Math.max(0, Math.floor(restoredAt)));
}

function encodeEntry(first: number, ...values: readonly (Data | undefined)[]): Uint8Array {
  return bytesOf((writer) => {
    writer.byte(first);
    writer.values(...values);
  });
}

/**
 * Reads an entry. Throws `QUORATE_BYTES_MALFORMED`; returns undefined if a later version of this package wrote the entry.
 *
 * @param needsInput Selects commands by their path. The inputs of other commands are checked, but left undefined.
 */
export function decodeEntry(
  bytes: Uint8Array,
  needsInput: PathFilter = everyPath,
): Entry | undefined {
  const reader = new DataReader(bytes);
  const entry = readEntry(reader, needsInput);
  if (entry !== undefined) reader.end();
  return entry;
}

function readEntry(reader: DataReader, needsInput: PathFilter): Entry | undefined {
  const first = reader.byte();
  const read = first > kind.conditions ? readBatch : readCall;
  switch (first) {
    case kind.call:
    case kind.call + BATCH:
      return read(reader, undefined, needsInput);
    case kind.sessionCall:
    case kind.sessionCall + BATCH: {
      const session = reader.wholeNumber(1);
      const sequence = reader.wholeNumber(1);
      return read(
        reader,
        { session, sequence, acknowledgedBelow: reader.wholeNumber(1) },
        needsInput,
      );
    }
    case kind.keyedCall:
    case kind.keyedCall + BATCH:
      return read(reader, { key: reader.text() }, needsInput);
    case kind.open:
      return { type: "openSession" };
    case kind.keep:
      return {
        type: "keepSession",
        session: reader.wholeNumber(1),
        acknowledgedBelow: reader.wholeNumber(1),
      };
    case kind.close:
      return { type: "closeSession", session: reader.wholeNumber(1) };
    case kind.conditions:
      return {
        type: "conditions",
        now: reader.wholeNumber(0),
        termMs: reader.wholeNumber(0),
        rules: reader.value(),
        areFirstRules: reader.value() === true,
      };
    case RESTORE:
      return { type: "restore", restoredAt: reader.wholeNumber(0) };
    default:
      return first >= reserved.from && first <= reserved.to
        ? undefined
        : reader.fail(`unknown kind of entry ${first}`);
  }
}

function readBatch(reader: DataReader, name: CallName | undefined, needsInput: PathFilter): Entry {
  const count = reader.wholeNumber(1);
  if (count > maxBatchCalls) reader.fail(`a batch of more than ${maxBatchCalls} calls`);
  const calls: LoggedCall[] = [];
  while (calls.length < count) {
    const path = reader.name();
    calls.push({ path, input: needsInput(path) ? reader.value() : reader.skip() });
  }
  return { type: "batch", name, calls };
}

function readCall(reader: DataReader, name: CallName | undefined, needsInput: PathFilter): Entry {
  const path = reader.name();
  return { type: "call", name, path, input: needsInput(path) ? reader.value() : reader.skip() };
}
