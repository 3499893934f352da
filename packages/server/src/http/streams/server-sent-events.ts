// Writes server-sent events, for watches, change feeds and `/v1/events`.

import type { Clock } from "@quorate/contracts";
import type { Watch } from "../../node/watches.ts";
import { liveStream, type StreamWriter } from "./live-stream.ts";

export type ServerSentEvent = {
  /** Default `message`. */
  readonly type?: string;
  /** A reader that reconnects sends the last id as `Last-Event-ID`. */
  readonly id?: string | undefined;
  /** Sent as JSON. Without data, the reader stores the id, but dispatches no event. */
  readonly data?: object;
};

type EventWriter = Omit<StreamWriter, "send"> & {
  readonly send: (events: readonly ServerSentEvent[]) => void;
};

const encoder = new TextEncoder();

/** An empty comment. Many proxies close a stream after a silent minute. */
const keepAlive = { bytes: encoder.encode(":\n\n"), everyMs: 15_000 };

/** Opens the streams of one source of events. */
export class ServerSentEvents {
  readonly #clock: Clock;
  /** Equal events share their bytes, so a large value that many clients watch is in memory once. */
  #latest: { readonly text: string; readonly bytes: Uint8Array } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Like `liveStream`, for events instead of bytes. */
  open(start: (writer: EventWriter) => Watch): ReadableStream<Uint8Array> {
    return liveStream(this.#clock, keepAlive, (writer) =>
      start({ ...writer, send: (events) => writer.send(this.#encode(events)) }),
    );
  }

  #encode(events: readonly ServerSentEvent[]): Uint8Array {
    const text = formatEvents(events);
    if (this.#latest?.text !== text) this.#latest = { text, bytes: encoder.encode(text) };
    return this.#latest.bytes;
  }
}

/** Returns the events as the text of a body. */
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
