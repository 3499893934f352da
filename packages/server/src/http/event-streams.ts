// Watches over HTTP: streams of server-sent events, the present answer of a query first. For each, only the latest answer waits for
// a client that reads slowly.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { Call, ReplicatedState } from "@quorate/state";
import type { ServiceNode } from "../service-node.ts";
import { AGE_CHECK_MS, isTooOld } from "../watches.ts";

export type EventStreamsParts = {
  readonly node: Pick<ServiceNode, "query" | "currentStatus">;
  readonly machine: Pick<ReplicatedState, "watch">;
  readonly clock: Clock;
  /** Streams at once; beyond it `QUORATE_BUSY`. */
  readonly maxStreams: number;
};

type EventOptions = {
  /** The first event is not older than this index of the log. */
  readonly minIndex: number;
  readonly membersOf: (answer: unknown) => object;
  /** Streams of one route have events of the same form. */
  readonly route: string;
};
type StreamOptions = {
  readonly call: Call;
  readonly minIndex: number;
  readonly bytesOf: (answer: unknown, index: number) => Uint8Array;
  readonly onEnd: () => void;
};
type SentEvent = { readonly query: string; readonly index: number; readonly bytes: Uint8Array };

/** Interval of comments on a quiet stream: proxies close one that is silent for a minute, and lost clients are noticed. */
const KEEP_ALIVE_MS = 15_000;

const encoder = new TextEncoder();
const comment = encoder.encode(":\n\n");

/** All event streams of one node. */
export class EventStreams {
  readonly #parts: EventStreamsParts;
  readonly #open = new Set<EventStream>();
  #cancelCheck: (() => void) | undefined;
  /** All watches of one query at one route are sent the same bytes: a large value that many watch is in memory once. */
  #latest: SentEvent | undefined;

  constructor(parts: EventStreamsParts) {
    this.#parts = parts;
  }

  /** Opens a stream. Throws `QUORATE_BUSY`. */
  open(call: Call, { minIndex, membersOf, route }: EventOptions): ReadableStream<Uint8Array> {
    const { node, maxStreams } = this.#parts;
    if (this.#open.size >= maxStreams) throw tooMany(node.currentStatus().id, maxStreams);
    const query = `${route} ${JSON.stringify(call)}`;
    const bytesOf = (answer: unknown, index: number): Uint8Array => {
      // The state as of one index is always the same.
      if (this.#latest?.query === query && this.#latest.index === index) return this.#latest.bytes;
      const data = JSON.stringify({ ...membersOf(answer), index });
      this.#latest = { query, index, bytes: encoder.encode(`id: ${index}\ndata: ${data}\n\n`) };
      return this.#latest.bytes;
    };
    const stream: EventStream = new EventStream(this.#parts, {
      call,
      minIndex,
      bytesOf,
      onEnd: () => void this.#open.delete(stream),
    });
    this.#open.add(stream);
    if (this.#cancelCheck === undefined) this.#checkLater();
    return new ReadableStream(stream);
  }

  /** Ends all streams. */
  close(): void {
    this.#cancelCheck?.();
    for (const stream of this.#open) stream.end();
  }

  /** A node that is cut off from the leader would show its clients an old value without limit. */
  #checkLater(): void {
    const { clock, node } = this.#parts;
    this.#cancelCheck = clock.schedule(clock.now() + AGE_CHECK_MS, () => {
      this.#cancelCheck = undefined;
      if (isTooOld(node.currentStatus())) for (const stream of this.#open) stream.end();
      if (this.#open.size > 0) this.#checkLater();
    });
  }
}

/** One stream, as the source of a `ReadableStream`. */
class EventStream {
  readonly #parts: EventStreamsParts;
  readonly #options: StreamOptions;
  #controller: ReadableStreamDefaultController<Uint8Array> | undefined;
  #latest: { readonly answer: unknown; readonly index: number } | undefined;
  #stopWatch: () => void = () => {};
  #cancelTimer: () => void = () => {};
  #isOver = false;

  constructor(parts: EventStreamsParts, options: StreamOptions) {
    this.#parts = parts;
    this.#options = options;
  }

  start(controller: ReadableStreamDefaultController<Uint8Array>): void {
    this.#controller = controller;
    // Some proxies forward the headers only with the first byte of the body, and the first event may take long.
    controller.enqueue(comment);
    this.#keepAlive();
    void this.#follow();
  }

  /** The client has read the earlier events. */
  pull(): void {
    if (this.#latest === undefined || !this.#isReady()) return;
    const { answer, index } = this.#latest;
    this.#latest = undefined;
    this.#controller?.enqueue(this.#options.bytesOf(answer, index));
  }

  /** The client has left. */
  cancel(): void {
    this.#stop();
  }

  /** Ends the stream. Idempotent. */
  end(): void {
    if (this.#isOver) return;
    this.#stop();
    this.#controller?.close();
  }

  /** Waits for the state that the client wants to see, then follows it. */
  async #follow(): Promise<void> {
    const { node, machine, clock } = this.#parts;
    const { call, minIndex } = this.#options;
    try {
      await node.query(call, { consistency: "stale", minIndex });
      if (this.#isOver) return;
      this.#stopWatch = machine.watch(call, {
        clock,
        onAnswer: (answer, index) => {
          this.#latest = { answer, index };
          this.pull();
        },
        onError: () => this.end(),
      });
    } catch {
      // The client asks again, here or at another node.
      this.end();
    }
  }

  #keepAlive(): void {
    const { clock } = this.#parts;
    this.#cancelTimer = clock.schedule(clock.now() + KEEP_ALIVE_MS, () => {
      if (this.#isReady()) this.#controller?.enqueue(comment);
      this.#keepAlive();
    });
  }

  #isReady(): boolean {
    return !this.#isOver && (this.#controller?.desiredSize ?? 0) > 0;
  }

  #stop(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelTimer();
    this.#stopWatch();
    this.#options.onEnd();
  }
}

function tooMany(nodeId: string, count: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `${nodeId} already serves ${count} watches.`,
    hint: "Use another node, or raise http.maxWatches.",
    retryable: true,
  });
}
