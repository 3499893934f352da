// A message in flight. If the builds have codecs, the sender's codec encodes the message and the
// receiver's codec decodes it. This file also counts the faults that hit snapshot chunks and
// bundles of forwarded commands.

import { type Codec, codeOf, type Message } from "@quorate/contracts";
import type { SnapshotRequest } from "@quorate/core";
import { decodeBundle } from "@quorate/raft/internal";
import { isSameBytes } from "../checkers/checker.ts";
import type { ReachedCounters } from "../world/reached.ts";

/** A message with the identity and the codec of its sender. */
export type Sent = {
  readonly message: Message;
  readonly incarnation: string;
  readonly clusterName: string;
  readonly codec?: Codec | undefined;
};

/**
 * Returns the message as the receiver decodes it. Returns undefined if its codec rejects the bytes.
 */
export function received(
  sent: Sent,
  reader: Codec | undefined,
): Pick<Sent, "message" | "incarnation"> | undefined {
  const { message, incarnation, clusterName, codec: writer } = sent;
  if (writer === undefined || reader === undefined) return sent;
  const bytes = writer.encode({ clusterName, incarnation, message });
  try {
    const read = reader.decode(bytes);
    return { message: withSameData(read.message, message), incarnation: read.incarnation };
  } catch (error) {
    if (codeOf(error) === "QUORATE_DECODE_FAILED") return undefined;
    throw error;
  }
}

/**
 * Replaces the decoded data of an entry or a call by the array that was sent, if they are equal.
 * The checkers identify a command by its array, because two commands may have the same bytes.
 */
function withSameData(read: Message, sent: Message): Message {
  if (read.type === "callRequest" && sent.type === "callRequest") {
    return isSameBytes(read.data, sent.data) ? { ...read, data: sent.data } : read;
  }
  if (read.type !== "appendRequest" || sent.type !== "appendRequest") return read;
  const entries = read.entries.map((entry, position) => {
    const { data } = sent.entries[position] ?? entry;
    return isSameBytes(entry.data, data) ? { ...entry, data } : entry;
  });
  return { ...read, entries };
}

/** Returns the commands that a message forwards to a leader, as views of its data. */
export function bundledCommandsOf(message: Message): readonly Uint8Array[] {
  const bundle = message.type === "callRequest" ? decodeBundle(message.data) : undefined;
  return bundle?.commands.map(({ data }) => data) ?? [];
}

/**
 * Counts the bundles of several commands that are lost or repeated, and the snapshot chunks that
 * are lost, duplicated, or mixed with those of another snapshot.
 */
export class FaultCounter {
  readonly #arrivedBundles = new WeakSet<ArrayBufferLike>();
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
    if (bundledCommandsOf(message).length > 1) this.#counters.bundlesLost += 1;
  }

  arrived(message: Message): void {
    if (isChunk(message)) this.#onChunk(message);
    const [, second] = bundledCommandsOf(message);
    if (second === undefined) return;
    if (this.#arrivedBundles.has(second.buffer)) this.#counters.bundlesRepeated += 1;
    this.#arrivedBundles.add(second.buffer);
  }

  #onChunk(message: SnapshotRequest): void {
    const { to, lastIncludedIndex, lastIncludedTerm, from, offsetBytes, sizeBytes, data } = message;
    const name = [lastIncludedIndex, lastIncludedTerm, from].join();
    const before = this.#transfers.get(to);
    if (before !== undefined && before.name !== name && !before.isWhole) {
      this.#counters.chunksMixed += 1;
    }
    const transfer =
      before?.name === name ? before : { name, offsets: new Set<number>(), isWhole: false };
    if (transfer.offsets.has(offsetBytes)) this.#counters.chunksDuplicated += 1;
    transfer.offsets.add(offsetBytes);
    transfer.isWhole ||= offsetBytes + data.byteLength >= sizeBytes;
    this.#transfers.set(to, transfer);
  }
}

/** Probes are not counted: they have no data, and every transfer repeats them. */
function isChunk(message: Message): message is SnapshotRequest {
  return message.type === "snapshotRequest" && message.data.byteLength > 0;
}
