// The messages between nodes: those of Raft, calls that a follower forwards to its leader, and
// announcements. The core receives only the messages of Raft. The node handles calls and
// announcements itself.

import type { Message as RaftMessage } from "@quorate/core";

export type Header = Pick<RaftMessage, "from" | "to" | "term">;

/** A call that the sender forwards to the node that it takes for the leader. */
export type PeerCallRequest = Header & {
  readonly type: "callRequest";
  /** Chosen by the sender. The response carries the same id. */
  readonly requestId: number;
  readonly data: Uint8Array;
};

/** The response to a `PeerCallRequest`. Like every message, it may be lost. */
export type PeerCallResponse = Header & {
  readonly type: "callResponse";
  readonly requestId: number;
  /** The index and the term of the last entry that the sender knows to be committed. */
  readonly commitIndex: number;
  readonly commitTerm: number;
  readonly data: Uint8Array;
};

/**
 * Introduces the sender with its cluster id, its store and its addresses. A node accepts other
 * messages from a sender only after it has checked the announcement of that sender.
 */
export type Announcement = Header & {
  readonly type: "announcement";
  /** Encoded by the node. Transports and codecs do not interpret it. */
  readonly data: Uint8Array;
};

export type Stamped = {
  /**
   * Links the message to an announcement of its sender. The stamp differs between processes, and
   * between the generations of a store. Nodes set it; transports and codecs only carry it.
   */
  readonly stamp?: number | undefined;
};

export type UnstampedMessage = RaftMessage | PeerCallRequest | PeerCallResponse | Announcement;

/** Any message that a node can receive from another node. */
export type Message = UnstampedMessage & Stamped;

/** The discriminator of `Message`. */
export type MessageType = Message["type"];

/** A message with the identity of its sender. Every message on the wire is inside an envelope. */
export type Envelope = {
  readonly clusterName: string;
  /** The incarnation of the sender's store. */
  readonly incarnation: string;
  readonly message: Message;
};
