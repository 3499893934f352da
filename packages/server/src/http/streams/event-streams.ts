// Watches as server-sent events. The first event is the current result of the query, and each
// further event is a changed result.

import { codeOf, QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import { checkCluster } from "../../node/expected-cluster.ts";
import { OpenWatches, type WatchParts } from "../../node/watches.ts";
import { type ClusterIndex, formatClusterIndex } from "../requests/cluster-index.ts";
import { ServerSentEvents } from "./server-sent-events.ts";

type EventStreamsParts = WatchParts & {
  readonly maxStreams: number;
  readonly onDefect: (error: unknown) => void;
};
type EventOptions = {
  /** The last event of an earlier stream. */
  readonly lastEvent: ClusterIndex | undefined;
  readonly membersOf: (result: unknown) => object;
};

/** How long a new stream waits for a leader. Unlike browsers, many readers do not reconnect. */
const FIRST_EVENT_MS = 4000;

/** The watches of one node that are sent as server-sent events. */
export class EventStreams extends OpenWatches {
  readonly #parts: EventStreamsParts;
  readonly #streams: ServerSentEvents;

  constructor(parts: EventStreamsParts) {
    super(parts);
    this.#parts = parts;
    this.#streams = new ServerSentEvents(parts.clock);
  }

  /**
   * Opens a stream. After a later error the stream simply ends, and the client reconnects.
   *
   * Throws `QUORATE_BUSY` beyond `maxStreams`, `QUORATE_CLUSTER_CHANGED`, and for a new client the
   * error of the query.
   */
  open(call: Call, { lastEvent, membersOf }: EventOptions): ReadableStream<Uint8Array> {
    const { node, machine, maxStreams, onDefect } = this.#parts;
    if (this.count >= maxStreams) {
      const message = `${node.currentStatus().id} already serves ${maxStreams} watches.`;
      throw new QuorateError({
        code: "QUORATE_BUSY",
        message,
        hint: "Use another node, or raise http.maxWatches.",
      });
    }
    // Run the query once, so that an invalid query gets an error response. Otherwise its stream
    // would end, and a browser would reconnect forever without reporting the mistake.
    if (lastEvent === undefined || lastEvent.index === 0) machine.query(call);
    if (!this.#mayContinue(lastEvent)) return emptyStream();
    const patience = { startMs: lastEvent === undefined ? FIRST_EVENT_MS : 0 };
    return this.#streams.open(({ isReady, send, close }) => {
      const onResult = (result: unknown, index: number): void => {
        try {
          const data = { ...membersOf(result), index };
          const id = formatClusterIndex({ index, clusterId: node.clusterId });
          send([{ id, data }]);
        } catch (error) {
          // `membersOf` is code of the application. Uncaught, its error would end the process.
          watch.end();
          close();
          onDefect(error);
        }
      };
      const watch = this.follow(call, { isReady, onResult, onError: close }, patience);
      return watch;
    });
  }

  /**
   * Returns false if this node has no leader of the event's cluster. The stream must then end
   * without an error status, after which a browser would never reconnect. Throws
   * `QUORATE_CLUSTER_CHANGED`.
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
