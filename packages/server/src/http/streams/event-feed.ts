// The streams of `GET /v1/events`. A reader has no queue, only a position in the node's history of
// events. If it falls behind that history, it receives the number of events that it missed.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { NodeMonitor, RecordedEvent } from "@quorate/raft";
import { formatEvents, type ServerSentEvent, ServerSentEvents } from "./server-sent-events.ts";

type EventsDropped = Pick<RecordedEvent, "sequence" | "timeMs" | "level" | "text"> & {
  readonly type: "eventsDropped";
  readonly count: number;
};

/** One event of `GET /v1/events`. `id` is the value for `Last-Event-ID`. */
export type ServiceEvent = (RecordedEvent | EventsDropped) & {
  readonly id: string;
  readonly node: string;
};

/** The sequence number of the last event sent to a reader. Undefined before its first event. */
type Position = { sequence: number | undefined };
type Parts = {
  readonly node: { readonly id: string };
  readonly monitor: NodeMonitor;
  readonly clock: Clock;
};

const MAX_READERS = 64;

type OpenOptions = {
  /** The id of the last event that the reader received from an earlier response. */
  readonly lastEventId: number | undefined;
  /** Keeps the response open for new events. */
  readonly follow: boolean;
};

/** Serves the events of one node. */
export class EventFeed {
  /** Events that readers missed because they were too slow or away for too long. */
  dropped = 0;

  readonly #parts: Parts;
  readonly #streams: ServerSentEvents;
  /** Ids count from the start time, so that the ids of an earlier process can be recognised. */
  readonly #firstId: number;
  /** The functions that end the open streams. */
  readonly #readers = new Set<() => void>();
  #isClosed = false;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#streams = new ServerSentEvents(parts.clock);
    this.#firstId = Math.floor(parts.monitor.wallClock()) * 1000;
  }

  /** Returns the body of a response. Throws `QUORATE_BUSY` if there are too many readers. */
  open({ lastEventId = 0, follow }: OpenOptions): ReadableStream<Uint8Array> | string {
    const sequence = lastEventId - this.#firstId;
    const isOfThisProcess =
      sequence > 0 && this.#parts.monitor.history.after(sequence - 1).length > 0;
    const position = { sequence: isOfThisProcess ? sequence : undefined };
    if (follow && !this.#isClosed) return this.#follow(position);
    return formatEvents(this.#read(position));
  }

  /** Ends all streams. */
  close(): void {
    this.#isClosed = true;
    for (const end of this.#readers) end();
  }

  #follow(position: Position): ReadableStream<Uint8Array> {
    const { node, monitor } = this.#parts;
    if (this.#readers.size >= MAX_READERS) {
      const message = `${node.id} already sends its events to ${MAX_READERS} readers.`;
      throw new QuorateError({
        code: "QUORATE_BUSY",
        message,
        hint: "Close a reader, or use ?follow=false.",
      });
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

  /** Returns the events after the position as server-sent events, and advances the position. */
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

  #format(event: RecordedEvent | EventsDropped): ServerSentEvent {
    const id = String(this.#firstId + event.sequence);
    // The stack and the details of a failure may contain paths and data of the application. They
    // stay in the log.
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
