// Recognizes messages that no correct server sends. Codecs check the fields too when they decode
// bytes, but a transport in memory delivers objects unchecked.

import { decodeConfiguration } from "./configuration.ts";
import type { AppendRequest, Message, SnapshotRequest } from "./message.ts";
import { findMalformedField, raftMessageFields } from "./message-fields.ts";

/** Returns true if a correct server can send this message. Never throws. */
export function isWellFormed(message: Message): boolean {
  if (findMalformedField(message, raftMessageFields) !== undefined) return false;
  if (message.type === "appendRequest") return hasValidEntries(message);
  return message.type !== "snapshotRequest" || isPartOfSnapshot(message);
}

/** True if no entry is of a later term than the leader's, and all configurations can be decoded. */
function hasValidEntries({ term, prevLogTerm, entries }: AppendRequest): boolean {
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
