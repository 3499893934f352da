// Describes each message between nodes in one line, under the type name that the core uses.

import type { Message } from "@quorate/contracts";
import type { Line } from "./report.ts";

/** Describes a message: sender, receiver, type and the fields that matter. */
export function describeMessage(message: Message): Line {
  const kind =
    message.type === "heartbeatRequest" || message.type === "heartbeatResponse"
      ? "heartbeat"
      : "message";
  return { kind, text: `${message.from} → ${message.to}: ${describeContents(message)}` };
}

function describeContents(message: Message): string {
  const heading = `${message.type} in term ${message.term}`;
  switch (message.type) {
    case "preVoteRequest":
      return `preVoteRequest for term ${message.campaignTerm}, ${describeLogEnd(message)}`;
    case "preVoteResponse":
      return `preVoteResponse for term ${message.campaignTerm}: ${describeVote(message)}`;
    case "voteRequest":
      return `${heading}, ${describeLogEnd(message)}`;
    case "voteResponse":
      return `${heading}: ${describeVote(message)}`;
    case "appendRequest": {
      const entries = describeEntries(message);
      const previous = describePosition(message.prevLogIndex, message.prevLogTerm);
      return `${heading}: ${entries} after ${previous}, committed ${message.leaderCommit}`;
    }
    case "appendResponse": {
      if (message.accepted) return `${heading}: has everything up to ${message.matchIndex}`;
      const hint = describePosition(message.hintIndex, message.hintTerm);
      return `${heading}: does not have ${message.prevLogIndex}, try ${hint}`;
    }
    case "heartbeatRequest":
      return `${heading}, committed ${message.commitIndex}`;
    case "heartbeatResponse":
      return heading;
    case "timeoutNow":
      return `${heading}: start an election at once`;
    case "snapshotRequest": {
      const { data, offsetBytes, sizeBytes } = message;
      const last = describePosition(message.lastIncludedIndex, message.lastIncludedTerm);
      const chunk = `${data.byteLength} bytes from ${offsetBytes} of ${sizeBytes}`;
      return `${heading}: up to ${last}, ${chunk}`;
    }
    case "snapshotResponse": {
      const { receivedBytes, lastIncludedIndex } = message;
      return `${heading}: has ${receivedBytes} bytes of the snapshot up to ${lastIncludedIndex}`;
    }
    case "readIndexRequest":
      return `readIndexRequest ${message.requestId} in term ${message.term}`;
    case "readIndexResponse": {
      const index = message.index === undefined ? "no index" : `index ${message.index}`;
      return `readIndexResponse ${message.requestId} in term ${message.term}: ${index}`;
    }
    case "callRequest":
    case "callResponse":
      return `${message.type} ${message.requestId}: ${message.data.byteLength} bytes`;
    case "announcement":
      return "announcement with the sender's cluster id, store and address";
  }
}

function describePosition(index: number, term: number): string {
  return index === 0 ? "the beginning" : `${index} of term ${term}`;
}

function describeLogEnd(log: { lastLogIndex: number; lastLogTerm: number }): string {
  return `log ends at ${describePosition(log.lastLogIndex, log.lastLogTerm)}`;
}

function describeVote({ granted, reason }: { granted: boolean; reason?: string }): string {
  if (granted) return "yes";
  return reason === undefined ? "no" : `no (${reason})`;
}

function describeEntries({ entries }: Extract<Message, { type: "appendRequest" }>): string {
  const first = entries[0];
  const last = entries.at(-1);
  if (first === undefined || last === undefined) return "no entries";
  return first === last ? `entry ${first.index}` : `entries ${first.index} to ${last.index}`;
}
