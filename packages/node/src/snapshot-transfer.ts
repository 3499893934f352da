// Transfers the latest snapshot to peers that need entries before the start of the log. The sender waits for the answer to each
// chunk, so a slow peer needs the memory of one chunk. The receiver accepts chunks in order, ignores repeated ones, and reports the
// snapshot when its checksum is correct and it is durable. Thesis figure 5.3.

import {
  codeOf,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
} from "@quorate/contracts";
import { decodeConfiguration, encodeConfiguration } from "@quorate/core";
import type { NodeId, SnapshotRequest, SnapshotResponse } from "@quorate/core";
import type { IncomingSnapshot } from "./api.ts";
import type { Loop } from "./loop.ts";

/** Room that a message needs around a chunk. */
const MESSAGE_OVERHEAD_BYTES = 8 * 1024;
const MAX_CHUNK_BYTES = 256 * 1024;
/** How long a chunk may stay unanswered before it is sent again. */
const RESEND_MS = 500;
/** Chunks that wait while one is being written; a leader has one under way, so more are repetitions. */
const MAX_WAITING = 4;
/** An unfinished snapshot is deleted after this time without a chunk: the leader may have changed, or sent entries instead. */
const ABANDON_MS = 60_000;

type Transfer = {
  readonly reader: SnapshotReader;
  /** Where the peer wants to go on. */
  offsetBytes: number;
  /** When to send again if no answer comes. */
  resendAtMs: number;
  isReading: boolean;
};

/** The transfers of one leader, one per peer. */
export class SnapshotSender {
  readonly #loop: Loop;
  readonly #store: SnapshotStore;
  readonly #chunkBytes: number;
  readonly #transfers = new Map<NodeId, Transfer>();
  readonly #opening = new Set<NodeId>();

  constructor(loop: Loop, store: SnapshotStore) {
    this.#loop = loop;
    this.#store = store;
    // A chunk gets a message without the other fields, but at least half of it.
    const { maxMessageBytes } = loop.transport;
    const room = Math.max(
      maxMessageBytes - MESSAGE_OVERHEAD_BYTES,
      Math.floor(maxMessageBytes / 2),
    );
    this.#chunkBytes = Math.min(MAX_CHUNK_BYTES, room);
  }

  /** Index of the oldest snapshot that is being sent. The log after it is still needed. Infinity without transfers. */
  get oldestIndex(): number {
    return Math.min(...[...this.#transfers.values()].map(({ reader }) => reader.snapshot.index));
  }

  /** When {@link tick} has something to do; Infinity without transfers. */
  nextDeadline(): number {
    return Math.min(...[...this.#transfers.values()].map(({ resendAtMs }) => resendAtMs));
  }

  /** Begins with the latest snapshot. */
  begin(peer: NodeId): void {
    if (this.#transfers.has(peer) || this.#opening.has(peer)) return;
    this.#opening.add(peer);
    this.#open(peer).catch(this.#loop.onStorageFailed);
  }

  /** The peer has `receivedBytes` of the snapshot and wants to go on from there. */
  answered({ from, lastIncludedIndex, receivedBytes }: SnapshotResponse): void {
    const transfer = this.#transfers.get(from);
    if (transfer === undefined || transfer.reader.snapshot.index !== lastIncludedIndex) return;
    // An answer that was overtaken by its own repetition asks for nothing new.
    if (receivedBytes === transfer.offsetBytes && receivedBytes > 0) return;
    transfer.offsetBytes = receivedBytes;
    void this.#sendChunk(from, transfer);
  }

  /** Resends unacknowledged chunks, and ends transfers to peers that no longer need a snapshot. */
  tick(nowMs: number): void {
    const waiting = this.#loop.raft.status().peers.filter(({ mode }) => mode === "snapshot");
    for (const [peer, transfer] of this.#transfers) {
      // A peer that has what it is being sent and waits all the same needs a newer one: the log behind this one is gone.
      const isNeeded = waiting.some(
        ({ id, matchIndex }) => id === peer && matchIndex < transfer.reader.snapshot.index,
      );
      if (!isNeeded) this.#end(peer, transfer);
      else if (nowMs >= transfer.resendAtMs) void this.#sendChunk(peer, transfer);
    }
    for (const { id } of waiting) this.begin(id);
  }

  /** Ends all transfers. */
  close(): void {
    // A follower calls this in every turn, and `clear` allocates.
    if (this.#opening.size > 0) this.#opening.clear();
    for (const [peer, transfer] of this.#transfers) this.#end(peer, transfer);
  }

  async #open(peer: NodeId): Promise<void> {
    const reader = await this.#store.openLatest();
    const isStillWanted = this.#opening.delete(peer);
    if (reader === undefined || !isStillWanted) return reader?.close();
    const transfer = { reader, offsetBytes: 0, resendAtMs: 0, isReading: false };
    this.#transfers.set(peer, transfer);
    void this.#sendChunk(peer, transfer);
  }

  async #sendChunk(peer: NodeId, transfer: Transfer): Promise<void> {
    const { raft, clock, send, onStorageFailed } = this.#loop;
    transfer.resendAtMs = clock.now() + RESEND_MS;
    if (transfer.isReading) return;
    transfer.isReading = true;
    const { reader, offsetBytes } = transfer;
    try {
      const data = await reader.read(offsetBytes, this.#chunkBytes);
      if (this.#transfers.get(peer) !== transfer) return;
      const { index, term, configuration, sizeBytes, checksum } = reader.snapshot;
      const header = { from: raft.options.id, to: peer, term: raft.status().term };
      const place = { lastIncludedIndex: index, lastIncludedTerm: term };
      const whole = { configuration: encodeConfiguration(configuration), sizeBytes, checksum };
      send({ ...header, type: "snapshotRequest", ...place, ...whole, offsetBytes, data });
    } catch (error) {
      // A reader that was closed because the transfer has ended may refuse what was asked of it before.
      if (this.#transfers.get(peer) === transfer) onStorageFailed(error);
    } finally {
      transfer.isReading = false;
    }
  }

  #end(peer: NodeId, { reader }: Transfer): void {
    this.#transfers.delete(peer);
    reader.close().catch(this.#loop.onStorageFailed);
  }
}

/** The snapshot that is being received. */
export class SnapshotReceiver {
  /** The snapshot whose chunks arrived last. It may be installed already, or the log may have overtaken it. */
  latest: IncomingSnapshot | undefined;
  readonly #loop: Loop;
  readonly #store: SnapshotStore;
  readonly #onError: (error: unknown) => void;
  #current: { readonly name: string; readonly writer: SnapshotWriter } | undefined;
  #waiting: SnapshotRequest[] = [];
  #isBusy = false;
  #abandonAtMs = Number.POSITIVE_INFINITY;

  constructor(loop: Loop, store: SnapshotStore, onError: (error: unknown) => void) {
    this.#loop = loop;
    this.#store = store;
    this.#onError = onError;
  }

  /** Handles a chunk. If it does not continue the received bytes, the answer contains the expected offset. */
  take(chunk: SnapshotRequest): void {
    if (this.#waiting.length >= MAX_WAITING) return;
    this.#waiting.push(chunk);
    if (!this.#isBusy) void this.#drain();
  }

  /** Frees the disk space of a snapshot whose transfer has stopped. Returns when it must be called again. */
  tick(nowMs: number): number {
    if (this.#isBusy || this.#current === undefined) return Number.POSITIVE_INFINITY;
    if (nowMs < this.#abandonAtMs) return this.#abandonAtMs;
    this.#current.writer.abort().catch(this.#onError);
    this.#current = undefined;
    this.latest = undefined;
    return Number.POSITIVE_INFINITY;
  }

  async #drain(): Promise<void> {
    this.#isBusy = true;
    try {
      for (let chunk = this.#waiting.shift(); chunk !== undefined; chunk = this.#waiting.shift())
        await this.#write(chunk);
    } catch (error) {
      await this.#discard(error).catch(this.#onError);
    } finally {
      this.#isBusy = false;
      this.#abandonAtMs = this.#loop.clock.now() + ABANDON_MS;
    }
  }

  async #write(chunk: SnapshotRequest): Promise<void> {
    const { raft, send, input } = this.#loop;
    const { from, lastIncludedIndex, sizeBytes, checksum, offsetBytes, data } = chunk;
    const writer = await this.#writerFor(chunk);
    if (writer === undefined) return;
    if (offsetBytes === writer.sizeBytes && data.byteLength > 0) await writer.write(data);
    const receivedBytes = writer.sizeBytes;
    this.latest = { index: lastIncludedIndex, receivedBytes, sizeBytes };
    if (receivedBytes < sizeBytes) {
      const header = { from: raft.options.id, to: from, term: raft.status().term };
      return send({
        type: "snapshotResponse",
        ...header,
        lastIncludedIndex,
        receivedBytes,
      });
    }
    this.#current = undefined;
    const snapshot = await writer.commit({ sizeBytes, checksum });
    // The next snapshot waits: it would replace this one in the store before it is installed.
    await new Promise<void>((onHandled) =>
      input({ type: "snapshotReceived", snapshot, onHandled }),
    );
  }

  /** The writer of the snapshot that the chunk belongs to; a newer snapshot takes the place of an unfinished one. */
  async #writerFor(chunk: SnapshotRequest): Promise<SnapshotWriter | undefined> {
    const { lastIncludedIndex: index, lastIncludedTerm: term, sizeBytes, checksum } = chunk;
    const name = [index, term, sizeBytes, checksum].join();
    if (this.#current?.name === name) return this.#current.writer;
    const configuration = decodeConfiguration({ data: chunk.configuration });
    if (configuration === undefined) return undefined;
    await this.#current?.writer.abort();
    this.#current = undefined;
    // Only chunks of this node's own cluster are admitted.
    const position = { clusterId: this.#loop.clusterId(), index, term, configuration };
    this.#current = { name, writer: await this.#store.create(position) };
    return this.#current.writer;
  }

  /** Discards the snapshot after a failed write; the leader begins again. Rejects if this disk is the cause. */
  async #discard(error: unknown): Promise<void> {
    const current = this.#current;
    this.#current = undefined;
    this.latest = undefined;
    this.#waiting = [];
    const code = codeOf(error);
    const isUnusable = code === "QUORATE_SNAPSHOT_CORRUPT" || code === "QUORATE_SNAPSHOT_STALE";
    if (isUnusable || code === "QUORATE_STORAGE_FULL") await current?.writer.abort();
    if (!isUnusable) throw error;
  }
}
