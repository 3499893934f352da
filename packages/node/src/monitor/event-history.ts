// The recent events of a node, without repetitions: a node that waits for a quorum all night
// records its first attempt only.

import { type EventLevel, kindOf, type MonitoredEvent } from "./event-kinds.ts";

/** An event with its time and its sentence. */
export type RecordedEvent = MonitoredEvent & {
  /** Counts the recorded events of this monitor, from 1. */
  readonly sequence: number;
  /** Milliseconds since 1970. */
  readonly timeMs: number;
  readonly level: EventLevel;
  /** One line for people. Its wording may change. */
  readonly text: string;
  /** Similar events that were skipped since the previous one. */
  readonly repeats?: number;
};

const KEPT_EVENTS = 500;
const REPEAT_AFTER_MS = 60_000;
/**
 * Different events of one type between two changes. Further ones count as equal, because remote
 * hosts choose some fields.
 */
const MAX_VARIANTS = 64;
/**
 * Without PreVote each failed election has a new term. After so many terms, they count as
 * repetitions.
 */
const MAX_FAILED_TERMS = 5;
/** The fields in which two events of one type must differ to be recorded both. */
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
/** After these events, and after a new leader, everything is news again. */
const changes = new Set([
  "started",
  "peerConnected",
  "brokerConnected",
  "configurationChanged",
  "spaceChanged",
]);

/** The latest 500 events. */
export class EventHistory {
  /** The number of events that were skipped as repetitions. */
  skipped = 0;
  readonly #events: RecordedEvent[] = [];
  readonly #listeners = new Set<(event: RecordedEvent) => void>();
  readonly #seen = new Map<string, Map<string, { readonly timeMs: number; repeats: number }>>();
  #leaderTerm = 0;

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "EventHistory";
  }

  /** Returns the kept events after the one with this `sequence`, oldest first. */
  after(sequence = 0): readonly RecordedEvent[] {
    return this.#events.filter((event) => event.sequence > sequence);
  }

  /**
   * Calls `listener`, which must not throw, with each event from now on. Returns the function that
   * ends this.
   */
  subscribe(listener: (event: RecordedEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Records an event unless it is a repetition. */
  add(event: MonitoredEvent, timeMs: number): void {
    const isNewLeader = event.type === "leaderChanged" && event.leaderId !== undefined;
    if (isNewLeader || event.type === "started") this.#leaderTerm = event.term;
    if (isNewLeader || changes.has(event.type)) this.#seen.clear();
    const [level, sampling, describe] = kindOf(event);
    const repeats =
      sampling === "always" ? 0 : this.#sample(event, timeMs, sampling === "minutely");
    if (repeats === undefined) return;
    const sequence = (this.#events.at(-1)?.sequence ?? 0) + 1;
    const text = describe(event).replaceAll(/\p{Cc}+/gu, " ");
    const recorded = { ...event, sequence, timeMs, level, text, ...(repeats > 0 && { repeats }) };
    if (this.#events.push(recorded) > KEPT_EVENTS) this.#events.shift();
    for (const listener of this.#listeners) listener(recorded);
  }

  /**
   * Returns how many similar events were skipped before this one; undefined if it is skipped too.
   */
  #sample(event: MonitoredEvent, timeMs: number, mayRepeat: boolean): number | undefined {
    const variants =
      this.#seen.get(event.type) ?? new Map<string, { timeMs: number; repeats: number }>();
    this.#seen.set(event.type, variants);
    const term = "term" in event ? Math.min(event.term, this.#leaderTerm + MAX_FAILED_TERMS) : "";
    // The `from` of a transport is an address with a random port.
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
