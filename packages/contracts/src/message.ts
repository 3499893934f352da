// Defines the messages that nodes exchange: Raft messages, calls forwarded from a follower to the
// leader, and announcements. Only Raft messages are passed to the core; the node handles the rest
// itself.

import type { Message as RaftMessage } from "@quorate/core";

export type Header = Pick<RaftMessage, "from" | "to" | "term">;

/** A call that's being forwarded to the node that the sender believes is the leader. */
export type PeerCallRequest = Header & {
  readonly type: "callRequest";
  /** An ID chosen by the sender and echoed in the response. */
  readonly requestId: number;
  readonly data: Uint8Array;
};

/** The response to a `PeerCallRequest`. Like every message, it may be lost. */
export type PeerCallResponse = Header & {
  readonly type: "callResponse";
  readonly requestId: number;
  /** The index and term of the last entry that the sender knows is committed. */
  readonly commitIndex: number;
  readonly commitTerm: number;
  readonly data: Uint8Array;
};

/**
 * Checks that calls can reach a peer, without involving its application. The response uses the
 * control lane, so that a leader that's busy replicating doesn't look unreachable.
 */
type Ping = Header & { readonly type: "pingRequest"; readonly requestId: number };
type Pong = Header & { readonly type: "pingResponse"; readonly requestId: number };

/**
 * Introduces a node to a peer by giving its cluster ID, store and addresses. A node doesn't accept
 * any other messages from a sender until it has verified the sender's announcement.
 */
export type Announcement = Header & {
  readonly type: "announcement";
  /** The payload, which is encoded by the node and opaque to transports and codecs. */
  readonly data: Uint8Array;
};

export type Stamped = {
  /**
   * Ties a message to one of its sender's announcements. Each process and each generation of a
   * store has a different stamp. It's set by the node, so transports and codecs only need to pass
   * it through.
   */
  readonly stamp?: number | undefined;
};

export type PeerMessage = PeerCallRequest | PeerCallResponse | Ping | Pong;
export type UnstampedMessage = RaftMessage | PeerMessage | Announcement;

/** Any message that a node can receive from another node. */
export type Message = UnstampedMessage & Stamped;

/** The possible values of a message's `type` field. */
export type MessageType = Message["type"];

/**
 * Wraps a message with its sender's identity. Every message is sent over the wire in an envelope.
 */
export type Envelope = {
  readonly clusterName: string;
  /** The incarnation of the sender's store. */
  readonly incarnation: string;
  readonly message: Message;
};
