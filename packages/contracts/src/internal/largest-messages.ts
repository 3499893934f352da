// Builds worst-case messages for a given payload, using the largest numbers, the longest IDs and
// every optional field.
//
// These objects deliberately start with a different property than real messages and entries.
// Otherwise V8 would give them the same hidden class, and start storing the small integers in real
// entries as doubles.

import type { Envelope, Message } from "../message.ts";

/** Generates a sample payload of `length` bytes. */
export type Filler = (length: number) => Uint8Array;

const most = Number.MAX_SAFE_INTEGER;
const header = { stamp: most, term: most, from: "a", to: "b" };

/** Returns a worst-case append request with one entry per element of `contents`. */
export function largestAppend(contents: readonly Uint8Array[]): Message {
  const prevLogIndex = most - contents.length;
  const entries = contents.map((data, position) => {
    return { data, kind: "configuration", term: most, index: prevLogIndex + 1 + position } as const;
  });
  const previous = { prevLogIndex, prevLogTerm: most };
  return { ...header, type: "appendRequest", ...previous, leaderCommit: most, entries };
}

/**
 * Returns a worst-case forwarded call. We use a response because it has all of a request's fields
 * plus two more.
 */
export function largestCall(data: Uint8Array): Message {
  const commit = { commitIndex: most, commitTerm: most };
  return { ...header, type: "callResponse", requestId: most, ...commit, data };
}

/**
 * Returns a worst-case snapshot request, with `data` split between the configuration and the chunk.
 */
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
 * Wraps a message in an envelope with the longest possible IDs. If a node measured with its own
 * IDs, it could accept an entry that a future leader with a longer ID wouldn't be able to send.
 */
export function withLongestIds(message: Message): Envelope {
  const offsets = new Uint16Array(randomFiller(2 * 4 * 256).buffer);
  // Use Chinese characters because they take three bytes in UTF-8, the maximum for a single UTF-16
  // code unit.
  const characters = String.fromCharCode(...offsets.map((offset) => 0x4e00 + (offset % 0x5000)));
  const id = (position: number) => characters.slice(256 * position, 256 * (position + 1));
  return {
    message: { ...message, from: id(0), to: id(1) },
    clusterName: id(2),
    incarnation: id(3),
  };
}

/**
 * Generates incompressible bytes using xorshift32, with a fixed seed so that every node gets the
 * same result.
 */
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
