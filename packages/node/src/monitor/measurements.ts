// The counters and histograms of a node. Recording a write only adds to two numbers, and allocates
// nothing. metrics.ts adds names and labels when the metrics are collected.

import { type Clock, codeOf, type Message } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { Consistency, NodeEvent } from "../api.ts";

const DURATIONS_MS = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000];
const ENTRY_COUNTS = [1, 4, 16, 64, 256, 1024, 4096];
const SIZES_BYTES = [256, 1024, 4096, 16_384, 65_536, 262_144, 1_048_576, 4_194_304];
/** Applications choose their own error codes. Codes beyond this number count as `other`. */
const MAX_CODES = 32;
/** A heartbeat without a response for this long counts as lost. */
const MAX_ROUND_TRIP_MS = 5000;
/** This many slow round trips in a row, or stalls within the window, count as a lasting problem. */
const REPETITIONS = 3;
const STALL_WINDOW_MS = 10_000;

/** A message without its content. `round` is 0 except in heartbeats and their responses. */
export type MessageFacts = Pick<Message, "type" | "from" | "to"> & {
  readonly round: number;
  /** Only in a heartbeat: the announced time until the next heartbeat. */
  readonly nextWithinMs?: number | undefined;
};

/** A write of `count` entries to the log. */
export type WriteFacts = {
  readonly sequence: number;
  readonly count: number;
  readonly sizeBytes: number;
  readonly lastIndex: number | undefined;
};

/** Counts values in buckets with inclusive upper bounds. The last bucket has no upper bound. */
export class Histogram {
  readonly bounds: readonly number[];
  readonly counts: Float64Array;
  sum = 0;

  constructor(bounds: readonly number[] = DURATIONS_MS) {
    this.bounds = bounds;
    this.counts = new Float64Array(bounds.length + 1);
  }

  add(value: number, count = 1): void {
    let bucket = 0;
    while (value > (this.bounds[bucket] ?? Infinity)) bucket += 1;
    this.counts[bucket] = (this.counts[bucket] ?? 0) + count;
    this.sum += value * count;
  }
}

/** The measurements of one kind of operation: durations of successes, and errors by code. */
export class Operation {
  readonly durationsMs: Histogram = new Histogram();
  readonly errors: Map<string, number> = new Map();
  readonly clock: Clock;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  succeeded(startMs: number, calls = 1): void {
    this.durationsMs.add(this.clock.now() - startMs, calls);
  }

  failed(error: unknown, calls = 1): void {
    const code = codeOf(error) ?? "other";
    const key = this.errors.has(code) || this.errors.size < MAX_CODES ? code : "other";
    this.errors.set(key, (this.errors.get(key) ?? 0) + calls);
  }
}

/**
 * Runs a call, and records its duration or its error in `operation`, if there is one. It returns
 * the call's own promise, so the caller gets the result without an extra microtask.
 */
export function measure<T>(
  operation: Operation | undefined,
  call: () => T | Promise<T>,
): Promise<T> {
  const startMs = operation?.clock.now() ?? 0;
  let result: Promise<T>;
  try {
    result = Promise.resolve(call());
  } catch (error) {
    result = Promise.reject(error);
  }
  if (operation !== undefined) {
    result.then(
      () => operation.succeeded(startMs),
      (error: unknown) => operation.failed(error),
    );
  }
  return result;
}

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

/** Everything that a node has counted since its start. */
export class Measurements {
  readonly operations: Readonly<
    Record<"write" | Consistency | "membership" | "transfer", Operation>
  >;
  readonly roundTrips: Map<NodeId, RoundTrips> = new Map();
  readonly syncsMs: Histogram = new Histogram();
  readonly batchEntries: Histogram = new Histogram(ENTRY_COUNTS);
  readonly batchBytes: Histogram = new Histogram(SIZES_BYTES);
  readonly stepDowns: Record<string, number> = { higherTerm: 0, quorumLost: 0, diskStalled: 0 };
  readonly droppedMessages: Record<string, number> = { queueFull: 0, tooLarge: 0, notEncodable: 0 };
  /** The disk writes in progress, oldest first. */
  readonly writes: { readonly sequence: number; readonly startMs: number }[] = [];
  leaderChanges = 0;
  stalledMs = 0;
  readonly #clock: Clock;
  /** The latest stalls of the event loop, oldest first. */
  #stalls: readonly { readonly ms: number; readonly atMs: number }[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
    const next = () => new Operation(clock);
    this.operations = {
      write: next(),
      linearizable: next(),
      lease: next(),
      stale: next(),
      membership: next(),
      transfer: next(),
    };
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "Measurements";
  }

  /** Returns the shortest of the latest round trips to a peer; 0 if too few were measured. */
  lastingRoundTripMs(peer: NodeId): number {
    const { latestMs = [] } = this.roundTrips.get(peer) ?? {};
    return latestMs.length < REPETITIONS ? 0 : Math.min(...latestMs);
  }

  /** Returns the shortest of the latest stalls of the event loop; 0 unless they are frequent. */
  repeatedStallMs(): number {
    const recent = this.#stalls.filter(({ atMs }) => this.#clock.now() - atMs < STALL_WINDOW_MS);
    return recent.length < REPETITIONS ? 0 : Math.min(...recent.map(({ ms }) => ms));
  }

  onEvent(event: NodeEvent): void {
    const { stepDowns, droppedMessages } = this;
    switch (event.type) {
      case "steppedDown":
        stepDowns[event.reason] = (stepDowns[event.reason] ?? 0) + 1;
        // The next term numbers its heartbeats from the start, so stop timing the current ones.
        for (const trips of this.roundTrips.values()) trips.round = undefined;
        break;
      case "messagesDropped":
        droppedMessages[event.reason] = (droppedMessages[event.reason] ?? 0) + event.count;
        break;
      case "loopStalled": {
        this.stalledMs += event.stalledMs;
        const stall = { ms: event.stalledMs, atMs: this.#clock.now() };
        this.#stalls = [...this.#stalls, stall].slice(-REPETITIONS);
        break;
      }
      case "leaderChanged":
        if (event.leaderId !== undefined) this.leaderChanges += 1;
        break;
      default:
        break;
    }
  }

  onWrite({ sequence, count, sizeBytes }: WriteFacts, nowMs: number): void {
    this.writes.push({ sequence, startMs: nowMs });
    if (count === 0) return;
    this.batchEntries.add(count);
    this.batchBytes.add(sizeBytes);
  }

  onPersisted(sequence: number, nowMs: number): void {
    let startMs = nowMs;
    // Writes end in order. Remove earlier writes too, because a worker thread may have dropped the
    // reports of their ends.
    let oldest = this.writes[0];
    while (oldest !== undefined && oldest.sequence <= sequence) {
      if (oldest.sequence === sequence) startMs = oldest.startMs;
      this.writes.shift();
      oldest = this.writes[0];
    }
    this.syncsMs.add(nowMs - startMs);
  }

  onSent(message: MessageFacts, nowMs: number): void {
    if (message.type !== "heartbeatRequest" || message.round === 0) return;
    const trips = this.roundTrips.get(message.to) ?? {
      durationsMs: new Histogram(),
      latestMs: [],
      round: undefined,
      sentMs: 0,
    };
    if (trips.round !== undefined && nowMs - trips.sentMs < MAX_ROUND_TRIP_MS) return;
    trips.round = message.round;
    trips.sentMs = nowMs;
    this.roundTrips.set(message.to, trips);
  }

  onReceived(message: MessageFacts, nowMs: number): void {
    if (message.type !== "heartbeatResponse") return;
    const trips = this.roundTrips.get(message.from);
    if (trips?.round === undefined || message.round < trips.round) return;
    if (message.round === trips.round) {
      trips.lastMs = Math.round(1000 * (nowMs - trips.sentMs)) / 1000;
      trips.durationsMs.add(trips.lastMs);
      trips.latestMs = [...trips.latestMs, trips.lastMs].slice(-REPETITIONS);
    }
    trips.round = undefined;
  }
}
