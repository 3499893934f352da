// Connects a snapshot sender to a receiver over a simulated link with configurable latency,
// bandwidth and faults.

import type { SnapshotReader, SnapshotStore } from "@quorate/contracts";
import type { Message, SnapshotRequest, SnapshotResponse } from "@quorate/core";
import { memoryDisk, memorySnapshotStore, VirtualClock } from "@quorate/memory";
import type { Input, Loop } from "../../src/loop/loop.ts";
import { SnapshotReceiver } from "../../src/snapshots/receiver.ts";
import { SnapshotSender } from "../../src/snapshots/sender.ts";

export const CHUNK_BYTES = 4096;
export const HEARTBEAT_MS = 50;

type Sent = SnapshotRequest | SnapshotResponse;

export type LinkSettings = {
  readonly chunks?: number;
  /** The link's one-way latency. */
  readonly latencyMs?: number;
  /** How long it takes to transmit one chunk, which determines the link's bandwidth. */
  readonly chunkMs?: number;
  /** How many chunks the link can queue before it starts dropping them. */
  readonly queueChunks?: number;
  /**
   * Returns an extra delay in milliseconds for each copy of the message to deliver. An empty array
   * drops the message.
   */
  readonly copies?: (message: Sent) => readonly number[];
  readonly reader?: (reader: SnapshotReader) => SnapshotReader;
  readonly beforeWrite?: (offsetBytes: number) => Promise<void> | undefined;
};

export class SnapshotLink {
  readonly clock = new VirtualClock();
  readonly content: Uint8Array;
  /** Every chunk that the sender has passed to the link, including resends but not empty probes. */
  readonly chunks: SnapshotRequest[] = [];
  readonly errors: unknown[] = [];
  readonly peer = { id: "n2", mode: "snapshot", matchIndex: 0, lastContactMs: 0 };
  readonly target = memoryDisk();
  clusterId = "c1";
  /** The longest that a heartbeat would have been queued behind snapshot chunks. */
  longestQueueMs = 0;
  /** The peak number of bytes that had been sent but not yet written by the receiver. */
  mostUnwrittenBytes = 0;
  readonly #settings: LinkSettings;
  #sender: SnapshotSender | undefined;
  #receiver: SnapshotReceiver | undefined;
  #term = 1;
  #freeAtMs = 0;
  #writtenBytes = 0;
  #isReceived = false;

  constructor(settings: LinkSettings) {
    this.#settings = settings;
    const sizeBytes = Math.round((settings.chunks ?? 100) * CHUNK_BYTES);
    this.content = new Uint8Array(sizeBytes).map((_, at) => at * 31 + (at >>> 8) * 17);
  }

  static async started(settings: LinkSettings = {}): Promise<SnapshotLink> {
    const link = new SnapshotLink(settings);
    await link.startReceiver();
    await link.startSender();
    return link;
  }

  /** Replaces the current sender with a new one in the next term. */
  async startSender({ id = "n1", chunkBytes = CHUNK_BYTES } = {}): Promise<void> {
    const { reader: decorate = (reader) => reader } = this.#settings;
    this.#sender?.close();
    this.#term += 1;
    const store = memorySnapshotStore(memoryDisk());
    await store.load();
    const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
    const writer = await store.create({ clusterId: "c1", index: 9, term: 1, configuration });
    await writer.write(this.content);
    await writer.commit();
    const reader = await store.openLatest();
    // The sender only calls `openLatest`, so the other methods can be left out.
    const source = { openLatest: async () => reader && decorate(reader) } as SnapshotStore;
    this.#sender = new SnapshotSender(this.#loop(id, chunkBytes), source);
    this.#sender.begin("n2");
  }

  /** Starts a new receiver. Any partial snapshot that the previous receiver had is lost. */
  async startReceiver(): Promise<void> {
    const store = memorySnapshotStore(this.target);
    await store.load();
    const create = store.create.bind(store);
    store.create = async (position) => {
      const writer = await create(position);
      const write = writer.write.bind(writer);
      writer.write = async (chunk) => {
        await this.#settings.beforeWrite?.(writer.sizeBytes);
        await write(chunk);
        this.#writtenBytes = writer.sizeBytes;
      };
      return writer;
    };
    const onError = (error: unknown): void => void this.errors.push(error);
    this.#receiver = new SnapshotReceiver(this.#loop("n2", CHUNK_BYTES), store, onError);
  }

  /**
   * Advances the clock until the snapshot is received or `limitMs` has elapsed, and returns the
   * current virtual time.
   */
  async run(limitMs = 60_000): Promise<number> {
    const endMs = this.clock.now() + limitMs;
    while (!this.#isReceived && this.clock.now() < endMs) {
      await this.clock.run(1);
      const nowMs = this.clock.now();
      if (this.#sender && nowMs >= this.#sender.nextDeadline()) this.#sender.tick(nowMs);
      this.#receiver?.tick(nowMs);
    }
    return this.clock.now();
  }

  /**
   * True once the receiver has stored an exact copy of the snapshot and reported it to the core.
   */
  get isComplete(): boolean {
    const stored = this.target.snapshot?.content;
    return this.#isReceived && stored !== undefined && Buffer.compare(stored, this.content) === 0;
  }

  #loop(id: string, chunkBytes: number): Loop {
    const parts: unknown = {
      raft: {
        options: { id, timing: { heartbeatMs: HEARTBEAT_MS } },
        status: () => ({ term: this.#term, peers: [this.peer] }),
      },
      clock: this.clock,
      transport: { maxMessageBytes: 2 * chunkBytes },
      capacity: { dataBytes: Infinity },
      clusterId: () => this.clusterId,
      send: (message: Message) => this.#send(message),
      input: ({ type }: Input) => (this.#isReceived ||= type === "snapshotReceived"),
      onStorageFailed: (error: unknown) => {
        this.errors.push(error);
        this.#sender?.close();
        this.#sender = undefined;
      },
    };
    // The cast is safe because snapshot transfers don't use the rest of the loop.
    return parts as Loop;
  }

  #send(message: Message): void {
    if (message.type !== "snapshotRequest" && message.type !== "snapshotResponse") return;
    const { latencyMs = 10, copies = () => [0] } = this.#settings;
    const leavesAtMs = message.type === "snapshotRequest" ? this.#queue(message) : this.clock.now();
    if (leavesAtMs === undefined) return;
    for (const delayMs of copies(message)) {
      this.clock.schedule(leavesAtMs + latencyMs + delayMs, () => this.#deliver(message));
    }
  }

  /**
   * Queues a request and returns the time when it will leave, or undefined if the queue is full.
   */
  #queue(request: SnapshotRequest): number | undefined {
    const { chunkMs = 0, queueChunks = Number.POSITIVE_INFINITY } = this.#settings;
    const { offsetBytes, data } = request;
    if (data.byteLength > 0) this.chunks.push(request);
    const unwrittenBytes = offsetBytes + data.byteLength - this.#writtenBytes;
    this.mostUnwrittenBytes = Math.max(this.mostUnwrittenBytes, unwrittenBytes);
    const waitMs = Math.max(0, this.#freeAtMs - this.clock.now());
    if (waitMs > 0 && waitMs >= queueChunks * chunkMs) return undefined;
    const queueMs = waitMs + (chunkMs * data.byteLength) / CHUNK_BYTES;
    this.longestQueueMs = Math.max(this.longestQueueMs, queueMs);
    this.#freeAtMs = this.clock.now() + queueMs;
    return this.#freeAtMs;
  }

  #deliver(message: Sent): void {
    // Drop messages from earlier terms, as the Raft core would.
    if (message.term < this.#term) return;
    if (message.type === "snapshotRequest") this.#receiver?.onRequest(message);
    else this.#sender?.onResponse(message);
  }
}
