// The leader's side of a snapshot transfer (thesis figure 5.3). The latest snapshot is sent to any
// peer that needs entries that have been compacted or are too large to send. See window.ts for how
// the next chunk is chosen.

import {
  codeOf,
  isQuorateError,
  type SnapshotReader,
  type SnapshotStore,
} from "@quorate/contracts";
import {
  encodeConfiguration,
  type NodeId,
  type SnapshotRequest,
  type SnapshotResponse,
} from "@quorate/core";
import type { Loop } from "../loop/loop.ts";
import { ChecksumReader, type ChunkContent } from "./checksum.ts";
import { ABANDON_MS } from "./receiver.ts";
import { SnapshotWindow } from "./window.ts";

/** Space to reserve in each message for everything other than the chunk data. */
const MESSAGE_OVERHEAD_BYTES = 8 * 1024;
const MAX_CHUNK_BYTES = 256 * 1024;
/**
 * How long to wait before starting another transfer after the store reports repairable corruption.
 */
const RETRY_AFTER_CORRUPTION_MS = 5000;
/** How often to check whether an unresponsive peer has come back, or a new snapshot is ready. */
const RECHECK_MS = 250;

type Transfer = {
  readonly peer: NodeId;
  /**
   * The term in which the transfer started. By the time a read completes, this node may have moved
   * on to another leader's term, and the chunk must not be sent with that newer term.
   */
  readonly term: number;
  readonly reader: SnapshotReader;
  readonly content: ChecksumReader;
  readonly window: SnapshotWindow;
  isReading: boolean;
};

/** Manages a leader's outgoing snapshot transfers, with at most one per peer. */
export class SnapshotSender {
  readonly #loop: Loop;
  readonly #store: SnapshotStore;
  /** Returns false while peers have to wait for a newer snapshot than the store has. */
  readonly #isLatestUseful: () => boolean;
  /**
   * The preferred chunk size. Chunks may be smaller if codec overhead or the cluster configuration
   * leaves less room in a message.
   */
  readonly #chunkBytes: number;
  readonly #transfers = new Map<NodeId, Transfer>();
  readonly #opening = new Set<NodeId>();
  /**
   * Peers whose transfer has ended but which may still need the entries that follow the snapshot.
   */
  readonly #catchingUp = new Set<NodeId>();
  #sequence = 0;
  /** If set, new transfers aren't started until this time. */
  #pausedUntilMs: number | undefined;
  #recheckAtMs = Infinity;

  constructor(loop: Loop, store: SnapshotStore, isLatestUseful: () => boolean = () => true) {
    this.#loop = loop;
    this.#isLatestUseful = isLatestUseful;
    this.#store = store;
    // If the message size limit is very small, fall back to using half of each message for data.
    const { maxMessageBytes } = loop.transport;
    const room = Math.max(
      maxMessageBytes - MESSAGE_OVERHEAD_BYTES,
      Math.floor(maxMessageBytes / 2),
    );
    this.#chunkBytes = Math.min(MAX_CHUNK_BYTES, room);
  }

  /**
   * The index of the oldest snapshot that's being sent, or Infinity if there are no transfers. The
   * log needs to keep the entries after this index.
   */
  get oldestIndex(): number {
    return Math.min(...[...this.#transfers.values()].map(({ reader }) => reader.snapshot.index));
  }

  /**
   * Returns the lowest match index among the peers that are catching up after a transfer, or
   * Infinity if they've all reached `targetIndex`. Peers that have caught up are no longer tracked.
   */
  pruneCatchingUp(targetIndex: number): number {
    const { peers, firstIndex } = this.#loop.raft.status();
    const behind = peers.filter(
      ({ id, matchIndex }) =>
        this.#catchingUp.has(id) && matchIndex >= firstIndex - 1 && matchIndex < targetIndex,
    );
    this.#catchingUp.clear();
    for (const { id } of behind) this.#catchingUp.add(id);
    return Math.min(...behind.map(({ matchIndex }) => matchIndex));
  }

  /**
   * Returns the time at which {@link tick} should next be called, or Infinity if there are no
   * transfers.
   */
  nextDeadline(): number {
    const deadlines = [...this.#transfers.values()].map(({ window }) => window.deadlineMs);
    return Math.min(this.#pausedUntilMs ?? Infinity, this.#recheckAtMs, ...deadlines);
  }

  /**
   * Starts sending the latest snapshot to a peer, unless a transfer to that peer is already in
   * progress.
   */
  begin(peer: NodeId): void {
    if (this.#transfers.has(peer) || this.#opening.has(peer)) return;
    if (this.#pausedUntilMs !== undefined) return;
    if (!this.#isLatestUseful()) {
      this.#recheckAtMs = Math.min(this.#recheckAtMs, this.#loop.clock.now() + RECHECK_MS);
      return;
    }
    this.#opening.add(peer);
    this.#open(peer).catch(this.#loop.onStorageFailed);
  }

  /** Handles a peer's response, and sends more chunks if there's now room in the window. */
  onResponse(response: SnapshotResponse): void {
    const transfer = this.#transfers.get(response.from);
    if (transfer?.reader.snapshot.index !== response.lastIncludedIndex) return;
    const nowMs = this.#loop.clock.now();
    transfer.window.onResponse(response, nowMs);
    this.#continue(transfer, nowMs);
  }

  /**
   * Sends probes, retransmits lost chunks, and ends transfers to peers that no longer need a
   * snapshot.
   */
  tick(nowMs: number): void {
    const { term, peers } = this.#loop.raft.status();
    const behind = peers.filter(({ mode }) => mode === "snapshot");
    // Give up on unresponsive peers. Otherwise a transfer to a dead peer would keep an old snapshot
    // and the entries after it on disk forever.
    const waiting = behind.filter(({ lastContactMs }) => lastContactMs < ABANDON_MS);
    this.#recheckAtMs = waiting.length < behind.length ? nowMs + RECHECK_MS : Infinity;
    for (const [peer, transfer] of this.#transfers) {
      // If the peer has received this snapshot but still needs one, the entries after it must have
      // been compacted. In that case we end the transfer, and the loop below starts sending a newer
      // snapshot.
      const isNeeded = waiting.some(
        ({ id, matchIndex }) => id === peer && matchIndex < transfer.reader.snapshot.index,
      );
      if (isNeeded && transfer.term === term) this.#continue(transfer, nowMs);
      else this.#end(peer, transfer);
    }
    if (nowMs >= (this.#pausedUntilMs ?? Infinity)) this.#pausedUntilMs = undefined;
    for (const { id } of waiting) this.begin(id);
  }

  /** Cancels all transfers that are in progress. */
  close(): void {
    this.#pausedUntilMs = undefined;
    this.#recheckAtMs = Infinity;
    // Check the size first, because followers call this on every turn and `clear` allocates even
    // when the set is empty.
    if (this.#opening.size > 0) this.#opening.clear();
    for (const [peer, transfer] of this.#transfers) this.#end(peer, transfer);
  }

  async #open(peer: NodeId): Promise<void> {
    const { raft, clock, capacity } = this.#loop;
    const { term } = raft.status();
    const reader = await this.#store.openLatest();
    const isStillWanted = this.#opening.delete(peer);
    if (reader === undefined || !isStillWanted) {
      await reader?.close();
      return;
    }
    // Every request includes the cluster configuration, which leaves less room for the chunk.
    const configurationBytes = encodeConfiguration(reader.snapshot.configuration).length;
    const roomBytes = Math.max(1, capacity.dataBytes - configurationBytes);
    const window = new SnapshotWindow({
      sizeBytes: reader.snapshot.sizeBytes,
      chunkBytes: Math.min(this.#chunkBytes, roomBytes),
      heartbeatMs: raft.options.timing.heartbeatMs,
      nextSequence: () => this.#nextSequence(),
    });
    const content = new ChecksumReader(reader, clock);
    const transfer = { peer, term, reader, content, window, isReading: false };
    this.#transfers.set(peer, transfer);
    this.#continue(transfer, clock.now());
  }

  #nextSequence(): number {
    this.#sequence += 1;
    return this.#sequence;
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
    const { clock } = this.#loop;
    const { peer, content, window } = transfer;
    transfer.isReading = true;
    try {
      for (let range = window.next(); range !== undefined; range = window.next()) {
        const chunk = await content.read(range);
        if (this.#transfers.get(peer) !== transfer) return;
        // A response may have moved the window while we were reading, so check that this chunk is
        // still the one to send.
        const wanted = window.next();
        if (wanted?.offsetBytes !== range.offsetBytes) continue;
        if (wanted.endBytes !== range.endBytes) continue;
        const sequence = window.addChunk(range, clock.now());
        this.#send(transfer, { sequence, offsetBytes: range.offsetBytes, ...chunk });
      }
    } catch (error) {
      // Ignore the error if the transfer has already ended, because closing the reader can cause a
      // pending read to fail.
      if (this.#transfers.get(peer) === transfer) this.#onReadFailed(transfer, error);
    } finally {
      transfer.isReading = false;
    }
  }

  #onReadFailed(transfer: Transfer, error: unknown): void {
    const { clock, publish, scheduleTurn, onStorageFailed } = this.#loop;
    const code = codeOf(error);
    if (code === "QUORATE_SNAPSHOT_STALE") {
      // A store that overwrites its snapshot in place may not have had enough space to keep the old
      // data for this transfer. The store itself is fine, so start again with the latest snapshot.
      this.#end(transfer.peer, transfer);
      this.begin(transfer.peer);
    } else if (code === "QUORATE_SNAPSHOT_CORRUPT" && isQuorateError(error) && error.retryable) {
      // Publishing the incident prompts the state machine to repair its snapshot, so pause before
      // trying again.
      this.#end(transfer.peer, transfer);
      this.#pausedUntilMs = clock.now() + RETRY_AFTER_CORRUPTION_MS;
      publish({ type: "incident", code, detail: error.message, hint: error.hint });
      scheduleTurn();
    } else {
      onStorageFailed(error);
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
    this.#catchingUp.add(peer);
    reader.close().catch(this.#loop.onStorageFailed);
  }
}
