// Measures a node's disk writes and the round-trip times to its peers.

import type { Message, NodeId, Ready } from "@quorate/core";
import { addTo, type Histogram, newHistogram } from "./histogram.ts";

const ENTRY_COUNTS = [1, 4, 16, 64, 256, 1024, 4096];
const SIZES_BYTES = [256, 1024, 4096, 16_384, 65_536, 262_144, 1_048_576, 4_194_304];
/** A heartbeat is considered lost if there's no response within this time. */
const MAX_ROUND_TRIP_MS = 5000;
/** The number of consecutive slow round trips that indicates a persistent problem. */
const REPETITIONS = 3;

/** Round-trip measurements for one peer. We only time one heartbeat at once. */
type RoundTrips = {
  readonly durationsMs: Histogram;
  lastMs?: number;
  /** The most recent round-trip times, oldest first. */
  latestMs: readonly number[];
  /** The round number of the heartbeat that's currently being timed. */
  round: number | undefined;
  sentMs: number;
};

/**
 * All fields must be public, plain data so that they can be copied between threads. See `Readings`
 * in monitor.ts.
 */
export class Traffic {
  readonly roundTrips: Map<NodeId, RoundTrips> = new Map();
  readonly syncsMs: Histogram = newHistogram();
  readonly batchEntries: Histogram = newHistogram(ENTRY_COUNTS);
  readonly batchBytes: Histogram = newHistogram(SIZES_BYTES);
  /** Disk writes that are still in progress, oldest first. */
  readonly writes: { readonly sequence: number; readonly startMs: number }[] = [];
  /** True if slow writes are being caused by event loop lag. See `LoopProbe`. */
  isLoopLate = false;

  /**
   * Returns the shortest recent round-trip time to a peer, or 0 if there aren't enough samples yet.
   */
  lastingRoundTripMs(peer: NodeId): number {
    const { latestMs = [] } = this.roundTrips.get(peer) ?? {};
    return latestMs.length < REPETITIONS ? 0 : Math.min(...latestMs);
  }

  onWrite({ sequence, entries }: NonNullable<Ready["write"]>, nowMs: number): void {
    this.writes.push({ sequence, startMs: nowMs });
    if (entries.length === 0) return;
    const sizeBytes = entries.reduce((sum, { data }) => sum + data.byteLength, 0);
    addTo(this.batchEntries, entries.length);
    addTo(this.batchBytes, sizeBytes);
  }

  /** Records that a write has completed and returns how long it took. */
  onPersisted(sequence: number, nowMs: number): number {
    // Once a write has completed, all earlier writes must have completed too.
    const endedCount = this.writes.findIndex((write) => write.sequence === sequence) + 1;
    const { startMs = nowMs } = this.writes.splice(0, endedCount).at(-1) ?? {};
    addTo(this.syncsMs, nowMs - startMs);
    return nowMs - startMs;
  }

  /** Stops timing any outstanding heartbeats, because round numbers start over in the next term. */
  onSteppedDown(): void {
    for (const trips of this.roundTrips.values()) trips.round = undefined;
  }

  onSent(message: Message, nowMs: number): void {
    if (message.type !== "heartbeatRequest" || message.round === 0) return;
    const trips = this.roundTrips.get(message.to) ?? {
      durationsMs: newHistogram(),
      latestMs: [],
      round: undefined,
      sentMs: 0,
    };
    if (trips.round !== undefined && nowMs - trips.sentMs < MAX_ROUND_TRIP_MS) return;
    trips.round = message.round;
    trips.sentMs = nowMs;
    this.roundTrips.set(message.to, trips);
  }

  onReceived(message: Message, nowMs: number): void {
    if (message.type !== "heartbeatResponse") return;
    const trips = this.roundTrips.get(message.from);
    if (trips?.round === undefined || message.round < trips.round) return;
    if (message.round === trips.round) {
      trips.lastMs = Math.round(1000 * (nowMs - trips.sentMs)) / 1000;
      addTo(trips.durationsMs, trips.lastMs);
      trips.latestMs = [...trips.latestMs, trips.lastMs].slice(-REPETITIONS);
    }
    trips.round = undefined;
  }
}
