// Takes the snapshots of a node, installs the snapshots of its leader, and compacts the log. Thesis
// chapter 5.
//
// growth.ts and first-snapshot.ts decide when a snapshot is due. sender.ts and receiver.ts transfer
// snapshots between nodes.

import {
  codeOf,
  QuorateError,
  type SnapshotReader,
  type SnapshotStore,
  type StoredSnapshot,
} from "@quorate/contracts";
import type { Entry, Ready } from "@quorate/core";
import type { IncomingSnapshot, SnapshotTuning } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import type { Replica } from "../loop/replica.ts";
import type { Blocking } from "./blocking.ts";
import type { FirstSnapshot } from "./first-snapshot.ts";
import { hasOutgrown, LogVolume, type Mark } from "./growth.ts";
import { SnapshotReceiver } from "./receiver.ts";
import { SnapshotSender } from "./sender.ts";

const MiB = 2 ** 20;
const DEFAULT_RETAIN_BYTES = 32 * MiB;
const DEFAULT_PINNED_BYTES = 256 * MiB;

/** By default, one entry stays in the log for this many bytes of a large snapshot. */
const STATE_BYTES_PER_RETAINED_ENTRY = 1024;
/** The pause before the next attempt, after the disk had no space for a snapshot. */
const RETRY_WHEN_FULL_MS = 10_000;

type Parts = Loop & {
  readonly store: SnapshotStore;
  readonly options: SnapshotTuning;
  readonly replica: Replica<never, unknown, unknown>;
  readonly blocking: Blocking | undefined;
  /** Undefined for a `DurableStateMachine`. */
  readonly first: FirstSnapshot | undefined;
};

/** The snapshot work of one node. */
export class SnapshotWork {
  readonly #parts: Parts;
  readonly #volume: LogVolume;
  readonly #sender: SnapshotSender;
  readonly #receiver: SnapshotReceiver;
  /** The latest snapshot, taken here or received, and the bytes of the entries up to its index. */
  #latest: Mark & { readonly sizeBytes: number };
  /** The number of snapshots that are in progress or wait. Only one is taken at a time. */
  #pending = 0;
  #previous: Promise<unknown> = Promise.resolve();
  /** After a full disk, no snapshot is taken or received before this time. Otherwise Infinity. */
  #retryAtMs = Number.POSITIVE_INFINITY;
  #isInstalling = false;
  /** Returns the first entry that the archive needs. */
  #pinnedIndex = (): number => Infinity;
  /** Defined while the log is longer only because of the archive. */
  #held: { readonly snapshotIndex: number; readonly pinnedIndex: number } | undefined;

  /**
   * `sizeBytes` is the size of the snapshot from which the node started, or 0 if there was none.
   */
  constructor(parts: Parts, sizeBytes: number) {
    this.#parts = parts;
    this.#latest = { index: parts.replica.last.index, sizeBytes, totalBytes: 0 };
    const afterIndex = parts.raft.status().firstIndex - 1;
    this.#volume = new LogVolume({ afterIndex, count: this.#latest.index - afterIndex });
    this.#sender = new SnapshotSender(parts, parts.store);
    this.#receiver = new SnapshotReceiver(parts, parts.store, (error) => this.#onFailed(error));
  }

  /** The snapshot that is being received or installed. */
  get incoming(): IncomingSnapshot | undefined {
    const { latest } = this.#receiver;
    if (latest === undefined || this.#isInstalling) return latest;
    const isStillNeeded = latest.index > this.#parts.raft.status().commitIndex;
    return isStillNeeded ? latest : undefined;
  }

  /** False for a transfer that only waits for its sender, whose cluster may be gone. */
  get isReceiving(): boolean {
    return this.#receiver.isBusy;
  }

  /** The index of the latest snapshot, or 0. */
  get latestIndex(): number {
    return this.#latest.index;
  }

  /** The size of the latest snapshot, or 0. */
  get latestBytes(): number {
    return this.#latest.sizeBytes;
  }

  get isTaking(): boolean {
    return this.#pending > 0;
  }

  get first(): FirstSnapshot | undefined {
    return this.#parts.first;
  }

  /** The most bytes of entries that the log keeps for the archive. */
  get maxPinnedBytes(): number {
    const { storage, options } = this.#parts;
    const {
      retainBytes = DEFAULT_RETAIN_BYTES,
      pinnedBytes = Math.max(DEFAULT_PINNED_BYTES, this.#latest.sizeBytes),
    } = options;
    const { freeBytes = Infinity } = storage;
    return Math.min(storage.supports.durable ? pinnedBytes : retainBytes, freeBytes / 4);
  }

  /** Begins the transfers that the core requests, and passes on the messages of transfers. */
  perform({ snapshotNeeded, snapshotResponses, snapshotChunks }: Ready): void {
    for (const peer of snapshotNeeded) this.#sender.begin(peer);
    for (const response of snapshotResponses) this.#sender.onResponse(response);
    if (this.#isPostponed) return;
    for (const chunk of snapshotChunks) this.#receiver.onRequest(chunk);
  }

  /**
   * Retries a postponed snapshot, and continues or ends transfers. Returns the time of the next
   * `tick`, or Infinity.
   */
  tick(nowMs: number): number {
    if (nowMs >= this.#retryAtMs) {
      this.#retryAtMs = Number.POSITIVE_INFINITY;
      this.#takeIfDue();
    }
    if (!this.#parts.raft.isLeader) this.#sender.close();
    else if (nowMs >= this.#sender.nextDeadline()) this.#sender.tick(nowMs);
    return Math.min(this.#sender.nextDeadline(), this.#receiver.tick(nowMs), this.#retryAtMs);
  }

  /** Takes a snapshot if the log has grown enough. */
  afterApply(entries: readonly Entry[]): void {
    this.#volume.add(entries);
    this.#takeIfDue();
  }

  /** Takes a snapshot now, or after the snapshot in progress. The log is compacted afterwards. */
  async take(): Promise<StoredSnapshot | undefined> {
    this.#pending += 1;
    const persist = () => this.#announceAndPersist();
    const taken = this.#pending === 1 ? persist() : this.#previous.then(persist);
    const onSettled = (): void => {
      this.#pending -= 1;
    };
    this.#previous = taken.then(onSettled, onSettled);
    try {
      const stored = await taken;
      this.#parts.input({ type: "snapshotStored", index: stored.index });
      return stored;
    } catch (error) {
      // A newer snapshot has arrived from the leader meanwhile.
      if (codeOf(error) === "QUORATE_SNAPSHOT_STALE") return undefined;
      throw error;
    }
  }

  /** Opens the latest snapshot. If it ends before `minIndex`, a snapshot is taken first. */
  async open(minIndex: number): Promise<SnapshotReader> {
    if (this.#latest.index < minIndex) await this.take();
    const reader = await this.#parts.store.openLatest();
    if (reader !== undefined) return reader;
    throw new QuorateError({
      code: "QUORATE_SNAPSHOT_FAILED",
      message: "there is no snapshot yet",
    });
  }

  /** Keeps the log from `index()` on, within the limit `pinnedBytes`. */
  pinFrom(index: () => number): void {
    this.#pinnedIndex = index;
  }

  /**
   * Repeats a snapshot or a compaction that the pin has limited. A node with a full disk applies no
   * more writes, so nothing else would free that space.
   */
  releasePin(): void {
    const { storage, input } = this.#parts;
    if (this.#isLatestInitial) this.#takeIfDue();
    if (this.#held === undefined) return;
    const { snapshotIndex: index, pinnedIndex } = this.#held;
    const isReleased = storage.isDiskLow === true || this.#pinnedIndex() > pinnedIndex;
    if (isReleased) input({ type: "snapshotStored", index });
  }

  /**
   * Compacts the log up to a durable snapshot, except for the entries that peers may still need.
   */
  onStored(snapshotIndex: number): void {
    const { raft, replica, storage, options, publish } = this.#parts;
    // A log up to the size of the state is cheaper to send than the state. A log in memory is too
    // expensive to keep for that reason.
    const stateBytes = storage.supports.durable ? this.#latest.sizeBytes : 0;
    const {
      retainEntries = Math.max(10_000, Math.floor(stateBytes / STATE_BYTES_PER_RETAINED_ENTRY)),
      retainBytes = Math.max(DEFAULT_RETAIN_BYTES, stateBytes),
      pinnedBytes = Math.max(DEFAULT_PINNED_BYTES, stateBytes),
    } = options;
    const indexBeforeTail = Math.max(
      snapshotIndex - retainEntries,
      this.#volume.reach(snapshotIndex, retainBytes),
    );
    // A peer that is receiving an older snapshot will need the entries after that snapshot. If they
    // exceed `pinnedBytes`, they are dropped anyway, and the peer needs the latest snapshot too.
    const sendingIndex = this.#sender.oldestIndex;
    // The transfer of a state that is larger than the tail may take longer than the tail lasts. If
    // its entries were dropped as soon as it ends, one transfer would follow another for ever.
    const isLarge = this.#latest.sizeBytes > retainBytes;
    const catchUpIndex = isLarge ? this.#sender.pruneCatchingUp(indexBeforeTail) : Infinity;
    const indexBeforePinned = Math.max(
      Math.min(sendingIndex, catchUpIndex),
      this.#volume.reach(replica.last.index, pinnedBytes),
    );
    const wantedIndex = Math.min(indexBeforeTail, indexBeforePinned);
    const archiveIndex = this.#indexBeforePin();
    const pinnedIndex = archiveIndex + 1;
    this.#held = archiveIndex < wantedIndex ? { snapshotIndex, pinnedIndex } : undefined;
    const { index } = raft.compact(Math.min(wantedIndex, archiveIndex));
    this.#volume.forget(index);
    if (sendingIndex < index) {
      publish({ type: "snapshotOutrun", sendingIndex, firstIndex: index + 1, pinnedBytes });
    }
    this.#takeIfDue();
  }

  /**
   * Installs a snapshot from the leader, unless the log has overtaken it while it was being stored.
   */
  onReceived(snapshot: StoredSnapshot, onHandled: () => void): void {
    const { raft, replica } = this.#parts;
    const { index, term, configuration } = snapshot;
    this.#noteLatest(snapshot, this.#volume.totalBytes);
    // The core continues after the snapshot at once, so that a slow install delays no commit.
    if (!raft.snapshotInstalled({ index, term, configuration })) {
      onHandled();
      return;
    }
    this.#isInstalling = true;
    replica.install(snapshot, () => {
      this.#isInstalling = false;
      onHandled();
    });
  }

  /** Ends all transfers to peers. */
  close(): void {
    this.#sender.close();
  }

  get #isPostponed(): boolean {
    return this.#retryAtMs !== Number.POSITIVE_INFINITY;
  }

  /** True while the latest snapshot has the state with which a new or restored cluster began. */
  get #isLatestInitial(): boolean {
    const { index } = this.#latest;
    if (this.first !== undefined && index === 1) return true;
    return index > 0 && index <= (this.#parts.descent()?.index ?? 0);
  }

  /** Returns Infinity if the pinned entries are too large. A part of them would close no gap. */
  #indexBeforePin(): number {
    const { raft, storage } = this.#parts;
    const pinnedIndex = this.#pinnedIndex();
    if (pinnedIndex === Infinity || storage.isDiskLow === true) return Infinity;
    const index = Math.max(pinnedIndex, raft.status().firstIndex) - 1;
    return this.#volume.bytesAfter(index) <= this.maxPinnedBytes ? index : Infinity;
  }

  #takeIfDue(): void {
    const { everyEntries = Number.POSITIVE_INFINITY } = this.#parts.options;
    const entries = this.#parts.replica.last.index - this.#latest.index;
    if (this.#isPostponed || this.#pending > 0 || entries <= 0) return;
    const bytes = this.#volume.totalBytes - this.#latest.totalBytes;
    const { freeBytes } = this.#parts.storage;
    const isDue =
      entries >= everyEntries || hasOutgrown({ entries, bytes, freeBytes }, this.#latest.sizeBytes);
    const isFirst = this.first !== undefined && this.#latest.index === 0;
    if (!isDue && !isFirst) return;
    // The archive begins with the initial snapshot. If a new one replaced it before its upload, the
    // moments between the two could never be restored.
    if (this.#isLatestInitial && this.#indexBeforePin() <= this.#latest.index) return;
    this.take().catch((error: unknown) => this.#onFailed(error));
  }

  #announceAndPersist(): Promise<StoredSnapshot> {
    const { replica, blocking } = this.#parts;
    const persist = () => replica.whenIdle(() => this.#persist());
    const announcing = blocking?.announce("persist", this.latestBytes);
    return announcing === undefined ? persist() : announcing.then(persist);
  }

  /** Makes the state of this moment durable. The node continues to work meanwhile. Thesis 5.1. */
  async #persist(): Promise<StoredSnapshot> {
    const { raft, replica, clusterId } = this.#parts;
    const { index, term } = replica.last;
    const { totalBytes } = this.#volume;
    const configuration = raft.configurationAt(index);
    const position = { clusterId: clusterId(), index, term, configuration };
    const stored = await replica.persist(position);
    this.#noteLatest(stored, totalBytes);
    return stored;
  }

  #noteLatest({ index, sizeBytes }: StoredSnapshot, totalBytes: number): void {
    if (index > this.#latest.index) this.#latest = { index, sizeBytes, totalBytes };
  }

  /** A full disk only postpones snapshots. Every other error of the store stops the node. */
  #onFailed(error: unknown): void {
    const { clock, onStorageFailed, publish } = this.#parts;
    if (codeOf(error) !== "QUORATE_STORAGE_FULL" || !(error instanceof Error)) {
      onStorageFailed(error);
      return;
    }
    this.#retryAtMs = clock.now() + RETRY_WHEN_FULL_MS;
    publish({ type: "snapshotPostponed", detail: error.message, retryInMs: RETRY_WHEN_FULL_MS });
  }
}
