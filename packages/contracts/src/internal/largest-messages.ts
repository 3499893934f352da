// Builds the messages that carry given bytes with the greatest overhead: the largest numbers, every
// optional field, and the longest ids.
//
// The first property of these objects differs from that of real messages and entries. Otherwise V8
// would give both one hidden class, and store the small numbers of real entries as doubles too.

import type { Envelope, Message } from "../message.ts";

/** Returns `length` bytes. */
export type Filler = (length: number) => Uint8Array;

const most = Number.MAX_SAFE_INTEGER;
const header = { stamp: most, term: most, from: "a", to: "b" };

/** Returns an append request with one entry for each element. */
export function largestAppend(contents: readonly Uint8Array[]): Message {
  const prevLogIndex = most - contents.length;
  const entries = contents.map((data, position) => {
    return { data, kind: "configuration", term: most, index: prevLogIndex + 1 + position } as const;
  });
  const previous = { prevLogIndex, prevLogTerm: most };
  return { ...header, type: "appendRequest", ...previous, leaderCommit: most, entries };
}

/** Returns a response, which has all fields of a request and two more. */
export function largestCall(data: Uint8Array): Message {
  const commit = { commitIndex: most, commitTerm: most };
  return { ...header, type: "callResponse", requestId: most, ...commit, data };
}

/** Returns a snapshot request whose configuration and chunk share the bytes. */
export function largestSnapshotChunk(data: Uint8Array): Message {
  return {
    ...header,
    type: "snapshotRequest",
    lastIncludedIndex: most,
    lastIncludedTerm: most,
    configuration: data.subarray(0, 1),
    sizeBytes: most,
    checksum: 2 ** 32 - 1,
    offsetBytes: most,
    data: data.subarray(1),
    sequence: most,
  };
}

export function largestAnnouncement(data: Uint8Array): Message {
  return { ...header, type: "announcement", data };
}

/**
 * Puts a message into an envelope with the longest ids. With its own ids, a node would accept an
 * entry that a later leader with a longer id cannot send.
 */
export function withLongestIds(message: Message): Envelope {
  const offsets = new Uint16Array(randomFiller(2 * 4 * 256).buffer);
  // Chinese characters have three bytes in UTF-8, which is the most for one unit of UTF-16.
  const characters = String.fromCharCode(...offsets.map((offset) => 0x4e00 + (offset % 0x5000)));
  const id = (position: number) => characters.slice(256 * position, 256 * (position + 1));
  return {
    message: { ...message, from: id(0), to: id(1) },
    clusterName: id(2),
    incarnation: id(3),
  };
}

/** Returns bytes that cannot be compressed, and are the same on every node. It is xorshift32. */
export function randomFiller(length: number): Uint8Array {
  const words = new Int32Array(Math.ceil(length / 4));
  let state = 0x2545f491;
  for (let position = 0; position < words.length; position += 1) {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    words[position] = state;
  }
  return new Uint8Array(words.buffer, 0, length);
}
