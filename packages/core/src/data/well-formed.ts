// Detects messages that a correct server would never send. Codecs also validate fields as they
// decode, but the core can't rely on that because in-memory transports deliver objects unchecked.

import { decodeConfiguration } from "./configuration.ts";
import type { AppendRequest, Message, SnapshotRequest } from "./message.ts";
import { findMalformedField, raftMessageFields } from "./message-fields.ts";

/** Returns true if a correct server could have sent this message. Never throws. */
export function isWellFormed(message: Message): boolean {
  if (findMalformedField(message, raftMessageFields) !== undefined) return false;
  if (message.type === "appendRequest") return hasValidEntries(message);
  return message.type !== "snapshotRequest" || isPartOfSnapshot(message);
}

/**
 * Returns true if no entry has a higher term than the leader's and every configuration entry can be
 * decoded.
 */
function hasValidEntries({ term, prevLogTerm, entries }: AppendRequest): boolean {
  if ((entries.at(-1)?.term ?? prevLogTerm) > term) return false;
  return entries.every(
    (entry) => entry.kind !== "configuration" || decodeConfiguration(entry) !== undefined,
  );
}

/**
 * Returns true if the chunk fits within the snapshot, has a checksum if it's the last chunk, and
 * describes a snapshot with a valid configuration and a term no higher than the leader's.
 */
function isPartOfSnapshot(message: SnapshotRequest): boolean {
  const { term, lastIncludedTerm, sizeBytes, offsetBytes, data, configuration } = message;
  if (lastIncludedTerm > term || offsetBytes + data.byteLength > sizeBytes) return false;
  const hasLastByte = data.byteLength > 0 && offsetBytes + data.byteLength === sizeBytes;
  if (hasLastByte && message.checksum === undefined) return false;
  return decodeConfiguration({ data: configuration }) !== undefined;
}
