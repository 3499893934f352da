// The snapshots of a node: takes, sends, receives and installs them, and compacts the log behind them. Thesis chapter 5.

import { codeOf, type SnapshotStore, type StoredSnapshot } from "@quorate/contracts";
import type { Entry, Ready } from "@quorate/core";
import type { IncomingSnapshot, SnapshotTuning } from "../../api.ts";
import type { Loop } from "../loop.ts";
import type { Replica } from "../replica.ts";
import { SnapshotReceiver, SnapshotSender } from "./transfer.ts";

const MiB = 2 ** 20;

/** A snapshot is due when the log since the latest one has this many times its size, within the limits below. */
const GROWTH_FACTOR = 2;
/** So short a log is applied quickly after a restart, and fewer snapshots slow the writes less. */
const SMALL_GROWTH = { factor: 4, maxBytes: 64 * MiB };
/** Prevents constant snapshots of a small state. */
const MIN_GROWTH_BYTES = 16 * MiB;
/** Limits the log that is applied again after a restart. */
const MAX_GROWTH_BYTES = 1024 * MiB;
/** Counted for each entry besides its data, so that the limits in bytes also limit the number of small entries. */
const ENTRY_OVERHEAD_BYTES = 64;
/** By default, one entry stays in the log for this many bytes of a large snapshot. */
const STATE_BYTES_PER_RETAINED_ENTRY = 1024;
/** How long after the disk had no space for a snapshot the next attempt is made. */
const RETRY_WHEN_FULL_MS = 10_000;

type Parts = Loop & {
  readonly store: SnapshotStore;
  readonly options: SnapshotTuning;
  readonly replica: Replica<never, unknown, unknown>;
};

/** The snapshot work of one node. */
export class SnapshotWork {
  readonly #parts: Parts;
  readonly #volume = new LogVolume();
  readonly #sender: SnapshotSender;
  readonly #receiver: SnapshotReceiver;
  /** The latest snapshot, taken here or received, and the volume of the log up to it. */
  #latest: Mark & { readonly sizeBytes: number };
  /** Snapshots that are being taken or wait for `#previous`, because only one is taken at a time. */
  #pending = 0;
  #previous: Promise<unknown> = Promise.resolve();
  /** No snapshot is taken or received before: the disk was full. Infinity if nothing is postponed. */
  #retryAtMs = Number.POSITIVE_INFINITY;
  #isInstalling = false;

  /** `sizeBytes` is the size of the snapshot that the node started from; 0 without one. */
  constructor(parts: Parts, sizeBytes: number) {
    this.#parts = parts;
    this.#latest = { index: parts.replica.last.index, sizeBytes, totalBytes: 0 };
    this.#sender = new SnapshotSender(parts, parts.store);
    this.#receiver = new SnapshotReceiver(parts, parts.store, (error) => this.#onFailed(error));
  }

  /** The snapshot that is being received or installed. */
  get incoming(): IncomingSnapshot | undefined {
    const { latest } = this.#receiver;
    if (this.#isInstalling) return latest;
    return latest !== undefined && latest.index > this.#parts.raft.status().commitIndex
      ? latest
      : undefined;
  }

  /** Does what the core asks for. */
  perform({ snapshotNeeded, snapshotAnswers, snapshotChunks }: Ready): void {
    for (const peer of snapshotNeeded) this.#sender.begin(peer);
    for (const answer of snapshotAnswers) this.#sender.answered(answer);
    if (this.#isPostponed) return;
    for (const chunk of snapshotChunks) this.#receiver.take(chunk);
  }

  /** Retries a postponed snapshot, and continues or ends transfers. Returns when it must be called again; Infinity for never. */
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

  /** Takes a snapshot now, or after the one under way, and lets the log forget what it contains, but for a tail. */
  async take(): Promise<StoredSnapshot | undefined> {
    this.#pending += 1;
    const persist = () => this.#parts.replica.whenIdle(() => this.#persist());
    const taken = this.#pending === 1 ? persist() : this.#previous.then(persist);
    const onSettled = () => (this.#pending -= 1);
    this.#previous = taken.then(onSettled, onSettled);
    try {
      const stored = await taken;
      this.#parts.input({ type: "snapshotStored", index: stored.index });
      return stored;
    } catch (error) {
      // A newer one came from the leader meanwhile.
      if (codeOf(error) === "QUORATE_SNAPSHOT_STALE") return undefined;
      throw error;
    }
  }

  /** Compacts the log behind a durable snapshot. */
  onStored(snapshotIndex: number): void {
    const { raft, replica, storage, options, publish } = this.#parts;
    // A log up to the size of the state is cheaper to send than the state. In memory it costs more.
    const stateBytes = storage.supports.durable ? this.#latest.sizeBytes : 0;
    const {
      retainEntries = Math.max(10_000, Math.floor(stateBytes / STATE_BYTES_PER_RETAINED_ENTRY)),
      retainBytes = Math.max(32 * MiB, stateBytes),
      pinnedBytes = 256 * MiB,
    } = options;
    const tail = Math.max(
      snapshotIndex - retainEntries,
      this.#volume.reach(snapshotIndex, retainBytes),
    );
    // A peer that is being sent an older snapshot will need the log right behind it, unless that has become too much: then
    // it will be sent the latest one as well.
    const sendingIndex = this.#sender.oldestIndex;
    const pinned = Math.max(sendingIndex, this.#volume.reach(replica.last.index, pinnedBytes));
    const { index } = raft.compact(Math.min(tail, pinned));
    this.#volume.forget(index);
    if (sendingIndex < index)
      publish({ type: "snapshotOutrun", sendingIndex, firstIndex: index + 1, pinnedBytes });
    this.#takeIfDue();
  }

  /** Installs a snapshot from the leader, unless the log has overtaken it while it was stored. */
  onReceived(snapshot: StoredSnapshot, onHandled: () => void): void {
    const { raft, replica } = this.#parts;
    const { index, term, configuration } = snapshot;
    this.#noteLatest(snapshot, this.#volume.totalBytes);
    // The core continues behind the snapshot at once, so a slow install delays no commit.
    if (!raft.snapshotInstalled({ index, term, configuration })) return onHandled();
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

  #takeIfDue(): void {
    const { everyEntries = Number.POSITIVE_INFINITY } = this.#parts.options;
    const entries = this.#parts.replica.last.index - this.#latest.index;
    if (this.#isPostponed || this.#pending > 0 || entries <= 0) return;
    const bytes = this.#volume.totalBytes - this.#latest.totalBytes;
    const isDue =
      entries >= everyEntries || hasOutgrown({ entries, bytes }, this.#latest.sizeBytes);
    if (isDue) this.take().catch((error: unknown) => this.#onFailed(error));
  }

  /** Makes the state of this moment durable. The node continues to work meanwhile. Thesis 5.1. */
  async #persist(): Promise<StoredSnapshot> {
    const { raft, replica, clusterId } = this.#parts;
    const { index, term } = replica.last;
    const { totalBytes } = this.#volume;
    const configuration = raft.configurationAt(index);
    const position = { clusterId: clusterId(), index, term, configuration };
    const stored = await replica.machine.persist(position);
    this.#noteLatest(stored, totalBytes);
    return stored;
  }

  #noteLatest({ index, sizeBytes }: StoredSnapshot, totalBytes: number): void {
    if (index > this.#latest.index) this.#latest = { index, sizeBytes, totalBytes };
  }

  /** Without space for a snapshot a node goes on as it is; whatever else is wrong with the store ends it. */
  #onFailed(error: unknown): void {
    const { clock, onStorageFailed, publish } = this.#parts;
    if (codeOf(error) !== "QUORATE_STORAGE_FULL" || !(error instanceof Error))
      return onStorageFailed(error);
    this.#retryAtMs = clock.now() + RETRY_WHEN_FULL_MS;
    publish({ type: "snapshotPostponed", detail: error.message, retryInMs: RETRY_WHEN_FULL_MS });
  }
}

/** True if the log since a snapshot of `sizeBytes` is large enough for the next one. Thesis 5.1.2. */
export function hasOutgrown(
  log: { readonly entries: number; readonly bytes: number },
  sizeBytes: number,
): boolean {
  const ofSmallState = Math.min(SMALL_GROWTH.factor * sizeBytes, SMALL_GROWTH.maxBytes);
  const growthBytes = Math.max(MIN_GROWTH_BYTES, ofSmallState, GROWTH_FACTOR * sizeBytes);
  const wantedBytes = Math.min(MAX_GROWTH_BYTES, growthBytes);
  return log.bytes + log.entries * ENTRY_OVERHEAD_BYTES >= wantedBytes;
}

/** An index, and the bytes of all entries that were applied up to it since the start. */
type Mark = { readonly index: number; readonly totalBytes: number };

/** Marks lie this far apart, so that their number is bounded by the length of the log in bytes. */
const MARK_BYTES = 64 * 1024;

/** Counts the bytes of the entries applied since the start, to find the index from which the log has a given size. */
export class LogVolume {
  #totalBytes = 0;
  /** Measurements for earlier entries, oldest first. */
  #marks: Mark[] = [];

  get totalBytes(): number {
    return this.#totalBytes;
  }

  /** Entries were applied. */
  add(entries: readonly Entry[]): void {
    for (const { index, data } of entries) {
      const { totalBytes = Number.NEGATIVE_INFINITY } = this.#marks.at(-1) ?? {};
      if (this.#totalBytes - totalBytes >= MARK_BYTES) {
        this.#marks.push({ index: index - 1, totalBytes: this.#totalBytes });
      }
      this.#totalBytes += data.byteLength;
    }
  }

  /**
   * The lowest index behind which, up to `upTo`, there are known to be at most `bytes`; 0 if they are not known to be more.
   * Off by one mark at most, to the side of fewer bytes.
   */
  reach(upTo: number, bytes: number): number {
    const end = this.#marks.find(({ index }) => index >= upTo)?.totalBytes ?? this.#totalBytes;
    const place = this.#marks.findIndex(({ totalBytes }) => end - totalBytes <= bytes);
    if (place === 0) return 0;
    return Math.min(upTo, this.#marks[place]?.index ?? upTo);
  }

  /** The log begins behind `index` now. */
  forget(index: number): void {
    const place = this.#marks.findLastIndex((mark) => mark.index <= index);
    this.#marks = this.#marks.slice(Math.max(0, place));
  }
}
