// Everything that servers send to each other: the messages of Raft, calls that a follower passes on
// to its leader, and hellos. The core receives only the messages of Raft. The driver handles the
// others.

import type { Message as RaftMessage } from "@quorate/core";
import {
  type FieldsByType,
  type FieldsOf,
  findMalformedField,
  findMismatch,
  headerFields as raftHeaderFields,
  type Malformed,
  raftMessageFields,
} from "@quorate/core/internal";

type Header = Pick<RaftMessage, "from" | "to" | "term">;

/** A call for the receiver, which leads as far as the sender knows. */
export type CallRequest = Header & {
  readonly type: "callRequest";
  /** Chosen by the sender. */
  readonly requestId: number;
  readonly data: Uint8Array;
};

/** The answer to a call. It may get lost like every message. */
export type CallResponse = Header & {
  readonly type: "callResponse";
  readonly requestId: number;
  readonly data: Uint8Array;
};

/**
 * Introduces the sender: its cluster id, its store and its addresses. A driver accepts other
 * messages only from a sender whose hello it has checked.
 */
export type Hello = Header & {
  readonly type: "hello";
  /** As the driver encodes it. */
  readonly data: Uint8Array;
};

type Stamped = {
  /**
   * Links a message to a hello of its sender. It differs between processes, and between the
   * generations of a store. Drivers set it; transports and codecs only carry it.
   */
  readonly stamp?: number | undefined;
};

type UnstampedMessage = RaftMessage | CallRequest | CallResponse | Hello;

/** Everything that a server can receive from another one. */
export type Message = UnstampedMessage & Stamped;

/** The discriminator of `Message`. */
export type MessageType = Message["type"];

/** A message with the identity of its sender. Every message on the wire is inside an envelope. */
export type Envelope = {
  readonly clusterName: string;
  /**
   * The Raft group within the cluster. Always 0 at present; part of the format so that several groups can be supported later.
   */
  readonly groupId: number;
  /** Incarnation of the sender's store. */
  readonly incarnation: string;
  readonly message: Message;
};

/** The fields of every message besides `type`. */
export const headerFields: FieldsOf<Header & Stamped, never> = {
  ...raftHeaderFields,
  stamp: "count?",
};

/** The fields of every type of message, in the order of the binary format. */
export const messageFields: FieldsByType<UnstampedMessage> = {
  ...raftMessageFields,
  callRequest: { requestId: "count", data: "bytes" },
  callResponse: { requestId: "count", data: "bytes" },
  hello: { data: "bytes" },
};

/** The fields of an envelope besides its message. */
export const envelopeFields: FieldsOf<Envelope, "message"> = {
  clusterName: "name",
  groupId: "count",
  incarnation: "name",
};

/** Returns the first invalid field of an envelope, or undefined if it is well-formed. Accepts any value. */
export function findMalformed(envelope: unknown): Malformed | undefined {
  if (typeof envelope !== "object" || envelope === null)
    return { field: "envelope", problem: "is not an object" };
  // Any object can be read as a record of unknown values.
  const values = envelope as Readonly<Record<string, unknown>>;
  const { message } = values;
  if (typeof message !== "object" || message === null)
    return { field: "message", problem: "is not an object" };
  return (
    findMismatch(values, envelopeFields) ?? findMalformedField(message, messageFields, headerFields)
  );
}

/** Returns true for a message that the core takes: everything but calls and hellos. */
export function isRaftMessage(message: Message): message is RaftMessage {
  return Object.hasOwn(raftMessageFields, message.type);
}
