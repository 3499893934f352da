// Stores the recent events of a node, and skips repetitions. A node that waits for a quorum all
// night records only its first attempts, so the events that led to the outage are not displaced.

import { remedyOf } from "@quorate/contracts/internal";
import { type EventLevel, kindOf, type MonitoredEvent } from "./event-kinds.ts";

/** An event with its time, its level and its description. */
export type RecordedEvent = MonitoredEvent & {
  /** The number of this event in its monitor, from 1. */
  readonly sequence: number;
  /** Milliseconds since 1970. */
  readonly timeMs: number;
  readonly level: EventLevel;
  /** A description in one line. Its wording may change between releases. */
  readonly text: string;
  /** The number of similar events that were skipped since the last recorded one. */
  readonly repeats?: number;
};

const KEPT_EVENTS = 500;
const REPEAT_AFTER_MS = 60_000;
/**
 * How many different events of one type are told apart. Further events count as equal. Remote hosts
 * choose some fields, and could otherwise flood the history.
 */
const MAX_VARIANTS = 64;
/**
 * Without PreVote, each failed election has a new term. After this many terms, its events count as
 * repetitions.
 */
const MAX_FAILED_TERMS = 5;
/** Two events of one type are repetitions unless they differ in one of these fields. */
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
/** After these events, and after a new leader, no earlier event counts as a repetition. */
const changes = new Set([
  "started",
  "peerConnected",
  "brokerConnected",
  "configurationChanged",
  "spaceChanged",
]);

/** The latest 500 events. */
export class EventHistory {
  /**
   * The number of events that were skipped as repetitions.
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

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "EventHistory";
  }

  /** @internal */
  get lastSequence(): number {
    return this.#events.at(-1)?.sequence ?? 0;
  }

  /** Returns the stored events after the event with this `sequence`, oldest first. */
  after(sequence = 0): readonly RecordedEvent[] {
    return this.#events.filter((event) => event.sequence > sequence);
  }

  /**
   * Calls `listener` with each event from now on. The listener must not throw. Returns a function
   * that ends the subscription.
   */
  subscribe(listener: (event: RecordedEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  /**
   * Records an event unless it is a repetition.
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
    const text = this.#withNames(description).replaceAll(/\p{Cc}+/gu, " ");
    const hint = hintOf(event, level);
    const remedy = hint === undefined ? {} : { hint: this.#withNames(hint) };
    const first = { ...event, ...remedy, sequence, timeMs, level, text };
    const recorded = repeats > 0 ? { ...first, repeats } : first;
    this.#events.push(recorded);
    if (this.#events.length > KEPT_EVENTS) this.#events.shift();
    for (const listener of this.#listeners) listener(recorded);
  }

  /** Returns how many similar events were skipped before this event; undefined to skip it too. */
  #sample(event: MonitoredEvent, timeMs: number, mayRepeat: boolean): number | undefined {
    const variants =
      this.#seen.get(event.type) ?? new Map<string, { timeMs: number; repeats: number }>();
    this.#seen.set(event.type, variants);
    const term = "term" in event ? Math.min(event.term, this.#leaderTerm + MAX_FAILED_TERMS) : "";
    // Ignore `from` in the errors of a transport. There it is an address with a random port.
    const from = "from" in event && !("code" in event) ? event.from : "";
    const exact = `${term} ${from} ${JSON.stringify(event, identifying)}`;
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

/** Most warnings leave their hint to the catalogue, which their readers lack. */
function hintOf(event: MonitoredEvent, level: EventLevel): string | undefined {
  const needsPerson = level === "warn" || level === "error";
  if (!needsPerson || event.type === "conditionEnded") return undefined;
  return "code" in event ? remedyOf(event) : undefined;
}
