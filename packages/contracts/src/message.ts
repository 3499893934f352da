// Everything that servers send to each other: the messages of Raft, calls, which a follower passes on to its leader, and checks of
// stores, which find older copies. The core receives only the messages of Raft: the driver handles the others.

import type { Message as RaftMessage } from "@quorate/core";
import {
  type FieldsByType,
  type FieldsOf,
  findMalformedField,
  findMismatch,
  type Malformed,
  raftMessageFields,
} from "@quorate/core/message-fields";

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

/** Asks whether the sender's store continues what the receiver knows of it. Drivers exchange this before any message of Raft. */
export type StoreCheckRequest = Header & {
  readonly type: "storeCheckRequest";
  /** The history of the sender's store, as its driver writes it. */
  readonly history: Uint8Array;
};

/** The answer to a check. A confirmation leaves only when the receiver has stored what it confirms. */
export type StoreCheckResponse = Header & {
  readonly type: "storeCheckResponse";
  /** The generation and the run that the request named. */
  readonly generation: number;
  readonly run: number;
  /** False: the store lacks something that the receiver knows of it, so it is an older copy. */
  readonly isContinued: boolean;
};

/** Everything that a server can receive from another one. */
export type Message =
  | RaftMessage
  | CallRequest
  | CallResponse
  | StoreCheckRequest
  | StoreCheckResponse;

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

/** The fields of every type of message, in the order of the binary format. */
export const messageFields: FieldsByType<Message> = {
  ...raftMessageFields,
  callRequest: { requestId: "count", data: "bytes" },
  callResponse: { requestId: "count", data: "bytes" },
  storeCheckRequest: { history: "bytes" },
  storeCheckResponse: { generation: "count", run: "count", isContinued: "flag" },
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
  return findMismatch(values, envelopeFields) ?? findMalformedField(message, messageFields);
}

/** Returns true for a message that the core takes: everything but calls and checks of stores. */
export function isRaftMessage(message: Message): message is RaftMessage {
  return Object.hasOwn(raftMessageFields, message.type);
}
