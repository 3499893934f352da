// Measures the disk writes of a node, and the round trips to its peers.

import type { Message, NodeId, Ready } from "@quorate/core";
import { addTo, type Histogram, newHistogram } from "./histogram.ts";

const ENTRY_COUNTS = [1, 4, 16, 64, 256, 1024, 4096];
const SIZES_BYTES = [256, 1024, 4096, 16_384, 65_536, 262_144, 1_048_576, 4_194_304];
/** A heartbeat without a response for this long counts as lost. */
const MAX_ROUND_TRIP_MS = 5000;
/** This many slow round trips in a row count as a lasting condition. */
const REPETITIONS = 3;

/** The round trips to one peer. Only one heartbeat is timed at a time. */
type RoundTrips = {
  readonly durationsMs: Histogram;
  lastMs?: number;
  /** The latest round trips, oldest first. */
  latestMs: readonly number[];
  /** The round of the heartbeat that is being timed. */
  round: number | undefined;
  sentMs: number;
};

/** All fields are public and plain: see `Readings` in monitor.ts. */
export class Traffic {
  readonly roundTrips: Map<NodeId, RoundTrips> = new Map();
  readonly syncsMs: Histogram = newHistogram();
  readonly batchEntries: Histogram = newHistogram(ENTRY_COUNTS);
  readonly batchBytes: Histogram = newHistogram(SIZES_BYTES);
  /** The disk writes in progress, oldest first. */
  readonly writes: { readonly sequence: number; readonly startMs: number }[] = [];
  /** See `LoopProbe`. */
  isLoopLate = false;

  /** Returns the shortest of the latest round trips to a peer; 0 if too few were measured. */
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

  /** Returns the duration of the write. */
  onPersisted(sequence: number, nowMs: number): number {
    // The end of a write implies the end of all earlier writes.
    const endedCount = this.writes.findIndex((write) => write.sequence === sequence) + 1;
    const { startMs = nowMs } = this.writes.splice(0, endedCount).at(-1) ?? {};
    addTo(this.syncsMs, nowMs - startMs);
    return nowMs - startMs;
  }

  /** The next term numbers its heartbeats from the start, so stop timing the current ones. */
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
