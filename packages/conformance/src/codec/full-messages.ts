// Builds the largest messages that a node would send with a given transport and codec.

import type { Message } from "@quorate/contracts";
import type { MessageCapacity } from "@quorate/contracts/internal";
import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";

/**
 * Returns the largest message of each kind from n1 to n2, keyed by description. `content` must be
 * at least `capacity.dataBytes` long.
 */
export function fullMessages(capacity: MessageCapacity, content: Uint8Array): Map<string, Message> {
  const header = { from: "n1", to: "n2", term: 2 ** 40, stamp: 2 ** 50 };
  const index = 2 ** 45;
  const append = (count: number, entryBytes: number): Message => {
    const entries = Array.from({ length: count }, (_, at) => {
      const data = content.subarray(at * entryBytes, (at + 1) * entryBytes);
      return { index: index + 1 + at, term: header.term, kind: "command", data } as const;
    });
    const previous = { prevLogIndex: index, prevLogTerm: header.term };
    return { type: "appendRequest", ...header, ...previous, leaderCommit: index, entries };
  };
  const batch = (entryBytes: number): Message => {
    const count = Math.floor(capacity.appendBytes / (entryBytes + ENTRY_OVERHEAD_BYTES));
    return append(count, entryBytes);
  };
  const data = content.subarray(0, capacity.dataBytes);
  const call = { ...header, requestId: index, data };
  const snapshot = { lastIncludedIndex: index, lastIncludedTerm: header.term, sizeBytes: index };
  const chunk = { configuration: data.subarray(0, 300), data: data.subarray(300), offsetBytes: 0 };
  const announcement = { ...header, data: content.subarray(0, capacity.announcementBytes) };
  return new Map<string, Message>([
    ["the largest command", append(1, capacity.commandBytes)],
    ["a batch of empty entries", batch(0)],
    ["a batch of small entries", batch(100)],
    ["the largest call request", { type: "callRequest", ...call }],
    [
      "the largest call response",
      { type: "callResponse", ...call, commitIndex: index, commitTerm: 1 },
    ],
    [
      "a snapshot chunk",
      { type: "snapshotRequest", ...header, ...snapshot, ...chunk, sequence: 1 },
    ],
    ["the largest announcement", { type: "announcement", ...announcement }],
  ]);
}
