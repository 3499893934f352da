// Describes every message's fields as data, so that codecs don't need separate code for each
// message type. The compiler checks these tables against the types in ../message.ts.

import {
  type FieldsByType,
  type FieldsOf,
  findMalformedField,
  findMismatch,
  headerFields as raftHeaderFields,
  type Malformed,
  raftMessageFields,
} from "@quorate/core/internal";
import type { Envelope, Header, Stamped, UnstampedMessage } from "../message.ts";

/** The fields common to all messages, not including `type`. */
export const headerFields: FieldsOf<Header & Stamped, never> = {
  ...raftHeaderFields,
  stamp: "count?",
};

/**
 * The fields specific to each message type. Don't reorder them, because binary formats depend on
 * the order.
 */
export const messageFields: FieldsByType<UnstampedMessage> = {
  ...raftMessageFields,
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

/** Like `findMalformed`, but only checks the fields common to all messages. */
export function findMalformedHeader(envelope: Envelope): Malformed | undefined {
  const { message } = envelope;
  if (!Object.hasOwn(messageFields, message.type)) {
    return { field: "type", problem: "is not a known message type" };
  }
  return findMismatch(envelope, envelopeFields) ?? findMismatch(message, headerFields);
}
