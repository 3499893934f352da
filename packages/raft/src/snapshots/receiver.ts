// The follower's side of a snapshot transfer (thesis figure 5.3). Chunks are written in order, and
// the snapshot is handed to the node's loop once its checksum has been verified and it's durable.

import { codeOf, type SnapshotStore, type SnapshotWriter } from "@quorate/contracts";
import { decodeConfiguration, type SnapshotRequest } from "@quorate/core";
import type { IncomingSnapshot } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import { WINDOW_CHUNKS } from "./window.ts";

/**
 * The maximum number of requests that can be queued for the disk. This allows for a full window of
 * chunks, plus the same number of probes and duplicates.
 */
const MAX_WAITING = 2 * WINDOW_CHUNKS;
/**
 * Delete a partial snapshot if no chunks arrive for this long. The leader may have changed, or may
 * have switched to sending log entries instead.
 */
export const ABANDON_MS = 60_000;

/** A partially received snapshot. */
type Draft = {
  /** The first request that we received for this snapshot. */
  readonly origin: SnapshotRequest;
  readonly clusterId: string;
  readonly writer: SnapshotWriter;
  /**
   * Chunks that arrived out of order and are waiting for an earlier one. At most `WINDOW_CHUNKS`
   * are buffered.
   */
  held: SnapshotRequest[];
};

/** Receives snapshots from the leader, one at a time. */
export class SnapshotReceiver {
  /**
   * The progress of the most recent transfer, for status reports. This isn't cleared when the
   * transfer completes, or when the entries that the snapshot covers are committed through the log
   * instead.
   */
  latest: IncomingSnapshot | undefined;
  readonly #loop: Loop;
  readonly #store: SnapshotStore;
  readonly #onError: (error: unknown) => void;
  #current: Draft | undefined;
  /** The index of the last snapshot that was received in full. */
  #completedIndex = 0;
  #waiting: SnapshotRequest[] = [];
  #isBusy = false;
  #abandonAtMs = Number.POSITIVE_INFINITY;

  constructor(loop: Loop, store: SnapshotStore, onError: (error: unknown) => void) {
    this.#loop = loop;
    this.#store = store;
    this.#onError = onError;
  }

  /** True while a chunk is being written or the finished snapshot is being installed. */
  get isBusy(): boolean {
    return this.#isBusy;
  }

  /**
   * Handles a chunk or a probe. We only respond once the chunk has been written, so a slow disk
   * applies backpressure to the sender.
   */
  onRequest(chunk: SnapshotRequest): void {
    if (this.#waiting.length >= MAX_WAITING) return;
    this.#waiting.push(chunk);
    if (!this.#isBusy) void this.#drain();
  }

  /**
   * Deletes the partial snapshot if its transfer has been abandoned. Returns the time at which
   * `tick` should next be called.
   */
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
      for (let chunk = this.#waiting.shift(); chunk !== undefined; chunk = this.#waiting.shift()) {
        await this.#write(chunk);
      }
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
    // Wait for this snapshot to be handled before accepting another. Otherwise the next one could
    // replace it in the store before it has been installed.
    await new Promise<void>((onHandled) =>
      input({ type: "snapshotReceived", snapshot, onHandled }),
    );
  }

  /**
   * Returns the partial snapshot that a request belongs to, or undefined if the request should be
   * ignored. A request for a new snapshot replaces any unfinished one.
   */
  async #draftFor(origin: SnapshotRequest): Promise<Draft | undefined> {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = origin;
    if (index <= this.#completedIndex) return undefined;
    // We only receive chunks from our own cluster, but an empty node could have joined a different
    // cluster since the transfer began, so check that the cluster ID still matches.
    const clusterId = this.#loop.clusterId();
    const current = this.#current?.clusterId === clusterId ? this.#current : undefined;
    if (current !== undefined && isSameSnapshot(current.origin, origin)) return current;
    // Ignore delayed chunks from the leader's previous snapshot, so that they don't abort the
    // transfer that's now in progress.
    const isLate = current?.origin.term === origin.term && index < current.origin.lastIncludedIndex;
    if (isLate) return undefined;
    const configuration = decodeConfiguration({ data: origin.configuration });
    if (configuration === undefined) return undefined;
    await this.#current?.writer.abort();
    this.#current = undefined;
    const writer = await this.#store.create({ clusterId, index, term, configuration });
    this.#current = { origin, clusterId, writer, held: [] };
    return this.#current;
  }

  /**
   * Discards the partial snapshot after a failed write, which makes the leader start over. Rethrows
   * the error if it was caused by this node's disk rather than by the data we received.
   */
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

/** The sender has to match too, because two nodes may serialize the same state differently. */
function isSameSnapshot(first: SnapshotRequest, second: SnapshotRequest): boolean {
  return (
    first.from === second.from &&
    first.lastIncludedIndex === second.lastIncludedIndex &&
    first.lastIncludedTerm === second.lastIncludedTerm &&
    first.sizeBytes === second.sizeBytes
  );
}

/**
 * Writes a chunk along with any buffered chunks that follow it, or buffers the chunk if an earlier
 * one is still missing. Returns the snapshot's checksum once the last chunk has been written.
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
    // Skip any bytes that we already have. The chunk could be a duplicate, or could overlap earlier
    // ones if the sender restarted with a different chunk size.
    const newBytes = chunk.data.subarray(writer.sizeBytes - chunk.offsetBytes);
    if (newBytes.byteLength > 0) await writer.write(newBytes);
    if (chunk.checksum !== undefined && writer.sizeBytes === chunk.sizeBytes) return chunk.checksum;
    chunk = draft.held.find(({ offsetBytes }) => offsetBytes <= writer.sizeBytes);
    draft.held = draft.held.filter((other) => other !== chunk);
  }
  return undefined;
}
