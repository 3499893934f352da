// The follower's side of a snapshot transfer: writes the chunks in order, and reports the snapshot
// to the loop when its checksum is correct and it is durable. Thesis figure 5.3.

import { codeOf, type SnapshotStore, type SnapshotWriter } from "@quorate/contracts";
import { decodeConfiguration, type SnapshotRequest } from "@quorate/core";
import type { IncomingSnapshot } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import { WINDOW_CHUNKS } from "./window.ts";

/**
 * The most requests that wait for the disk: a window of chunks, and as many probes and duplicates.
 */
const MAX_WAITING = 2 * WINDOW_CHUNKS;
/**
 * An unfinished snapshot is deleted after this time without a chunk. The leader may have changed,
 * or may have sent entries instead.
 */
export const ABANDON_MS = 60_000;

/** A snapshot that is not completely received yet. */
type Draft = {
  /** The request that began this snapshot. */
  readonly origin: SnapshotRequest;
  readonly clusterId: string;
  readonly writer: SnapshotWriter;
  /** The chunks that wait for a missing earlier chunk. There are at most `WINDOW_CHUNKS`. */
  held: SnapshotRequest[];
};

/** Receives one snapshot at a time. */
export class SnapshotReceiver {
  /**
   * The progress of the most recent transfer, for the status. It stays set when the transfer is
   * complete, and when the log has meanwhile committed the entries that the snapshot covers.
   */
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

  /** True while a chunk is written, or the complete snapshot is installed. */
  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Handles a chunk or probe. The response follows the write, so a slow disk slows the sender. */
  onRequest(chunk: SnapshotRequest): void {
    if (this.#waiting.length >= MAX_WAITING) return;
    this.#waiting.push(chunk);
    if (!this.#isBusy) void this.#drain();
  }

  /** Deletes a snapshot whose transfer has stopped. Returns the time of the next `tick`. */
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
    // The next snapshot must wait. It would replace this snapshot in the store before the install.
    await new Promise<void>((onHandled) =>
      input({ type: "snapshotReceived", snapshot, onHandled }),
    );
  }

  /** Returns the draft to which a request belongs. A new snapshot replaces an unfinished draft. */
  async #draftFor(origin: SnapshotRequest): Promise<Draft | undefined> {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = origin;
    if (index <= this.#completedIndex) return undefined;
    // Only chunks of this node's own cluster are admitted. But an empty node may have joined
    // another cluster since it began its draft.
    const clusterId = this.#loop.clusterId();
    const current = this.#current?.clusterId === clusterId ? this.#current : undefined;
    if (current !== undefined && isSameSnapshot(current.origin, origin)) return current;
    // A late chunk of the leader's previous snapshot must not discard the present draft.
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
   * Discards the draft after a failed write, so that the leader begins again. Rejects if the cause
   * is this node's disk, and not the received bytes.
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

/** The sender counts too, because two nodes may encode the same state in different bytes. */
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
    // A duplicate has no new bytes. A sender that restarted with another chunk size repeats some.
    const newBytes = chunk.data.subarray(writer.sizeBytes - chunk.offsetBytes);
    if (newBytes.byteLength > 0) await writer.write(newBytes);
    if (chunk.checksum !== undefined && writer.sizeBytes === chunk.sizeBytes) return chunk.checksum;
    chunk = draft.held.find(({ offsetBytes }) => offsetBytes <= writer.sizeBytes);
    draft.held = draft.held.filter((other) => other !== chunk);
  }
  return undefined;
}
