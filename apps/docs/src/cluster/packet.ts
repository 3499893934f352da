// Defines a message in flight between two nodes, and classifies it for display.
import type { Message } from "@quorate/core";

export interface Packet {
  readonly id: number;
  readonly message: Message;
  /** Virtual time, in milliseconds. */
  readonly sentAt: number;
  /** When the packet was dropped, or undefined if it's still in flight. */
  readonly lostAt?: number;
}

/** Unlike the core's message types, these kinds distinguish acceptances from rejections. */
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
      throw new Error(
        `unexpected message type "${message.type}"; the simulated cluster should never send it`,
      );
  }
}
