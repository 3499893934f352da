// Encodes server-sent events for watches, change feeds and `/v1/events`.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { Watch } from "../../node/watches.ts";
import { liveStream, type StreamWriter } from "./live-stream.ts";

export type ServerSentEvent = {
  /** Defaults to `message`. */
  readonly type?: string;
  /** When a reader reconnects, it sends the last ID it saw in the `Last-Event-ID` header. */
  readonly id?: string | undefined;
  /** Sent as JSON. If omitted, the reader records the ID but doesn't dispatch an event. */
  readonly data?: object;
};

type EventWriter = Omit<StreamWriter, "send"> & {
  readonly send: (events: readonly ServerSentEvent[]) => void;
  /** Sends the output of `formatEvents`. */
  readonly sendText: (text: string) => void;
};

const encoder = new TextEncoder();

/**
 * Sends an empty comment periodically, because many proxies close a stream that has been idle for a
 * minute.
 */
const keepAlive = { bytes: encoder.encode(":\n\n"), everyMs: 15_000 };

/** Opens streams for a single event source. */
export class ServerSentEvents {
  readonly #clock: Clock;
  /**
   * Caches the most recent encoding so that identical events share one buffer. A large value
   * watched by many clients is then only held in memory once.
   */
  #latest: { readonly text: string; readonly bytes: Uint8Array } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Like `liveStream`, but the source writes events instead of bytes. */
  open(start: (writer: EventWriter) => Watch): ReadableStream<Uint8Array> {
    return liveStream(this.#clock, keepAlive, (writer) => {
      const sendText = (text: string): void => writer.send(this.#encode(text));
      return start({ ...writer, sendText, send: (events) => sendText(formatEvents(events)) });
    });
  }

  #encode(text: string): Uint8Array {
    if (this.#latest?.text !== text) this.#latest = { text, bytes: encoder.encode(text) };
    return this.#latest.bytes;
  }
}

/** Serializes events in the `text/event-stream` format. */
export function formatEvents(events: readonly ServerSentEvent[]): string {
  let text = "";
  for (const { type, id, data } of events) {
    if (type !== undefined) text += `event: ${type}\n`;
    if (id !== undefined) text += `id: ${id}\n`;
    if (data !== undefined) text += `data: ${JSON.stringify(data)}\n`;
    text += "\n";
  }
  return text;
}

export function tooManyStreams(
  id: string,
  limit: string,
  hint = "Use another node, or increase `http.maxWatches`.",
): QuorateError {
  const message = `Node "${id}" has reached its limit of ${limit}.`;
  return new QuorateError({ code: "QUORATE_BUSY", message, hint });
}
