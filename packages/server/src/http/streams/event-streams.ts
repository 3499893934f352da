// Responses that stay open, and watches as such streams of server-sent events: the present answer of a query first.

import { type Clock, codeOf, QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state/internal";
import { checkCluster } from "../../node/expected-cluster.ts";
import { OpenWatches, type Watch, type WatchParts } from "../../node/watches.ts";
import { type ClusterIndex, formatClusterIndex } from "../requests/cluster-index.ts";

/** The sending end of a stream. It is not ready while the client has not read everything. */
export type Outlet = {
  readonly isReady: () => boolean;
  readonly send: (bytes: Uint8Array) => void;
  readonly close: () => void;
};

/** Bytes without a meaning, for a quiet stream. */
type KeepAlive = { readonly bytes: Uint8Array; readonly everyMs: number };

type EventStreamsParts = WatchParts & {
  readonly maxStreams: number;
  readonly onDefect: (error: unknown) => void;
};
type EventOptions = {
  /** The last event of an earlier stream. */
  readonly lastEvent: ClusterIndex | undefined;
  readonly membersOf: (answer: unknown) => object;
};

/** How long a new stream waits for a leader. Not every reader reconnects, as browsers do. */
const FIRST_EVENT_MS = 4000;

const encoder = new TextEncoder();

/** Comments between events: proxies close a stream that is silent for a minute, and lost clients are noticed. */
export const comments: KeepAlive = { bytes: encoder.encode(":\n\n"), everyMs: 15_000 };

/**
 * Returns a stream of what a source sends. The source is resumed when the client has read, and ended when it has left. It must not
 * close the stream before `open` has returned.
 */
export function liveStream(
  clock: Clock,
  { bytes, everyMs }: KeepAlive,
  open: (outlet: Outlet) => Watch,
): ReadableStream<Uint8Array> {
  let source: Watch;
  let cancelTimer = (): void => {};
  return new ReadableStream({
    start(stream) {
      const isReady = (): boolean => (stream.desiredSize ?? 0) > 0;
      const close = (): void => {
        cancelTimer();
        stream.close();
      };
      const keepAlive = (): void => {
        if (isReady()) stream.enqueue(bytes);
        cancelTimer = clock.schedule(clock.now() + everyMs, keepAlive);
      };
      source = open({ isReady, send: (part) => stream.enqueue(part), close });
      // Some proxies forward the headers only with the first byte of the body, and the first answer may take long.
      keepAlive();
    },
    pull: () => source.resume(),
    cancel() {
      cancelTimer();
      source.end();
    },
  });
}

/** All watches of one node that are streams of events. */
export class EventStreams extends OpenWatches {
  readonly #parts: EventStreamsParts;
  /** Equal events share their bytes, so a large value that many clients watch is in memory once. */
  #latest: { readonly text: string; readonly bytes: Uint8Array } | undefined;

  constructor(parts: EventStreamsParts) {
    super(parts);
    this.#parts = parts;
  }

  /**
   * Opens a stream. After an error it just ends: the client asks again. Throws `QUORATE_BUSY`
   * beyond `maxStreams`, `QUORATE_CLUSTER_CHANGED`, and the error of the query for a new client.
   */
  open(call: Call, { lastEvent, membersOf }: EventOptions): ReadableStream<Uint8Array> {
    const { node, machine, clock, maxStreams, onDefect } = this.#parts;
    if (this.count >= maxStreams) {
      const message = `${node.currentStatus().id} already serves ${maxStreams} watches.`;
      throw new QuorateError({
        code: "QUORATE_BUSY",
        message,
        hint: "Use another node, or raise http.maxWatches.",
      });
    }
    // A browser would ask again without end, and never learn of its mistake.
    if (lastEvent === undefined || lastEvent.index === 0) machine.query(call);
    if (!this.#mayContinue(lastEvent)) return emptyStream();
    const patience = { startMs: lastEvent === undefined ? FIRST_EVENT_MS : 0 };
    return liveStream(clock, comments, ({ isReady, send, close }) => {
      const onAnswer = (answer: unknown, index: number): void => {
        try {
          const data = JSON.stringify({ ...membersOf(answer), index });
          const id = formatClusterIndex({ index, clusterId: node.clusterId });
          const text = `id: ${id}\ndata: ${data}\n\n`;
          if (this.#latest?.text !== text) this.#latest = { text, bytes: encoder.encode(text) };
          send(this.#latest.bytes);
        } catch (error) {
          // `membersOf` is code of the application. Here its error would end the process.
          watch.end();
          close();
          onDefect(error);
        }
      };
      const watch = this.follow(call, { isReady, onAnswer, onError: close }, patience);
      return watch;
    });
  }

  /**
   * Returns false if this node has no leader of the event's cluster. That must not be an error
   * response: a browser never asks again after one. Throws `QUORATE_CLUSTER_CHANGED`.
   */
  #mayContinue(lastEvent: ClusterIndex | undefined): boolean {
    try {
      checkCluster(this.#parts.node, lastEvent?.clusterId);
      return true;
    } catch (error) {
      if (codeOf(error) === "QUORATE_NO_LEADER") return false;
      throw error;
    }
  }
}

function emptyStream(): ReadableStream<Uint8Array> {
  return new ReadableStream({ start: (stream) => stream.close() });
}
