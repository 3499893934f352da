// Streams watches as server-sent events. The first event carries the query's current result, and
// another is sent each time the result changes.

import { codeOf } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import { checkCluster } from "../../node/expected-cluster.ts";
import { OpenWatches, type WatchParts } from "../../node/watches.ts";
import { type ClusterIndex, formatClusterIndex } from "../requests/cluster-index.ts";
import { ServerSentEvents, tooManyStreams } from "./server-sent-events.ts";

type EventStreamsParts = WatchParts & {
  readonly maxStreams: number;
  readonly onDefect: (error: unknown) => void;
};
type EventOptions = {
  /** The last event the client received before reconnecting. */
  readonly lastEvent: ClusterIndex | undefined;
  readonly membersOf: (result: unknown) => object;
};

/**
 * How long a new stream waits for a leader. It's worth waiting because, unlike browsers, many
 * clients don't reconnect automatically.
 */
const FIRST_EVENT_MS = 4000;

/** Manages the watches that a node streams as server-sent events. */
export class EventStreams extends OpenWatches {
  readonly #parts: EventStreamsParts;
  readonly #streams: ServerSentEvents;

  constructor(parts: EventStreamsParts) {
    super(parts);
    this.#parts = parts;
    this.#streams = new ServerSentEvents(parts.clock);
  }

  /**
   * Opens a stream. If an error occurs later, the stream simply ends and the client is expected to
   * reconnect.
   *
   * Throws `QUORATE_BUSY` if `maxStreams` has been reached, or `QUORATE_CLUSTER_CHANGED` if the
   * last event came from a different cluster. For a new client, it also throws any error from the
   * query.
   */
  open(call: Call, { lastEvent, membersOf }: EventOptions): ReadableStream<Uint8Array> {
    const { node, machine, maxStreams, onDefect } = this.#parts;
    if (this.count >= maxStreams) {
      throw tooManyStreams(node.currentStatus().id, `${maxStreams} watches`);
    }
    // Run the query once up front so that an invalid query gets an error response. Otherwise the
    // stream would just end, and a browser would keep reconnecting without ever reporting the
    // problem.
    if (lastEvent === undefined || lastEvent.index === 0) machine.query(call);
    if (!this.#mayContinue(lastEvent)) return ReadableStream.from([]);
    const patience = { startMs: lastEvent === undefined ? FIRST_EVENT_MS : 0 };
    return this.#streams.open(({ isReady, send, close }) => {
      const onResult = (result: unknown, index: number): void => {
        try {
          const data = { ...membersOf(result), index };
          const id = formatClusterIndex({ index, clusterId: node.clusterId });
          send([{ id, data }]);
        } catch (error) {
          // `membersOf` is application code, so catch its errors rather than letting them crash the
          // process.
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
   * Returns false if this node doesn't know of a leader for the cluster that the last event came
   * from. The caller should then end the stream normally, because browsers never reconnect after an
   * error status. Throws `QUORATE_CLUSTER_CHANGED` if the node has a leader in a different cluster.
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
