// Streams node events for `GET /v1/events`. Instead of a queue, each reader just has a position in
// the node's event history. A reader that falls further behind than the history reaches is told how
// many events it missed.

import type { Clock } from "@quorate/contracts";
import type { NodeMonitor, RecordedEvent } from "@quorate/raft";
import {
  formatEvents,
  type ServerSentEvent,
  ServerSentEvents,
  tooManyStreams,
} from "./server-sent-events.ts";

type EventsDropped = Pick<RecordedEvent, "sequence" | "timeMs" | "level" | "text"> & {
  readonly type: "eventsDropped";
  readonly count: number;
};

/** An event from `GET /v1/events`. To resume after it, send its `id` as `Last-Event-ID`. */
export type ServiceEvent = (RecordedEvent | EventsDropped) & {
  readonly id: string;
  readonly node: string;
};

/**
 * The sequence number of the last event sent to a reader, or undefined if none has been sent yet.
 */
type Position = { sequence: number | undefined };
type Parts = {
  readonly node: { readonly id: string };
  readonly monitor: NodeMonitor;
  readonly clock: Clock;
};

const MAX_READERS = 64;

type OpenOptions = {
  /** The ID of the last event the reader received before reconnecting. */
  readonly lastEventId: number | undefined;
  /** Whether to keep the response open and stream new events. */
  readonly follow: boolean;
};

/** Serves a node's event history to HTTP readers. */
export class EventFeed {
  /**
   * The number of events that readers missed because they were too slow or disconnected for too
   * long.
   */
  dropped = 0;

  readonly #parts: Parts;
  readonly #streams: ServerSentEvents;
  /**
   * Event IDs are offset by the start time so that IDs issued before a restart can be told apart
   * from current ones.
   */
  readonly #firstId: number;
  /** One callback per open stream, which closes that stream. */
  readonly #readers = new Set<() => void>();
  #isClosed = false;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#streams = new ServerSentEvents(parts.clock);
    this.#firstId = Math.floor(parts.monitor.wallClock()) * 1000;
  }

  /**
   * Returns the response body for a new reader. Throws `QUORATE_BUSY` if there are too many
   * readers.
   */
  open({ lastEventId = 0, follow }: OpenOptions): ReadableStream<Uint8Array> | string {
    const sequence = lastEventId - this.#firstId;
    const isOfThisProcess =
      sequence > 0 && this.#parts.monitor.history.after(sequence - 1).length > 0;
    const position = { sequence: isOfThisProcess ? sequence : undefined };
    if (follow && !this.#isClosed) return this.#follow(position);
    return formatEvents(this.#read(position));
  }

  /** Returns the events that a new reader would start with. */
  recent(): readonly ServiceEvent[] {
    const events = this.#parts.monitor.history.after();
    // The cast is safe because the stripped fields disappear when the events are serialized.
    return events.map((event) => this.#format(event).data as ServiceEvent);
  }

  /** Closes all open streams. */
  close(): void {
    this.#isClosed = true;
    for (const end of this.#readers) end();
  }

  #follow(position: Position): ReadableStream<Uint8Array> {
    const { node, monitor } = this.#parts;
    if (this.#readers.size >= MAX_READERS) {
      const hint = "Close another reader, or use `?follow=false`.";
      throw tooManyStreams(node.id, `${MAX_READERS} event readers`, hint);
    }
    return this.#streams.open(({ isReady, send, close }) => {
      const resume = (): void => {
        const events = isReady() ? this.#read(position) : [];
        if (events.length > 0) send(events);
      };
      const unsubscribe = monitor.history.subscribe(resume);
      const end = (): void => {
        unsubscribe();
        this.#readers.delete(finish);
      };
      const finish = (): void => {
        end();
        close();
      };
      this.#readers.add(finish);
      resume();
      return { resume, end };
    });
  }

  /**
   * Returns the events after `position` as server-sent events, and advances `position` past them.
   */
  #read(position: Position): ServerSentEvent[] {
    const events: (RecordedEvent | EventsDropped)[] = [
      ...this.#parts.monitor.history.after(position.sequence),
    ];
    const [first] = events;
    if (first === undefined) return [];
    const sequence = first.sequence - 1;
    const count = sequence - (position.sequence ?? sequence);
    const text = `this reader missed ${count} events`;
    if (count > 0) {
      events.unshift({
        type: "eventsDropped",
        count,
        sequence,
        timeMs: first.timeMs,
        level: "warn",
        text,
      });
    }
    this.dropped += count;
    position.sequence = events.at(-1)?.sequence;
    return events.map((event) => this.#format(event));
  }

  #format(event: RecordedEvent | EventsDropped) {
    const id = String(this.#firstId + event.sequence);
    // Strip the stack trace and error details, because they may contain file paths or application
    // data. They're still available in the log.
    const data = {
      ...event,
      id,
      node: this.#parts.node.id,
      stack: undefined,
      details: undefined,
    };
    return { id, data };
  }
}
