// The snapshots of a node: takes, sends, receives and installs them, and compacts the log behind them. Thesis chapter 5.

import {
  codeOf,
  QuorateError,
  type SnapshotReader,
  type SnapshotStore,
  type StoredSnapshot,
  type Transport,
} from "@quorate/contracts";
import type { Entry, NodeId, Ready } from "@quorate/core";
import type { IncomingSnapshot, SnapshotOptions } from "./api.ts";
import type { Loop } from "./loop.ts";
import type { Replica } from "./replica.ts";
import { type LogExtent, LogVolume, SnapshotTaker } from "./snapshot-taker.ts";
import { SnapshotReceiver, SnapshotSender } from "./snapshot-transfer.ts";

const KiB = 1024;

/** Room that a message needs around a chunk. */
const MESSAGE_OVERHEAD_BYTES = 8 * KiB;
const MAX_CHUNK_BYTES = 256 * KiB;
/** How long a chunk may stay unanswered before it is sent again. */
const RESEND_MS = 500;
/** How long after the disk had no space for a snapshot the next attempt is made. */
const RETRY_WHEN_FULL_MS = 10_000;
const DEFAULT_RETAIN_ENTRIES = 10_000;
const DEFAULT_RETAIN_BYTES = 32 * KiB * KiB;
const DEFAULT_PINNED_BYTES = 256 * KiB * KiB;

type SnapshotWorkParts = Loop & {
  readonly options: SnapshotOptions;
  readonly replica: Pick<Replica<never, unknown, unknown>, "last" | "snapshot" | "restore">;
  readonly transport: Transport;
  /** Size of the snapshot that the node started from; 0 without one. */
  readonly snapshotBytes: number;
};

/** The snapshot work of one node. */
export class SnapshotWork {
  readonly #parts: SnapshotWorkParts;
  readonly #volume = new LogVolume();
  readonly #taker: SnapshotTaker;
  readonly #sender: SnapshotSender;
  readonly #receiver: SnapshotReceiver;
  /** No snapshot is taken or received before: the disk was full. */
  #retryAtMs = Number.NEGATIVE_INFINITY;

  constructor(parts: SnapshotWorkParts) {
    const { options, transport, raft, replica, input, clock } = parts;
    const { store, everyEntries } = options;
    const header = (to: NodeId) => ({ from: raft.options.id, to, term: raft.status().term });
    this.#parts = parts;
    const capture = () => {
      const { index, term } = replica.last;
      const position = { index, term, configuration: raft.configurationAt(index) };
      return { position, totalBytes: this.#volume.totalBytes, content: replica.snapshot() };
    };
    const latest = { index: replica.last.index, sizeBytes: parts.snapshotBytes };
    this.#taker = new SnapshotTaker({ store, clock, everyEntries, capture }, latest);
    this.#sender = new SnapshotSender({
      store,
      chunkBytes: chunkBytesFor(transport.maxMessageBytes),
      resendMs: RESEND_MS,
      now: () => clock.now(),
      send: (to, chunk) => transport.send({ ...header(to), ...chunk }),
      onError: (error) => input({ type: "storageFailed", error }),
    });
    this.#receiver = new SnapshotReceiver({
      store,
      answer: ({ from, lastIncludedIndex }, receivedBytes) =>
        transport.send({ type: "snapshotResponse", ...header(from), lastIncludedIndex, receivedBytes }),
      onComplete: async (snapshot) => input({ type: "snapshotReceived", snapshot, content: await readSnapshot(store) }),
      onError: (error) => this.#failed(error),
    });
  }

  /** The snapshot that is being received or installed. */
  get incoming(): IncomingSnapshot | undefined {
    const { latest } = this.#receiver;
    return latest !== undefined && latest.index > this.#parts.raft.status().commitIndex ? latest : undefined;
  }

  /** Does what the core asks for. */
  perform({ snapshotNeeded, snapshotAnswers, snapshotChunks }: Ready): void {
    for (const peer of snapshotNeeded) this.#sender.begin(peer);
    for (const answer of snapshotAnswers) this.#sender.answered(answer);
    if (this.#isPostponed) return;
    for (const chunk of snapshotChunks) this.#receiver.take(chunk);
  }

  /** Looks at the time and at who still waits for a snapshot. */
  tick(nowMs: number): void {
    const { raft } = this.#parts;
    if (!raft.isLeader) this.#sender.close();
    else if (nowMs >= this.#sender.nextDeadline()) {
      const waiting = raft.status().peers.filter(({ mode }) => mode === "snapshot");
      this.#sender.tick(nowMs, new Map(waiting.map(({ id, matchIndex }) => [id, matchIndex])));
    }
  }

  /** When {@link tick} has something to do; Infinity for never. */
  nextDeadline(): number {
    return this.#sender.nextDeadline();
  }

  /** Takes a snapshot if the log has grown enough. */
  afterApply(entries: readonly Entry[]): void {
    this.#volume.add(entries);
    this.#takeIfDue();
  }

  /** Takes a snapshot of this moment's state and lets the log forget what it contains, but for a tail. */
  async take(): Promise<StoredSnapshot | undefined> {
    try {
      const stored = await this.#taker.take();
      this.#parts.input({ type: "snapshotStored", index: stored.index });
      return stored;
    } catch (error) {
      // A newer one came from the leader meanwhile.
      if (codeOf(error) === "QUORATE_SNAPSHOT_STALE") return undefined;
      throw error;
    }
  }

  #takeIfDue(): void {
    if (this.#isPostponed || !this.#taker.isDue(this.#extent())) return;
    this.take().catch((error: unknown) => this.#failed(error));
  }

  get #isPostponed(): boolean {
    return this.#parts.clock.now() < this.#retryAtMs;
  }

  /** Without space for a snapshot a node goes on as it is; whatever else is wrong with the store ends it. */
  #failed(error: unknown): void {
    const { clock, input, publish } = this.#parts;
    if (codeOf(error) !== "QUORATE_STORAGE_FULL" || !(error instanceof Error)) {
      input({ type: "storageFailed", error });
      return;
    }
    this.#retryAtMs = clock.now() + RETRY_WHEN_FULL_MS;
    publish({ type: "snapshotPostponed", detail: error.message, retryInMs: RETRY_WHEN_FULL_MS });
  }

  #extent(): LogExtent {
    return { index: this.#parts.replica.last.index, totalBytes: this.#volume.totalBytes };
  }

  /** Compacts the log behind a durable snapshot. */
  onStored(snapshotIndex: number): void {
    const { raft, replica, options, publish } = this.#parts;
    const { retainEntries = DEFAULT_RETAIN_ENTRIES, retainBytes = DEFAULT_RETAIN_BYTES } = options;
    const { pinnedBytes = DEFAULT_PINNED_BYTES } = options;
    const tail = Math.max(snapshotIndex - retainEntries, this.#volume.reach(snapshotIndex, retainBytes));
    // A peer that is being sent an older snapshot will need the log right behind it, unless that has become too much: then
    // it will be sent the latest one as well.
    const pinned = Math.max(this.#sender.oldestIndex, this.#volume.reach(replica.last.index, pinnedBytes));
    const firstIndex = raft.compact(Math.min(tail, pinned)).index + 1;
    this.#volume.forget(firstIndex - 1);
    const sendingIndex = this.#sender.oldestIndex;
    if (sendingIndex + 1 < firstIndex) publish({ type: "snapshotOutrun", sendingIndex, firstIndex, pinnedBytes });
    this.#takeIfDue();
  }

  close(): Promise<void> {
    this.#sender.close();
    return this.#parts.options.store.close();
  }

  /** Installs a snapshot from the leader, unless the log has overtaken it while it was stored. */
  onReceived(snapshot: StoredSnapshot, content: Uint8Array): void {
    const { raft, replica } = this.#parts;
    const { index, term, configuration } = snapshot;
    this.#taker.noteLatest(snapshot, this.#volume.totalBytes);
    if (raft.snapshotInstalled({ index, term, configuration })) replica.restore(content, { index, term });
  }
}

/** Returns the size of a chunk: the maximum message size without the other fields, but at least half of it. */
function chunkBytesFor(maxMessageBytes: number): number {
  const room = Math.max(maxMessageBytes - MESSAGE_OVERHEAD_BYTES, Math.floor(maxMessageBytes / 2));
  return Math.min(MAX_CHUNK_BYTES, room);
}

/** Bytes asked of the store at once. */
const READ_BYTES = 256 * 1024;

/** The whole content of the latest snapshot. Rejects with `QUORATE_SNAPSHOT_CORRUPT`. */
export async function readSnapshot(store: SnapshotStore): Promise<Uint8Array> {
  const reader = await store.openLatest();
  if (reader === undefined) throw missing();
  try {
    return await readAll(reader);
  } finally {
    await reader.close();
  }
}

async function readAll(reader: SnapshotReader): Promise<Uint8Array> {
  const { sizeBytes } = reader.snapshot;
  const content = new Uint8Array(sizeBytes);
  for (let offset = 0; offset < sizeBytes; ) {
    const chunk = await reader.read(offset, READ_BYTES);
    if (chunk.byteLength === 0) throw missing();
    content.set(chunk, offset);
    offset += chunk.byteLength;
  }
  return content;
}

function missing(): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_CORRUPT",
    message: "the latest snapshot ends before its end",
    hint: "remove the data directory and let the other servers bring this one up to date",
  });
}
