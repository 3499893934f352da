// Passes each received message to its rule, unless no correct server sends it. Codecs check the fields too when they decode bytes,
// but a transport in memory delivers objects unchecked.

import { decodeConfiguration } from "../data/configuration.ts";
import {
  moveToTerm,
  onPreVoteRequest,
  onPreVoteResponse,
  onVoteRequest,
  onVoteResponse,
} from "./election.ts";
import { onAppendRequest, onHeartbeatRequest } from "./follower.ts";
import { type FollowerResponse, progressFor } from "../additions/incarnations.ts";
import { onHeartbeatResponse, onPeerContact } from "./heartbeats.ts";
import type { AppendRequest, Message, SnapshotRequest } from "../data/message.ts";
import { findMalformedField, raftMessageFields } from "../data/message-fields.ts";
import { onReadIndexRequest, onReadIndexResponse } from "./reads.ts";
import type { IgnoredReason } from "../data/ready.ts";
import { onAppendResponse } from "./replication.ts";
import type { Server } from "../state/server.ts";
import { onSnapshotRequest, onSnapshotResponse } from "./snapshot.ts";
import { onTimeoutNow } from "./transfer.ts";

/** Returns why the message was ignored, or undefined if it was handled. */
export function dispatch(server: Server, message: Message): IgnoredReason | undefined {
  if (!isWellFormed(message)) return "malformed";
  if (message.to !== server.id || message.from === server.id) return "notForMe";
  switch (message.type) {
    case "preVoteRequest":
      return onPreVoteRequest(server, message);
    case "preVoteResponse":
      return onPreVoteResponse(server, message);
    case "voteRequest":
      return onVoteRequest(server, message);
    case "voteResponse":
      return onVoteResponse(server, message);
    case "heartbeatRequest":
      return onHeartbeatRequest(server, message);
    case "appendRequest":
      return onAppendRequest(server, message);
    case "timeoutNow":
      return onTimeoutNow(server, message);
    case "snapshotRequest":
      return onSnapshotRequest(server, message);
    case "heartbeatResponse":
    case "appendResponse":
    case "snapshotResponse":
      return onFollowerResponse(server, message);
    case "readIndexRequest":
      return onReadIndexRequest(server, message);
    case "readIndexResponse":
      return onReadIndexResponse(server, message);
  }
}

/** Handles responses to a leader. Only those of its own term count. Thesis 3.3. */
function onFollowerResponse(server: Server, message: FollowerResponse): IgnoredReason | undefined {
  if (message.term > server.term) {
    moveToTerm(server, message.term);
    return undefined;
  }
  const leader = server.role;
  if (message.term < server.term || leader.name !== "leader") return "staleResponse";
  const progress = progressFor(server, leader, message);
  if (typeof progress === "string") return progress;
  onPeerContact(server, leader, progress);
  if (message.type === "snapshotResponse") return onSnapshotResponse(server, progress, message);
  if (message.type === "heartbeatResponse")
    return onHeartbeatResponse(server, leader, progress, message);
  return onAppendResponse(server, leader, progress, message);
}

/** Returns true for a message that a correct server can send. Never throws, whatever the message contains. */
function isWellFormed(message: Message): boolean {
  if (findMalformedField(message, raftMessageFields) !== undefined) return false;
  if (message.type === "appendRequest") return areOfLeader(message);
  return message.type !== "snapshotRequest" || isPartOfSnapshot(message);
}

/** True if no entry is of a later term than the leader's, and all configurations can be decoded. */
function areOfLeader({ term, prevLogTerm, entries }: AppendRequest): boolean {
  if ((entries.at(-1)?.term ?? prevLogTerm) > term) return false;
  return entries.every(
    (entry) => entry.kind !== "configuration" || decodeConfiguration(entry) !== undefined,
  );
}

/**
 * True if the chunk lies within the snapshot, the last chunk has a checksum, and the snapshot's
 * last term does not exceed the leader's.
 */
function isPartOfSnapshot(message: SnapshotRequest): boolean {
  const { term, lastIncludedTerm, sizeBytes, offsetBytes, data, configuration } = message;
  if (lastIncludedTerm > term || offsetBytes + data.byteLength > sizeBytes) return false;
  const hasLastByte = data.byteLength > 0 && offsetBytes + data.byteLength === sizeBytes;
  if (hasLastByte && message.checksum === undefined) return false;
  return decodeConfiguration({ data: configuration }) !== undefined;
}
