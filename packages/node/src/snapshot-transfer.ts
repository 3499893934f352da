// Transfers the latest snapshot to peers that need entries before the start of the log. The sender waits for the answer to each
// chunk, so a slow peer needs the memory of one chunk. The receiver accepts chunks in order, ignores repeated ones, and reports the
// snapshot when its checksum is correct and it is durable. Thesis figure 5.3.

import {
  codeOf,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
  type StoredSnapshot,
} from "@quorate/contracts";
import {
  decodeConfiguration,
  encodeConfiguration,
  type NodeId,
  type SnapshotRequest,
  type SnapshotResponse,
} from "@quorate/core";
import type { IncomingSnapshot } from "./api.ts";

type Header = Pick<SnapshotRequest, "from" | "to" | "term">;
type Chunk = Omit<SnapshotRequest, keyof Header>;

type Transfer = {
  readonly reader: SnapshotReader;
  /** Where the peer wants to go on. */
  offsetBytes: number;
  /** When to send again if no answer comes. */
  resendAtMs: number;
  isReading: boolean;
};

type SenderParts = {
  readonly store: SnapshotStore;
  readonly chunkBytes: number;
  readonly resendMs: number;
  readonly now: () => number;
  readonly send: (to: NodeId, chunk: Chunk) => void;
  readonly onError: (error: unknown) => void;
};

/** The transfers of one leader, one per peer. */
export class SnapshotSender {
  readonly #parts: SenderParts;
  readonly #transfers = new Map<NodeId, Transfer>();
  readonly #opening = new Set<NodeId>();

  constructor(parts: SenderParts) {
    this.#parts = parts;
  }

  /** Index of the oldest snapshot that is being sent. The log after it is still needed. Infinity without transfers. */
  get oldestIndex(): number {
    const indexes = [...this.#transfers.values()].map(({ reader }) => reader.snapshot.index);
    return Math.min(Number.POSITIVE_INFINITY, ...indexes);
  }

  /** Begins with the latest snapshot. */
  begin(peer: NodeId): void {
    if (this.#transfers.has(peer) || this.#opening.has(peer)) return;
    this.#opening.add(peer);
    void this.#open(peer);
  }

  async #open(peer: NodeId): Promise<void> {
    try {
      const reader = await this.#parts.store.openLatest();
      const isStillWanted = this.#opening.delete(peer);
      if (reader === undefined) return;
      if (!isStillWanted) return await reader.close();
      const transfer = { reader, offsetBytes: 0, resendAtMs: 0, isReading: false };
      this.#transfers.set(peer, transfer);
      this.#sendNext(peer, transfer);
    } catch (error) {
      this.#parts.onError(error);
    }
  }

  /** The peer has `receivedBytes` of the snapshot and wants to go on from there. */
  answered({ from, lastIncludedIndex, receivedBytes }: SnapshotResponse): void {
    const transfer = this.#transfers.get(from);
    if (transfer === undefined || transfer.reader.snapshot.index !== lastIncludedIndex) return;
    // An answer that was overtaken by its own repetition asks for nothing new.
    if (receivedBytes === transfer.offsetBytes && receivedBytes > 0) return;
    transfer.offsetBytes = receivedBytes;
    this.#sendNext(from, transfer);
  }

  /**
   * Resends unacknowledged chunks, and ends transfers to peers that no longer need a snapshot. `waiting` contains the peers
   * that do, with the last index at which each matches the log.
   */
  tick(nowMs: number, waiting: ReadonlyMap<NodeId, number>): void {
    for (const [peer, transfer] of this.#transfers) {
      const matchIndex = waiting.get(peer);
      // A peer that has what it is being sent and waits all the same needs a newer one: the log behind this one is gone.
      const isOver = matchIndex === undefined || matchIndex >= transfer.reader.snapshot.index;
      if (isOver) this.#end(peer, transfer);
      else if (nowMs >= transfer.resendAtMs) this.#sendNext(peer, transfer);
    }
    for (const peer of waiting.keys()) this.begin(peer);
  }

  /** When {@link tick} has something to do; Infinity if nothing is under way. */
  nextDeadline(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...[...this.#transfers.values()].map(({ resendAtMs }) => resendAtMs));
  }

  /** Ends all transfers. */
  close(): void {
    // A follower calls this in every turn, and `clear` allocates.
    if (this.#opening.size > 0) this.#opening.clear();
    for (const [peer, transfer] of this.#transfers) this.#end(peer, transfer);
  }

  #sendNext(peer: NodeId, transfer: Transfer): void {
    const { now, resendMs } = this.#parts;
    transfer.resendAtMs = now() + resendMs;
    if (transfer.isReading) return;
    transfer.isReading = true;
    void this.#sendChunk(peer, transfer);
  }

  async #sendChunk(peer: NodeId, transfer: Transfer): Promise<void> {
    const { chunkBytes, send, onError } = this.#parts;
    const { reader, offsetBytes } = transfer;
    try {
      const data = await reader.read(offsetBytes, chunkBytes);
      if (this.#transfers.get(peer) !== transfer) return;
      const { index, term, configuration, sizeBytes, checksum } = reader.snapshot;
      const place = { lastIncludedIndex: index, lastIncludedTerm: term };
      const whole = { configuration: encodeConfiguration(configuration), sizeBytes, checksum };
      send(peer, { type: "snapshotRequest", ...place, ...whole, offsetBytes, data });
    } catch (error) {
      // A reader that was closed because the transfer has ended may refuse what was asked of it before.
      if (this.#transfers.get(peer) === transfer) onError(error);
    } finally {
      transfer.isReading = false;
    }
  }

  #end(peer: NodeId, { reader }: Transfer): void {
    this.#transfers.delete(peer);
    reader.close().catch((error: unknown) => this.#parts.onError(error));
  }
}

type ReceiverParts = {
  readonly store: SnapshotStore;
  /** Reports to the leader how many bytes of its snapshot were received. */
  readonly answer: (chunk: SnapshotRequest, receivedBytes: number) => void;
  /** A snapshot is durable. */
  readonly onComplete: (snapshot: StoredSnapshot) => Promise<void>;
  readonly onError: (error: unknown) => void;
};

/** Chunks that wait while one is being written; a leader has one under way, so more are repetitions. */
const MAX_WAITING = 4;

/** The snapshot that is being received. */
export class SnapshotReceiver {
  readonly #parts: ReceiverParts;
  #current: { readonly name: string; readonly writer: SnapshotWriter } | undefined;
  #waiting: SnapshotRequest[] = [];
  #isBusy = false;
  #latest: IncomingSnapshot | undefined;

  constructor(parts: ReceiverParts) {
    this.#parts = parts;
  }

  /** The snapshot whose chunks arrived last. It may be installed already, or the log may have overtaken it. */
  get latest(): IncomingSnapshot | undefined {
    return this.#latest;
  }

  /** Handles a chunk. If it does not continue the received bytes, the answer contains the expected offset. */
  take(chunk: SnapshotRequest): void {
    if (this.#waiting.length >= MAX_WAITING) return;
    this.#waiting.push(chunk);
    void this.#drain();
  }

  async #drain(): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      for (let chunk = this.#waiting.shift(); chunk !== undefined; chunk = this.#waiting.shift())
        await this.#store(chunk);
    } catch (error) {
      await this.#fail(error);
    } finally {
      this.#isBusy = false;
    }
  }

  async #store(chunk: SnapshotRequest): Promise<void> {
    const writer = await this.#writerFor(chunk);
    if (writer === undefined) return;
    if (chunk.offsetBytes === writer.sizeBytes && chunk.data.byteLength > 0) await writer.write(chunk.data);
    const { lastIncludedIndex: index, sizeBytes } = chunk;
    this.#latest = { index, receivedBytes: writer.sizeBytes, sizeBytes };
    if (writer.sizeBytes < chunk.sizeBytes) {
      this.#parts.answer(chunk, writer.sizeBytes);
      return;
    }
    this.#current = undefined;
    await this.#parts.onComplete(await writer.commit({ sizeBytes: chunk.sizeBytes, checksum: chunk.checksum }));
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
    const writer = await this.#parts.store.create({ index, term, configuration });
    this.#current = { name, writer };
    return writer;
  }

  /**
   * Handles a failed write. If the snapshot is damaged or stale, or the disk is full, discards it; the leader begins again.
   * Other errors are disk failures.
   */
  async #fail(error: unknown): Promise<void> {
    const current = this.#current;
    this.#current = undefined;
    this.#latest = undefined;
    this.#waiting = [];
    const code = codeOf(error) ?? "";
    const isOurFault = !["QUORATE_SNAPSHOT_CORRUPT", "QUORATE_SNAPSHOT_STALE"].includes(code);
    try {
      if (!isOurFault || code === "QUORATE_STORAGE_FULL") await current?.writer.abort();
      if (isOurFault) throw error;
    } catch (failure) {
      this.#parts.onError(failure);
    }
  }
}
