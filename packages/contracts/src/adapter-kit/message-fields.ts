// Describes every message's fields as data, so that codecs don't need separate code for each
// message type. The compiler checks these tables against the types in ../message.ts.

import {
  type FieldsByType,
  type FieldsOf,
  findMalformedField,
  findMismatch,
  headerFields as raftHeaderFields,
  isId,
  type Malformed,
  raftMessageFields,
} from "@quorate/core/internal";
import type { Envelope, Header, Stamped, UnstampedMessage } from "../message.ts";
import type { UnknownEnvelope } from "./unknown-messages.ts";

/** The fields common to all messages, not including `type`. */
export const headerFields: FieldsOf<Header & Stamped, never> = {
  ...raftHeaderFields,
  stamp: "count?",
};

/**
 * The fields specific to each message type. Binary formats number the types and their fields in
 * this order, so only ever add to the end, and never remove one or reuse its position.
 */
export const messageFields: FieldsByType<UnstampedMessage> = {
  // Don't spread the core's table here, or a new Raft message would renumber the types below it.
  preVoteRequest: raftMessageFields.preVoteRequest,
  preVoteResponse: raftMessageFields.preVoteResponse,
  voteRequest: raftMessageFields.voteRequest,
  voteResponse: raftMessageFields.voteResponse,
  appendRequest: raftMessageFields.appendRequest,
  appendResponse: raftMessageFields.appendResponse,
  heartbeatRequest: raftMessageFields.heartbeatRequest,
  heartbeatResponse: raftMessageFields.heartbeatResponse,
  timeoutNow: raftMessageFields.timeoutNow,
  snapshotRequest: raftMessageFields.snapshotRequest,
  snapshotResponse: raftMessageFields.snapshotResponse,
  readIndexRequest: raftMessageFields.readIndexRequest,
  readIndexResponse: raftMessageFields.readIndexResponse,
  callRequest: { requestId: "count", data: "bytes" },
  callResponse: { requestId: "count", commitIndex: "count", commitTerm: "count", data: "bytes" },
  announcement: { data: "bytes" },
  pingRequest: { requestId: "count" },
  pingResponse: { requestId: "count" },
};

/** The envelope's own fields, not including `message`. */
export const envelopeFields: FieldsOf<Envelope, "message"> = {
  clusterName: "name",
  incarnation: "name",
};

/**
 * Validates an untrusted value as an envelope. Returns the first invalid field, or undefined if the
 * envelope is well formed.
 */
export function findMalformed(envelope: unknown): Malformed | undefined {
  if (typeof envelope !== "object" || envelope === null) {
    return { field: "envelope", problem: "is not an object" };
  }
  // The cast is safe because any object can be treated as a record of unknown values.
  const values = envelope as Readonly<Record<string, unknown>>;
  const { message } = values;
  if (typeof message !== "object" || message === null) {
    return { field: "message", problem: "is not an object" };
  }
  return (
    findMismatch(values, envelopeFields) ?? findMalformedField(message, messageFields, headerFields)
  );
}

/**
 * Returns the readable part of an untrusted value if it's a well-formed envelope except that its
 * message's type is unknown. Returns undefined for anything else.
 */
export function asUnknownEnvelope(value: unknown): UnknownEnvelope | undefined {
  const envelope = Object(value);
  const message = Object(envelope.message);
  if (!isId(message.type) || Object.hasOwn(messageFields, message.type)) return undefined;
  const mismatch = findMismatch(envelope, envelopeFields) ?? findMismatch(message, headerFields);
  if (mismatch !== undefined) return undefined;
  const { clusterName, incarnation } = envelope;
  const { from, to } = message;
  return { clusterName, incarnation, message: { type: undefined, from, to } };
}

/** Like `findMalformed`, but only checks the fields common to all messages. */
export function findMalformedHeader(envelope: Envelope): Malformed | undefined {
  const { message } = envelope;
  if (!Object.hasOwn(messageFields, message.type)) {
    return { field: "type", problem: "is not a known message type" };
  }
  return findMismatch(envelope, envelopeFields) ?? findMismatch(message, headerFields);
}
