// Decides which chunk of a snapshot is sent next, and how many chunks may be in flight. It performs
// no IO and holds no data: a lost chunk is read again.
//
// A missing response alone never causes a chunk to be sent again, because the link or the peer's
// disk may only be slow. It causes a probe, which is a request without data. A chunk counts as lost
// only when a later request was acknowledged.

import type { SnapshotResponse } from "@quorate/core";

/** The most chunks that were sent and are not yet written by the peer. */
export const WINDOW_CHUNKS = 16;
/** The time between probes to a silent peer. */
const PROBE_MS = 500;
/** The longest wait for the response to a chunk that a later request has overtaken. */
const MAX_RETRANSMIT_TIMEOUT_MS = 4_000;

/** A byte range of a snapshot. `endBytes` is exclusive. */
export type ByteRange = { readonly offsetBytes: number; readonly endBytes: number };

type Request = { readonly sequence: number; readonly sentAtMs: number };

/** A chunk is `held` when the peer keeps it in memory, because an earlier chunk is missing. */
type Chunk = ByteRange & Request & { state: "inFlight" | "held" | "lost" };

type WindowOptions = {
  readonly sizeBytes: number;
  readonly chunkBytes: number;
  readonly heartbeatMs: number;
  /** Returns a higher number at each call, also across transfers. */
  readonly nextSequence: () => number;
};

/** The progress of one transfer, as the sender sees it. */
export class SnapshotWindow {
  readonly #options: WindowOptions;
  readonly #limit: CongestionWindow;
  /** The chunks that were sent and are not written yet, in the order of their offsets. */
  #chunks: Chunk[] = [];
  /** The bytes that the peer has written. */
  #receivedBytes = 0;
  #probe: Request | undefined;
  #probeAtMs = 0;
  #lastSent = 0;
  #lastAcknowledged = 0;
  /** The value of `#lastSent` when the peer last reported more bytes. */
  #advancedAt = 0;
  /** The value of `#lastSent` when the peer last discarded its bytes. */
  #restartedAt: number;
  /** The value of `#lastSent` when a loss last lowered the limit. */
  #lostAt = 0;

  constructor(options: WindowOptions) {
    this.#options = options;
    this.#limit = new CongestionWindow(options.heartbeatMs);
    this.#restartedAt = options.nextSequence();
  }

  /** The time at which a probe is due, or at which an overtaken chunk counts as lost. */
  get deadlineMs(): number {
    const lossesAtMs = this.#overtaken().map(
      ({ sentAtMs }) => sentAtMs + this.#limit.retransmitTimeoutMs,
    );
    return Math.min(this.#probeAtMs, ...lossesAtMs);
  }

  /** Returns the chunk to send now, or undefined if none may be sent. Lost chunks go first. */
  next(): ByteRange | undefined {
    const { sizeBytes, chunkBytes } = this.#options;
    const inFlight = this.#chunks.filter(({ state }) => state === "inFlight");
    if (inFlight.length >= this.#limit.chunks) return undefined;
    const lost = this.#chunks.find(({ state }) => state === "lost");
    if (lost !== undefined) return lost;
    const last = this.#chunks.at(-1);
    if (last?.endBytes === sizeBytes || this.#chunks.length >= WINDOW_CHUNKS) return undefined;
    const offsetBytes = last?.endBytes ?? this.#receivedBytes;
    return { offsetBytes, endBytes: Math.min(offsetBytes + chunkBytes, sizeBytes) };
  }

  /** Records that the result of `next` is sent. Returns the sequence number of the request. */
  addChunk({ offsetBytes, endBytes }: ByteRange, nowMs: number): number {
    const chunk: Chunk = { offsetBytes, endBytes, ...this.#newRequest(nowMs), state: "inFlight" };
    const position = this.#chunks.findIndex((other) => other.offsetBytes === offsetBytes);
    if (position === -1) this.#chunks.push(chunk);
    else this.#chunks[position] = chunk;
    this.#probeAtMs = nowMs + Math.min(this.#limit.retransmitTimeoutMs, PROBE_MS);
    return chunk.sequence;
  }

  /** Returns the sequence number of a probe to send now, or undefined if no probe is due. */
  takeProbe(nowMs: number): number | undefined {
    if (nowMs < this.#probeAtMs) return undefined;
    this.#probe = this.#newRequest(nowMs);
    this.#probeAtMs = nowMs + PROBE_MS;
    return this.#probe.sequence;
  }

  /** Handles a response. Responses may be lost, duplicated and reordered. */
  onResponse({ sequence, receivedBytes }: SnapshotResponse, nowMs: number): void {
    const isCurrent = this.#restartedAt < sequence && sequence <= this.#lastSent;
    const isInside = receivedBytes === 0 || receivedBytes < this.#options.sizeBytes;
    if (!isCurrent || !isInside) return;
    this.#lastAcknowledged = Math.max(this.#lastAcknowledged, sequence);
    this.#noteArrival(sequence, nowMs);
    if (receivedBytes > this.#receivedBytes) {
      this.#advanceTo(receivedBytes);
    } else if (receivedBytes < this.#receivedBytes && sequence > this.#advancedAt) {
      // The request was sent after the peer had reported more bytes, so the response is not late.
      this.#restartAt(receivedBytes);
    }
  }

  /** Marks overtaken chunks as lost when reordering no longer explains the missing response. */
  detectLosses(nowMs: number): void {
    const { retransmitTimeoutMs } = this.#limit;
    for (const chunk of this.#overtaken()) {
      if (nowMs < chunk.sentAtMs + retransmitTimeoutMs) continue;
      chunk.state = "lost";
      // One full queue drops several chunks. Together they lower the limit once.
      if (chunk.sequence <= this.#lostAt) continue;
      this.#lostAt = this.#lastSent;
      this.#limit.onLoss();
    }
  }

  /** Returns the chunks that the peer lacks, although it has responded to a later request. */
  #overtaken(): readonly Chunk[] {
    return this.#chunks.filter(({ state, sequence }, position) => {
      // A peer that still held the first chunk would have written it. So that chunk is gone.
      const isMissing = state === "inFlight" || (state === "held" && position === 0);
      return isMissing && sequence < this.#lastAcknowledged;
    });
  }

  #noteArrival(sequence: number, nowMs: number): void {
    if (sequence === this.#probe?.sequence) this.#limit.onProbe(nowMs - this.#probe.sentAtMs);
    const chunk = this.#chunks.find((sent) => sent.sequence === sequence);
    if (chunk?.state !== "inFlight") return;
    chunk.state = "held";
    this.#limit.onChunk(nowMs - chunk.sentAtMs);
  }

  #advanceTo(receivedBytes: number): void {
    this.#receivedBytes = receivedBytes;
    this.#advancedAt = this.#lastSent;
    this.#chunks = this.#chunks.filter(({ endBytes }) => endBytes > receivedBytes);
  }

  /** The peer discarded its bytes: it restarted, its disk was full, or the checksum differed. */
  #restartAt(receivedBytes: number): void {
    this.#receivedBytes = receivedBytes;
    this.#restartedAt = this.#lastSent;
    this.#chunks = [];
    this.#limit.onRestart();
  }

  #newRequest(nowMs: number): Request {
    this.#lastSent = this.#options.nextSequence();
    return { sequence: this.#lastSent, sentAtMs: nowMs };
  }
}

/**
 * The number of chunks that may be in flight. It grows while chunks are acknowledged almost as fast
 * as a probe. A longer round trip means that chunks wait for the link or the disk. More chunks
 * would not arrive sooner, and heartbeats on the same link would wait behind them.
 */
class CongestionWindow {
  readonly #heartbeatMs: number;
  #chunks = 1;
  /** Above this limit, growth is one chunk for each round trip, because a queue may overflow. */
  #slowStartThreshold = WINDOW_CHUNKS;
  /** The shortest round trip. */
  #latencyMs = Number.POSITIVE_INFINITY;
  /** The moving average of the round trips of chunks. */
  #roundTripMs: number | undefined;
  /**
   * Doubles with each loss until a chunk is acknowledged: the chunks may have been slow, not lost.
   */
  #backoff = 1;

  constructor(heartbeatMs: number) {
    this.#heartbeatMs = heartbeatMs;
  }

  get chunks(): number {
    return Math.floor(this.#chunks);
  }

  /** The time after sending within which the response to a chunk is expected. */
  get retransmitTimeoutMs(): number {
    const usualMs = this.#roundTripMs === undefined ? PROBE_MS : 2 * this.#roundTripMs;
    return Math.min(
      Math.max(usualMs, this.#heartbeatMs) * this.#backoff,
      MAX_RETRANSMIT_TIMEOUT_MS,
    );
  }

  onProbe(roundTripMs: number): void {
    this.#latencyMs = Math.min(this.#latencyMs, roundTripMs);
  }

  onChunk(roundTripMs: number): void {
    this.#latencyMs = Math.min(this.#latencyMs, roundTripMs);
    this.#roundTripMs = 0.75 * (this.#roundTripMs ?? roundTripMs) + 0.25 * roundTripMs;
    this.#backoff = 1;
    const waitedMs = roundTripMs - this.#latencyMs;
    const allowedMs = Math.max(this.#heartbeatMs, this.#latencyMs / 2);
    if (waitedMs > allowedMs) {
      this.#chunks = Math.max(1, this.#chunks - 0.5);
      return;
    }
    const mayDouble = this.#chunks < this.#slowStartThreshold && waitedMs <= allowedMs / 2;
    const growth = mayDouble ? 1 : 1 / this.#chunks;
    this.#chunks = Math.min(WINDOW_CHUNKS, this.#chunks + growth);
  }

  onLoss(): void {
    this.#chunks = Math.max(1, this.#chunks / 2);
    this.#slowStartThreshold = this.#chunks;
    this.#backoff *= 2;
  }

  onRestart(): void {
    this.#chunks = 1;
    this.#slowStartThreshold = WINDOW_CHUNKS;
  }
}
