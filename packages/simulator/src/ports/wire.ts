// Models messages in flight. If the builds provide codecs, each message is encoded with the
// sender's codec and decoded with the receiver's. This file also counts the network faults that
// affect snapshot chunks and batches of forwarded commands.

import { type Codec, codeOf, type Message, messageOf } from "@quorate/contracts";
import { decodeEnvelope } from "@quorate/contracts/adapter-kit";
import type { SnapshotRequest } from "@quorate/core";
import { decodeBundle } from "@quorate/raft/internal";
import { isSameBytes } from "../checkers/checker.ts";
import type { ReachedCounters } from "../world/reached.ts";

/** A message, along with its sender's identity and codec. */
export type Sent = {
  readonly message: Message;
  readonly incarnation: string;
  readonly clusterName: string;
  readonly codec?: Codec | undefined;
};

/**
 * Returns the message as decoded by the receiver, or says why the receiver's codec rejects it.
 * Returns undefined for a type that only a later release knows, which real transports skip too.
 */
export function received(
  sent: Sent,
  reader: Codec | undefined,
): Pick<Sent, "message" | "incarnation"> | { readonly problem: string } | undefined {
  const { message, incarnation, clusterName, codec: writer } = sent;
  if (writer === undefined || reader === undefined) return sent;
  const bytes = writer.encode({ clusterName, incarnation, message });
  try {
    const read = decodeEnvelope(reader, bytes);
    if (read.message.type === undefined) return undefined;
    return { message: withSameData(read.message, message), incarnation: read.incarnation };
  } catch (error) {
    if (codeOf(error) !== "QUORATE_DECODE_FAILED") throw error;
    const { type, from, to } = message;
    const what = `the "${type}" message from node "${from}"`;
    return { problem: `node "${to}" can't decode ${what}: ${messageOf(error)}` };
  }
}

/**
 * Swaps the decoded payload of each entry or call for the sender's original array, provided the
 * bytes match. The checkers track commands by array identity, because two different commands can
 * have the same bytes.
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

/** Estimates a message's encoded size in bytes. */
export function sizeOf(message: Message): number {
  const parts = message.type === "appendRequest" ? message.entries : [];
  const dataBytes = "data" in message ? message.data.byteLength : 0;
  return parts.reduce((sum, { data }) => sum + 20 + data.byteLength, 60 + dataBytes);
}

/**
 * Returns the bundle of commands that a message is forwarding to the leader, if any. The commands
 * are views into the message's buffer.
 */
export function bundleOf(message: Message): ReturnType<typeof decodeBundle> {
  return message.type === "callRequest" ? decodeBundle(message.data) : undefined;
}

function bundledCommandsOf(message: Message): readonly Uint8Array[] {
  return bundleOf(message)?.commands.map(({ data }) => data) ?? [];
}

/**
 * Counts multi-command batches that are lost or duplicated, and snapshot chunks that are lost,
 * duplicated or interleaved with chunks from another snapshot.
 */
export class FaultCounter {
  readonly #arrivedBundles = new WeakSet<ArrayBufferLike>();
  readonly #counters: ReachedCounters;
  /** The most recent snapshot transfer seen by each receiver. */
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

/** Excludes probes, which are empty snapshot requests that get repeated in every transfer. */
function isChunk(message: Message): message is SnapshotRequest {
  return message.type === "snapshotRequest" && message.data.byteLength > 0;
}
