// A message under way. Between nodes whose builds have codecs it is bytes: written by its sender's, read by its receiver's.
// Snapshot chunks are counted when they are lost, repeated, or mixed with those of another snapshot.

import { type Codec, codeOf, type Message } from "@quorate/contracts";
import type { SnapshotRequest } from "@quorate/core";
import { isSameBytes } from "../checkers/checker.ts";
import type { ReachedCounters } from "../world/reached.ts";

/** A message, the store of the server that sent it, and how that server writes. */
export type Sent = {
  readonly message: Message;
  readonly incarnation: string;
  readonly clusterName: string;
  readonly codec?: Codec | undefined;
};

/** Returns the message that the receiver decodes; undefined if its codec rejects the bytes, which are dropped then. */
export function received(
  sent: Sent,
  reader: Codec | undefined,
): Pick<Sent, "message" | "incarnation"> | undefined {
  const { message, incarnation, clusterName, codec: writer } = sent;
  if (writer === undefined || reader === undefined) return sent;
  const bytes = writer.encode({ clusterName, groupId: 0, incarnation, message });
  try {
    const read = reader.decode(bytes);
    return { message: withSameData(read.message, message), incarnation: read.incarnation };
  } catch (error) {
    if (codeOf(error) === "QUORATE_DECODE_FAILED") return undefined;
    throw error;
  }
}

/**
 * Commands are identified by their array of bytes, because two of them may have the same content. Decoded bytes that equal the
 * sent ones are therefore replaced by the sent array.
 */
function withSameData(read: Message, sent: Message): Message {
  if (read.type !== "appendRequest" || sent.type !== "appendRequest") return read;
  const entries = read.entries.map((entry, position) => {
    const { data } = sent.entries[position] ?? entry;
    return isSameBytes(entry.data, data) ? { ...entry, data } : entry;
  });
  return { ...read, entries };
}

/** Follows the snapshot transfers of one network. */
export class ChunkWatch {
  readonly #counters: ReachedCounters;
  /** The transfer that each receiver has seen last. */
  readonly #transfers = new Map<
    string,
    { readonly name: string; readonly offsets: Set<number>; isWhole: boolean }
  >();

  constructor(counters: ReachedCounters) {
    this.#counters = counters;
  }

  lost(message: Message): void {
    if (isChunk(message)) this.#counters.chunksLost += 1;
  }

  arrived(message: Message): void {
    if (!isChunk(message)) return;
    const { to, lastIncludedIndex, lastIncludedTerm, from, offsetBytes, sizeBytes, data } = message;
    const name = [lastIncludedIndex, lastIncludedTerm, from].join();
    const before = this.#transfers.get(to);
    if (before !== undefined && before.name !== name && !before.isWhole)
      this.#counters.chunksMixed += 1;
    const transfer =
      before?.name === name ? before : { name, offsets: new Set<number>(), isWhole: false };
    if (transfer.offsets.has(offsetBytes)) this.#counters.chunksRepeated += 1;
    transfer.offsets.add(offsetBytes);
    transfer.isWhole ||= offsetBytes + data.byteLength >= sizeBytes;
    this.#transfers.set(to, transfer);
  }
}

/** Probes are not counted: they have no data, and every transfer repeats them. */
function isChunk(message: Message): message is SnapshotRequest {
  return message.type === "snapshotRequest" && message.data.byteLength > 0;
}
