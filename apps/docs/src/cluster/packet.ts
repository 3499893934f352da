// A message on its way between two nodes, and the name under which a reader sees it.
import type { Message } from "@quorate/core";

export interface Packet {
  readonly id: number;
  readonly message: Message;
  /** In milliseconds of the cluster's time. */
  readonly sentAt: number;
  /** Absent while the packet is in flight. */
  readonly lostAt?: number;
}

/** The kinds of message. Unlike the core's types, they distinguish a yes from a no. */
export const packetKinds = [
  "pre-vote request",
  "pre-vote",
  "vote request",
  "vote",
  "denial",
  "heartbeat",
  "heartbeat response",
  "append",
  "acknowledgement",
  "rejection",
  "snapshot",
  "read request",
  "read index",
] as const;

export type PacketKind = (typeof packetKinds)[number];

export function kindOf(message: Message): PacketKind {
  switch (message.type) {
    case "preVoteRequest":
      return "pre-vote request";
    case "preVoteResponse":
      return message.granted ? "pre-vote" : "denial";
    case "voteRequest":
      return "vote request";
    case "voteResponse":
      return message.granted ? "vote" : "denial";
    case "heartbeatRequest":
      return "heartbeat";
    case "heartbeatResponse":
      return "heartbeat response";
    case "appendRequest":
      return "append";
    case "appendResponse":
      return message.accepted ? "acknowledgement" : "rejection";
    case "snapshotRequest":
      return "snapshot";
    case "readIndexRequest":
      return "read request";
    case "readIndexResponse":
      return "read index";
    case "snapshotResponse":
    case "timeoutNow":
      throw new Error(`this cluster never sends a message of the type ${message.type}`);
  }
}
