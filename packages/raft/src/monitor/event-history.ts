// Keeps a node's recent events and suppresses repeats. If a node waits all night for a quorum, only
// its first few attempts are recorded, so they don't push out the events that led up to the outage.

import { oneLine, remedyOf } from "@quorate/contracts/internal";
import { type EventLevel, kindOf, type MonitoredEvent } from "./event-kinds.ts";

/** An event, along with its timestamp, log level and description. */
export type RecordedEvent = MonitoredEvent & {
  /** The event's position in the monitor's history, starting at 1. */
  readonly sequence: number;
  /** When the event happened, in milliseconds since the Unix epoch. */
  readonly timeMs: number;
  readonly level: EventLevel;
  /** A one-line description. The wording may change between releases. */
  readonly text: string;
  /** How many similar events were suppressed since the last one was recorded. */
  readonly repeats?: number;
};

const KEPT_EVENTS = 500;
const REPEAT_AFTER_MS = 60_000;
/**
 * The maximum number of distinct events to track for each type. Any beyond that are treated as
 * repeats of one another, because remote hosts control some of the fields and could otherwise flood
 * the history.
 */
const MAX_VARIANTS = 64;
/**
 * Without pre-vote, every failed election increments the term, so its events would always look new.
 * After this many terms without a leader, we treat them as repeats.
 */
const MAX_FAILED_TERMS = 5;
/** Two events of the same type are considered repeats unless one of these fields differs. */
const identifying = [
  "peer",
  "broker",
  "to",
  "leaderId",
  "role",
  "code",
  "reason",
  "lane",
  "preVote",
  "incarnation",
];
/**
 * These events mean that the cluster has changed, so they reset repeat detection. Electing a new
 * leader does too.
 */
const changes = new Set([
  "started",
  "peerConnected",
  "brokerConnected",
  "configurationChanged",
  "spaceChanged",
]);

/** Holds a node's 500 most recent events. */
export class EventHistory {
  /**
   * The total number of events that were suppressed as repeats.
   *
   * @internal
   */
  skipped = 0;
  readonly #events: RecordedEvent[] = [];
  readonly #listeners = new Set<(event: RecordedEvent) => void>();
  readonly #seen = new Map<string, Map<string, { readonly timeMs: number; repeats: number }>>();
  readonly #latestByType = new Map<string, MonitoredEvent>();
  readonly #withNames: (text: string) => string;
  #leaderTerm = 0;

  /** @internal */
  constructor(withNames = (text: string): string => text) {
    this.#withNames = withNames;
  }

  /** Stops Vue from wrapping this object in a proxy, which would break access to private fields. */
  get [Symbol.toStringTag](): string {
    return "EventHistory";
  }

  /** @internal */
  get lastSequence(): number {
    return this.#events.at(-1)?.sequence ?? 0;
  }

  /** Returns the stored events that came after the given sequence number, oldest first. */
  after(sequence = 0): readonly RecordedEvent[] {
    return this.#events.filter((event) => event.sequence > sequence);
  }

  /**
   * Calls `listener` for every event recorded from now on, and returns a function that unsubscribes
   * it. The listener must not throw.
   */
  subscribe(listener: (event: RecordedEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  /**
   * Records an event, unless it repeats an earlier one.
   *
   * @internal
   */
  add(event: MonitoredEvent, timeMs: number): void {
    const isNewLeader = event.type === "leaderChanged" && event.leaderId !== undefined;
    if (isNewLeader || event.type === "started") this.#leaderTerm = event.term;
    if (isNewLeader || changes.has(event.type)) this.#seen.clear();
    const { level, sampling, describe } = kindOf(event);
    const repeats =
      sampling === "always" ? 0 : this.#sample(event, timeMs, sampling === "minutely");
    if (repeats === undefined) return;
    const sequence = this.lastSequence + 1;
    const description = describe(event, this.#latestByType.get(event.type));
    this.#latestByType.set(event.type, event);
    const text = oneLine(this.#withNames(description).replaceAll(/\p{Cc}+/gu, " "));
    const hint = hintOf(event, level);
    const remedy = hint === undefined ? {} : { hint: this.#withNames(hint) };
    const first = { ...event, ...remedy, sequence, timeMs, level, text };
    const recorded = repeats > 0 ? { ...first, repeats } : first;
    this.#events.push(recorded);
    if (this.#events.length > KEPT_EVENTS) this.#events.shift();
    for (const listener of this.#listeners) listener(recorded);
  }

  /**
   * Returns the number of similar events that were suppressed before this one, or undefined if this
   * event should be suppressed too.
   */
  #sample(event: MonitoredEvent, timeMs: number, mayRepeat: boolean): number | undefined {
    const variants = this.#seen.getOrInsertComputed(event.type, () => new Map());
    const term = "term" in event ? Math.min(event.term, this.#leaderTerm + MAX_FAILED_TERMS) : "";
    const exact = `${term} ${senderOf(event)} ${JSON.stringify(event, identifying)}`;
    const key = variants.has(exact) || variants.size < MAX_VARIANTS ? exact : "";
    const last = variants.get(key);
    if (last === undefined || (mayRepeat && Math.abs(timeMs - last.timeMs) >= REPEAT_AFTER_MS)) {
      variants.set(key, { timeMs, repeats: 0 });
      return last?.repeats ?? 0;
    }
    last.repeats += 1;
    this.skipped += 1;
    return undefined;
  }
}

/**
 * Identifies an event's sender for repeat detection. In transport errors, `from` is an address with
 * an ephemeral port, which would make every event look new. It's therefore ignored, unless the host
 * is the only way to tell rejected peers apart.
 */
function senderOf(event: MonitoredEvent): string {
  if (event.type === "peerRejected" && event.peer === undefined) {
    return event.from.replace(/:\d+$/, "");
  }
  return "from" in event && !("code" in event) ? event.from : "";
}

/**
 * Looks up the hint for a warning or error. Most events rely on the error catalogue for their hint,
 * but someone reading the log won't have the catalogue to hand.
 */
function hintOf(event: MonitoredEvent, level: EventLevel): string | undefined {
  const needsPerson = level === "warn" || level === "error";
  if (!needsPerson || event.type === "conditionEnded") return undefined;
  return "code" in event ? remedyOf(event) : undefined;
}
