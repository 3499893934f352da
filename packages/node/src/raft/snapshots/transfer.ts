// Transfers the latest snapshot to peers that need entries before the start of the log. The sender
// keeps a window of chunks in flight. The receiver writes them in order, and reports the snapshot
// when the checksum of the last chunk is correct and the snapshot is durable. Thesis figure 5.3.

import {
  codeOf,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
} from "@quorate/contracts";
import { decodeConfiguration, encodeConfiguration } from "@quorate/core";
import type { NodeId, SnapshotRequest, SnapshotResponse } from "@quorate/core";
import type { IncomingSnapshot } from "../../api.ts";
import type { Loop } from "../loop.ts";
import { ChecksumReader, type ChunkContent } from "./checksum.ts";
import { SnapshotWindow, WINDOW_CHUNKS } from "./window.ts";

/** Room that a message needs around a chunk. */
const MESSAGE_OVERHEAD_BYTES = 8 * 1024;
const MAX_CHUNK_BYTES = 256 * 1024;
/** Requests that wait for the disk: a window, and as many probes and copies. More are dropped. */
const MAX_WAITING = 2 * WINDOW_CHUNKS;
/** An unfinished snapshot is deleted after this time without a chunk: the leader may have changed, or sent entries instead. */
const ABANDON_MS = 60_000;

type Transfer = {
  readonly peer: NodeId;
  /** The term of this leader. A read may end after the node has moved to another leader's term. */
  readonly term: number;
  readonly reader: SnapshotReader;
  readonly content: ChecksumReader;
  readonly window: SnapshotWindow;
  isReading: boolean;
};

/** The transfers of one leader, one per peer. */
export class SnapshotSender {
  readonly #loop: Loop;
  readonly #store: SnapshotStore;
  readonly #chunkBytes: number;
  readonly #transfers = new Map<NodeId, Transfer>();
  readonly #opening = new Set<NodeId>();
  #sequence = 0;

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
    return Math.min(...[...this.#transfers.values()].map(({ window }) => window.deadlineMs));
  }

  /** Begins with the latest snapshot. */
  begin(peer: NodeId): void {
    if (this.#transfers.has(peer) || this.#opening.has(peer)) return;
    this.#opening.add(peer);
    this.#open(peer).catch(this.#loop.onStorageFailed);
  }

  /** Handles a response, and sends the chunks for which it makes room. */
  answered(response: SnapshotResponse): void {
    const transfer = this.#transfers.get(response.from);
    if (transfer?.reader.snapshot.index !== response.lastIncludedIndex) return;
    const nowMs = this.#loop.clock.now();
    transfer.window.onResponse(response, nowMs);
    this.#continue(transfer, nowMs);
  }

  /** Sends probes and lost chunks, and ends transfers to peers that no longer need a snapshot. */
  tick(nowMs: number): void {
    const { term, peers } = this.#loop.raft.status();
    const waiting = peers.filter(({ mode }) => mode === "snapshot");
    for (const [peer, transfer] of this.#transfers) {
      // A peer that has what it is being sent and waits all the same needs a newer one: the log behind this one is gone.
      const isNeeded = waiting.some(
        ({ id, matchIndex }) => id === peer && matchIndex < transfer.reader.snapshot.index,
      );
      if (isNeeded && transfer.term === term) this.#continue(transfer, nowMs);
      else this.#end(peer, transfer);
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
    const { raft, clock } = this.#loop;
    const { term } = raft.status();
    const reader = await this.#store.openLatest();
    const isStillWanted = this.#opening.delete(peer);
    if (reader === undefined || !isStillWanted) return reader?.close();
    const window = new SnapshotWindow({
      sizeBytes: reader.snapshot.sizeBytes,
      chunkBytes: this.#chunkBytes,
      heartbeatMs: raft.options.timing.heartbeatMs,
      nextSequence: () => (this.#sequence += 1),
    });
    const content = new ChecksumReader(reader, clock);
    const transfer = { peer, term, reader, content, window, isReading: false };
    this.#transfers.set(peer, transfer);
    this.#continue(transfer, clock.now());
  }

  #continue(transfer: Transfer, nowMs: number): void {
    transfer.window.detectLosses(nowMs);
    const sequence = transfer.window.takeProbe(nowMs);
    if (sequence !== undefined) {
      this.#send(transfer, { sequence, offsetBytes: 0, data: new Uint8Array(0) });
    }
    if (!transfer.isReading) void this.#fillWindow(transfer);
  }

  async #fillWindow(transfer: Transfer): Promise<void> {
    const { clock, onStorageFailed } = this.#loop;
    const { peer, content, window } = transfer;
    transfer.isReading = true;
    try {
      for (let range = window.next(); range !== undefined; range = window.next()) {
        const chunk = await content.read(range);
        if (this.#transfers.get(peer) !== transfer) return;
        // A response that arrived during the read may have moved the window.
        const wanted = window.next();
        if (wanted?.offsetBytes !== range.offsetBytes) continue;
        if (wanted.endBytes !== range.endBytes) continue;
        const sequence = window.addChunk(range, clock.now());
        this.#send(transfer, { sequence, offsetBytes: range.offsetBytes, ...chunk });
      }
    } catch (error) {
      // A reader that was closed because the transfer has ended may reject an earlier read.
      if (this.#transfers.get(peer) === transfer) onStorageFailed(error);
    } finally {
      transfer.isReading = false;
    }
  }

  #send(
    { peer, term, reader: { snapshot } }: Transfer,
    chunk: ChunkContent & Pick<SnapshotRequest, "sequence" | "offsetBytes">,
  ): void {
    this.#loop.send({
      type: "snapshotRequest",
      from: this.#loop.raft.options.id,
      to: peer,
      term,
      lastIncludedIndex: snapshot.index,
      lastIncludedTerm: snapshot.term,
      configuration: encodeConfiguration(snapshot.configuration),
      sizeBytes: snapshot.sizeBytes,
      ...chunk,
    });
  }

  #end(peer: NodeId, { reader }: Transfer): void {
    this.#transfers.delete(peer);
    reader.close().catch(this.#loop.onStorageFailed);
  }
}

type Draft = {
  /** The request that began this snapshot. */
  readonly origin: SnapshotRequest;
  readonly writer: SnapshotWriter;
  /** Chunks that are not written yet because an earlier chunk is missing. At most a window. */
  held: SnapshotRequest[];
};

/** The snapshot that is being received. */
export class SnapshotReceiver {
  /** The snapshot whose chunks arrived last. It may be installed already, or the log may have overtaken it. */
  latest: IncomingSnapshot | undefined;
  readonly #loop: Loop;
  readonly #store: SnapshotStore;
  readonly #onError: (error: unknown) => void;
  #current: Draft | undefined;
  /** The index of the last snapshot that was received completely. */
  #completedIndex = 0;
  #waiting: SnapshotRequest[] = [];
  #isBusy = false;
  #abandonAtMs = Number.POSITIVE_INFINITY;

  constructor(loop: Loop, store: SnapshotStore, onError: (error: unknown) => void) {
    this.#loop = loop;
    this.#store = store;
    this.#onError = onError;
  }

  /** Handles a chunk or probe. The response follows the write, so a slow disk slows the sender. */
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

  async #write(request: SnapshotRequest): Promise<void> {
    const { raft, send, input } = this.#loop;
    const { from, lastIncludedIndex, sizeBytes, sequence } = request;
    const draft = await this.#draftFor(request);
    if (draft === undefined) return;
    const { writer } = draft;
    const checksum = await writeInOrder(draft, request);
    const receivedBytes = writer.sizeBytes;
    this.latest = { index: lastIncludedIndex, receivedBytes, sizeBytes };
    if (checksum === undefined) {
      const header = { from: raft.options.id, to: from, term: raft.status().term };
      send({ type: "snapshotResponse", ...header, lastIncludedIndex, receivedBytes, sequence });
      return;
    }
    this.#current = undefined;
    const snapshot = await writer.commit({ sizeBytes, checksum });
    this.#completedIndex = lastIncludedIndex;
    // The next snapshot waits: it would replace this one in the store before it is installed.
    await new Promise<void>((onHandled) =>
      input({ type: "snapshotReceived", snapshot, onHandled }),
    );
  }

  /** Returns the draft that a request belongs to. Another snapshot replaces an unfinished one. */
  async #draftFor(origin: SnapshotRequest): Promise<Draft | undefined> {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = origin;
    if (index <= this.#completedIndex) return undefined;
    const current = this.#current;
    if (current !== undefined && isSameSnapshot(current.origin, origin)) return current;
    // A late chunk of the leader's previous snapshot must not discard the progress of this one.
    const isLate = current?.origin.term === origin.term && index < current.origin.lastIncludedIndex;
    if (isLate) return undefined;
    const configuration = decodeConfiguration({ data: origin.configuration });
    if (configuration === undefined) return undefined;
    await current?.writer.abort();
    this.#current = undefined;
    // Only chunks of this node's own cluster are admitted.
    const position = { clusterId: this.#loop.clusterId(), index, term, configuration };
    this.#current = { origin, writer: await this.#store.create(position), held: [] };
    return this.#current;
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

/** The sender counts too, because two members may encode the same state in different bytes. */
function isSameSnapshot(first: SnapshotRequest, second: SnapshotRequest): boolean {
  return (
    first.from === second.from &&
    first.lastIncludedIndex === second.lastIncludedIndex &&
    first.lastIncludedTerm === second.lastIncludedTerm &&
    first.sizeBytes === second.sizeBytes
  );
}

/**
 * Writes a chunk and the held chunks that follow it, or holds it if an earlier chunk is missing.
 * Returns the checksum if the last chunk was written.
 */
async function writeInOrder(draft: Draft, request: SnapshotRequest): Promise<number | undefined> {
  const { writer } = draft;
  if (request.offsetBytes > writer.sizeBytes) {
    const isHeld = draft.held.some(({ offsetBytes }) => offsetBytes === request.offsetBytes);
    if (!isHeld && draft.held.length < WINDOW_CHUNKS) draft.held.push(request);
    return undefined;
  }
  let chunk: SnapshotRequest | undefined = request;
  while (chunk !== undefined) {
    // A copy has no new bytes. A sender that restarted with another chunk size repeats some bytes.
    const newBytes = chunk.data.subarray(writer.sizeBytes - chunk.offsetBytes);
    if (newBytes.byteLength > 0) await writer.write(newBytes);
    if (chunk.checksum !== undefined && writer.sizeBytes === chunk.sizeBytes) return chunk.checksum;
    chunk = draft.held.find(({ offsetBytes }) => offsetBytes <= writer.sizeBytes);
    draft.held = draft.held.filter((other) => other !== chunk);
  }
  return undefined;
}
