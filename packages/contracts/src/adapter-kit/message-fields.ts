// The fields of all messages as data, so that a codec needs no code for each type of message. The
// compiler checks these tables against the types in ../message.ts.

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

/** The fields that every message has, except `type`. */
export const headerFields: FieldsOf<Header & Stamped, never> = {
  ...raftHeaderFields,
  stamp: "count?",
};

/** The other fields of each type of message. Binary formats depend on their order. */
export const messageFields: FieldsByType<UnstampedMessage> = {
  ...raftMessageFields,
  callRequest: { requestId: "count", data: "bytes" },
  callResponse: { requestId: "count", commitIndex: "count", commitTerm: "count", data: "bytes" },
  announcement: { data: "bytes" },
};

/** The fields of an envelope, except `message`. */
export const envelopeFields: FieldsOf<Envelope, "message"> = {
  clusterName: "name",
  incarnation: "name",
};

/** Returns the first invalid field of any value, or undefined for a well-formed envelope. */
export function findMalformed(envelope: unknown): Malformed | undefined {
  if (typeof envelope !== "object" || envelope === null) {
    return { field: "envelope", problem: "is not an object" };
  }
  // Any object can be read as a record of unknown values.
  const values = envelope as Readonly<Record<string, unknown>>;
  const { message } = values;
  if (typeof message !== "object" || message === null) {
    return { field: "message", problem: "is not an object" };
  }
  return (
    findMismatch(values, envelopeFields) ?? findMalformedField(message, messageFields, headerFields)
  );
}

/** Like `findMalformed`, but checks only the fields that all messages have. */
export function findMalformedHeader(envelope: Envelope): Malformed | undefined {
  const { message } = envelope;
  if (!Object.hasOwn(messageFields, message.type)) {
    return { field: "type", problem: "is not a known type of message" };
  }
  return findMismatch(envelope, envelopeFields) ?? findMismatch(message, headerFields);
}
