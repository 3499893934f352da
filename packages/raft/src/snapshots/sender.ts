// The leader's side of a snapshot transfer: sends the latest snapshot to each peer that needs
// entries before the start of the log. Thesis figure 5.3. window.ts decides which chunk is sent
// next.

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

/** The room that a message needs around a chunk. */
const MESSAGE_OVERHEAD_BYTES = 8 * 1024;
const MAX_CHUNK_BYTES = 256 * 1024;
/**
 * The pause before the next transfer, after the store has reported corruption that it can repair.
 */
const RETRY_AFTER_CORRUPTION_MS = 5000;
/** How often the sender checks whether a silent peer has returned. */
const RECHECK_MS = 250;

type Transfer = {
  readonly peer: NodeId;
  /**
   * The term in which the transfer began. A read may end after this node has moved to the term of
   * another leader, and its chunk must not carry that term.
   */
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
  /** The size of a chunk, unless the codec or the configuration leaves less room. */
  readonly #chunkBytes: number;
  readonly #transfers = new Map<NodeId, Transfer>();
  readonly #opening = new Set<NodeId>();
  /** The peers whose transfer has ended, and that may still lack the entries after it. */
  readonly #catchingUp = new Set<NodeId>();
  #sequence = 0;
  /** No transfer begins before this time. */
  #pausedUntilMs: number | undefined;
  #recheckAtMs = Infinity;

  constructor(loop: Loop, store: SnapshotStore) {
    this.#loop = loop;
    this.#store = store;
    // With a very small limit for messages, a chunk gets half of a message.
    const { maxMessageBytes } = loop.transport;
    const room = Math.max(
      maxMessageBytes - MESSAGE_OVERHEAD_BYTES,
      Math.floor(maxMessageBytes / 2),
    );
    this.#chunkBytes = Math.min(MAX_CHUNK_BYTES, room);
  }

  /**
   * The index of the oldest snapshot that is being sent, or Infinity without transfers. The entries
   * after that index are still needed.
   */
  get oldestIndex(): number {
    return Math.min(...[...this.#transfers.values()].map(({ reader }) => reader.snapshot.index));
  }

  /**
   * Returns the lowest index that a peer has reached after its transfer, or Infinity if all such
   * peers have reached `targetIndex`.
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

  /** Returns when {@link tick} must be called next, or Infinity without transfers. */
  nextDeadline(): number {
    const deadlines = [...this.#transfers.values()].map(({ window }) => window.deadlineMs);
    return Math.min(this.#pausedUntilMs ?? Infinity, this.#recheckAtMs, ...deadlines);
  }

  /**
   * Begins to send the latest snapshot to a peer, unless a transfer to that peer is in progress.
   */
  begin(peer: NodeId): void {
    if (this.#transfers.has(peer) || this.#opening.has(peer)) return;
    if (this.#pausedUntilMs !== undefined) return;
    this.#opening.add(peer);
    this.#open(peer).catch(this.#loop.onStorageFailed);
  }

  /** Handles a response, and sends the chunks for which it makes room. */
  onResponse(response: SnapshotResponse): void {
    const transfer = this.#transfers.get(response.from);
    if (transfer?.reader.snapshot.index !== response.lastIncludedIndex) return;
    const nowMs = this.#loop.clock.now();
    transfer.window.onResponse(response, nowMs);
    this.#continue(transfer, nowMs);
  }

  /** Sends probes and lost chunks, and ends transfers to peers that no longer need a snapshot. */
  tick(nowMs: number): void {
    const { term, peers } = this.#loop.raft.status();
    const behind = peers.filter(({ mode }) => mode === "snapshot");
    // A transfer to a dead peer would keep an old snapshot and its entries on the disk for ever.
    const waiting = behind.filter(({ lastContactMs }) => lastContactMs < ABANDON_MS);
    this.#recheckAtMs = waiting.length < behind.length ? nowMs + RECHECK_MS : Infinity;
    for (const [peer, transfer] of this.#transfers) {
      // If the peer has this snapshot and still waits, the entries after the snapshot are gone. The
      // transfer then ends, and the loop below begins a transfer of a newer snapshot.
      const isNeeded = waiting.some(
        ({ id, matchIndex }) => id === peer && matchIndex < transfer.reader.snapshot.index,
      );
      if (isNeeded && transfer.term === term) this.#continue(transfer, nowMs);
      else this.#end(peer, transfer);
    }
    if (nowMs >= (this.#pausedUntilMs ?? Infinity)) this.#pausedUntilMs = undefined;
    for (const { id } of waiting) this.begin(id);
  }

  /** Ends all transfers. */
  close(): void {
    this.#pausedUntilMs = undefined;
    this.#recheckAtMs = Infinity;
    // A follower calls this in every turn, and `clear` allocates.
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
    // Every request carries the configuration beside its chunk.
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
        // A response that arrived during the read may have moved the window.
        const wanted = window.next();
        if (wanted?.offsetBytes !== range.offsetBytes) continue;
        if (wanted.endBytes !== range.endBytes) continue;
        const sequence = window.addChunk(range, clock.now());
        this.#send(transfer, { sequence, offsetBytes: range.offsetBytes, ...chunk });
      }
    } catch (error) {
      // A reader that was closed because the transfer has ended may reject an earlier read.
      if (this.#transfers.get(peer) === transfer) this.#onReadFailed(transfer, error);
    } finally {
      transfer.isReading = false;
    }
  }

  #onReadFailed(transfer: Transfer, error: unknown): void {
    const { clock, publish, scheduleTurn, onStorageFailed } = this.#loop;
    const code = codeOf(error);
    if (code === "QUORATE_SNAPSHOT_STALE") {
      // A store that overwrites its snapshot in place may have had no space to keep the old bytes
      // for this transfer. The store is intact, so the peer gets the latest snapshot instead.
      this.#end(transfer.peer, transfer);
      this.begin(transfer.peer);
    } else if (code === "QUORATE_SNAPSHOT_CORRUPT" && isQuorateError(error) && error.retryable) {
      // The incident makes the state machine repair its snapshot.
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
