// Flow control for snapshot transfers. This decides which chunk to send next and how many chunks
// can be in flight. It doesn't do any I/O or buffer any data, so lost chunks are read from the
// store again.
//
// A timeout alone never triggers a retransmission, because the link or the peer's disk might just
// be slow. Instead we send a probe, which is a request without any data. A chunk is only considered
// lost once a later request has been acknowledged.

import type { SnapshotResponse } from "@quorate/core";

/** The maximum number of chunks that can have been sent but not yet written by the peer. */
export const WINDOW_CHUNKS = 16;
/** How often to probe a peer that isn't responding. */
const PROBE_MS = 500;
/** The longest we'll wait for a chunk to be acknowledged when a later request already has been. */
const MAX_RETRANSMIT_TIMEOUT_MS = 4_000;

/** A range of bytes within a snapshot. `endBytes` is exclusive. */
export type ByteRange = { readonly offsetBytes: number; readonly endBytes: number };

type Request = { readonly sequence: number; readonly sentAtMs: number };

/**
 * A chunk is `held` if the peer has received it but is buffering it in memory until an earlier
 * chunk arrives.
 */
type Chunk = ByteRange & Request & { state: "inFlight" | "held" | "lost" };

type WindowOptions = {
  readonly sizeBytes: number;
  readonly chunkBytes: number;
  readonly heartbeatMs: number;
  /** Returns the next sequence number. These must keep increasing, even across transfers. */
  readonly nextSequence: () => number;
};

/** Tracks the progress of a single transfer from the sender's point of view. */
export class SnapshotWindow {
  readonly #options: WindowOptions;
  readonly #limit: CongestionWindow;
  /** Chunks that have been sent but not yet written by the peer, ordered by offset. */
  #chunks: Chunk[] = [];
  /** The number of bytes that the peer has written so far. */
  #receivedBytes = 0;
  #probe: Request | undefined;
  #probeAtMs = 0;
  #lastSent = 0;
  #lastAcknowledged = 0;
  /** The value of `#lastSent` when the peer last reported progress. */
  #advancedAt = 0;
  /** The value of `#lastSent` when the peer last discarded its partial snapshot. */
  #restartedAt: number;
  /** The value of `#lastSent` when the congestion window last shrank because of a lost chunk. */
  #lostAt = 0;

  constructor(options: WindowOptions) {
    this.#options = options;
    this.#limit = new CongestionWindow(options.heartbeatMs);
    this.#restartedAt = options.nextSequence();
  }

  /** The next time at which a probe is due or an unacknowledged chunk will be declared lost. */
  get deadlineMs(): number {
    const lossesAtMs = this.#overtaken().map(
      ({ sentAtMs }) => sentAtMs + this.#limit.retransmitTimeoutMs,
    );
    return Math.min(this.#probeAtMs, ...lossesAtMs);
  }

  /**
   * Returns the next chunk to send, or undefined if nothing can be sent right now. Retransmissions
   * take priority over new chunks.
   */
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

  /**
   * Records that the chunk returned by `next` is being sent, and returns the sequence number to use
   * for the request.
   */
  addChunk({ offsetBytes, endBytes }: ByteRange, nowMs: number): number {
    const chunk: Chunk = { offsetBytes, endBytes, ...this.#newRequest(nowMs), state: "inFlight" };
    const position = this.#chunks.findIndex((other) => other.offsetBytes === offsetBytes);
    if (position === -1) this.#chunks.push(chunk);
    else this.#chunks[position] = chunk;
    this.#probeAtMs = nowMs + Math.min(this.#limit.retransmitTimeoutMs, PROBE_MS);
    return chunk.sequence;
  }

  /**
   * If a probe is due, returns the sequence number to send it with. Otherwise returns undefined.
   */
  takeProbe(nowMs: number): number | undefined {
    if (nowMs < this.#probeAtMs) return undefined;
    this.#probe = this.#newRequest(nowMs);
    this.#probeAtMs = nowMs + PROBE_MS;
    return this.#probe.sequence;
  }

  /** Handles a response from the peer. Responses can be lost, duplicated or reordered. */
  onResponse({ sequence, receivedBytes }: SnapshotResponse, nowMs: number): void {
    const isCurrent = this.#restartedAt < sequence && sequence <= this.#lastSent;
    const isInside = receivedBytes === 0 || receivedBytes < this.#options.sizeBytes;
    if (!isCurrent || !isInside) return;
    this.#lastAcknowledged = Math.max(this.#lastAcknowledged, sequence);
    this.#noteArrival(sequence, nowMs);
    if (receivedBytes > this.#receivedBytes) {
      this.#advanceTo(receivedBytes);
    } else if (receivedBytes < this.#receivedBytes && sequence > this.#advancedAt) {
      // This request was sent after the peer reported a higher byte count, so the response can't
      // just be a delayed one. The peer must have discarded its data.
      this.#restartAt(receivedBytes);
    }
  }

  /**
   * Marks a chunk as lost if a later request has been acknowledged and too much time has passed for
   * reordering to explain it.
   */
  detectLosses(nowMs: number): void {
    const { retransmitTimeoutMs } = this.#limit;
    for (const chunk of this.#overtaken()) {
      if (nowMs < chunk.sentAtMs + retransmitTimeoutMs) continue;
      chunk.state = "lost";
      // A single queue overflow can drop several chunks, so only shrink the congestion window once
      // for each burst of losses.
      if (chunk.sequence <= this.#lostAt) continue;
      this.#lostAt = this.#lastSent;
      this.#limit.onLoss();
    }
  }

  /**
   * Returns the chunks that the peer is missing even though it has acknowledged a later request.
   */
  #overtaken(): readonly Chunk[] {
    return this.#chunks.filter(({ state, sequence }, position) => {
      // If the peer were still buffering the first chunk in the window, it would have written it by
      // now, so that chunk must have been lost.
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

  /**
   * Rewinds the transfer after the peer has discarded its data, which happens if it restarts, runs
   * out of disk space or finds a checksum mismatch.
   */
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
 * Limits the number of chunks in flight. The window grows as long as chunks are acknowledged almost
 * as quickly as probes. A longer round trip means that chunks are queueing for the network or the
 * disk, in which case sending more wouldn't improve throughput and would delay heartbeats on the
 * same link.
 */
class CongestionWindow {
  readonly #heartbeatMs: number;
  #chunks = 1;
  /**
   * Above this size, the window only grows by one chunk per round trip, to avoid overflowing a
   * queue.
   */
  #slowStartThreshold = WINDOW_CHUNKS;
  /** The shortest round-trip time seen so far. */
  #latencyMs = Number.POSITIVE_INFINITY;
  /** A moving average of the round-trip time for chunks. */
  #roundTripMs: number | undefined;
  /**
   * A multiplier for the retransmission timeout. It doubles on each loss until a chunk is
   * acknowledged, in case the chunks were only slow rather than lost.
   */
  #backoff = 1;

  constructor(heartbeatMs: number) {
    this.#heartbeatMs = heartbeatMs;
  }

  get chunks(): number {
    return Math.floor(this.#chunks);
  }

  /** How long to wait for a chunk to be acknowledged after sending it. */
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
