// Multiplexes all of a client's HTTP watches over a single streamed response. Browsers only open
// six connections per origin, so using one per watch would soon leave none for calls.
//
// Watches are added to and removed from the open stream with separate, short requests. A load
// balancer may route one of those to a node that doesn't hold the stream. If so, the client opens a
// replacement stream with all of its watches, and the node only sends the results that have
// changed.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { EncodedRequest } from "../protocol/requests.ts";
import {
  decodeWatchFrame,
  encodeStreamRequest,
  maxStreamWatches,
  type StreamedWatch,
} from "../protocol/watch-streams.ts";
import { randomKey } from "../random-key.ts";
import type { Receiver, Sent } from "./link.ts";

/** Sends an HTTP request. See `post` in `http.ts`. */
type Post = (endpoint: string, request: EncodedRequest, receiver: Receiver) => Sent;

type Watch = {
  readonly id: number;
  readonly content: Uint8Array;
  readonly receiver: Receiver;
  /**
   * The digest of the latest result. It carries over to a replacement stream, so that unchanged
   * results aren't sent again.
   */
  digest: string | undefined;
  /** How far the watch has got on the current stream. */
  state: "unsent" | "sent" | "live";
};

type Stream = {
  readonly id: string;
  readonly response: Sent;
  /** `unreachable` means that a change request didn't reach the node holding this stream. */
  state: "opening" | "open" | "changing" | "unreachable";
  /** The IDs of watches that have ended locally but that the node hasn't been told about yet. */
  ended: number[];
  /** Cancels the in-flight change request. */
  discardChange?: () => void;
};

/**
 * How long to wait before telling the node that a watch has ended. A change feed starts a new watch
 * soon after ending the previous one, so the delay lets a single request do both.
 */
const END_DELAY_MS = 100;
/**
 * The timeout for change requests. It's shorter than a watch's timeout for its first response, so
 * that there's still time to deliver that response on a replacement stream.
 */
const CHANGE_TIMEOUT_MS = 1000;
/**
 * The limit on the combined size of all watch inputs, since they all have to fit in the request
 * that opens a stream.
 */
const MAX_CONTENT_BYTES = 1024 * 1024;
/** Error codes that indicate a problem with the node rather than with an individual watch. */
const aboutNode = /^QUORATE_(?:UNREACHABLE|STALE_TOO_OLD|NO_LEADER|MEMBER_BEHIND|CLOSED)$/;

export class WatchStream {
  readonly #clock: Clock;
  readonly #post: Post;
  readonly #watches = new Map<number, Watch>();
  #contentBytes = 0;
  #nextId = 1;
  #endpoint = "";
  #stream: Stream | undefined;
  #isUpdateDeferred = false;
  #cancelDelay: (() => void) | undefined;

  constructor(clock: Clock, post: Post) {
    this.#clock = clock;
    this.#post = post;
  }

  /**
   * The endpoint that new watches must use in order to share the stream. Undefined if there are no
   * watches, in which case any endpoint will do.
   */
  get endpoint(): string | undefined {
    return this.#watches.size > 0 ? this.#endpoint : undefined;
  }

  /**
   * Adds a watch, which starts at the end of this event loop turn. Throws `QUORATE_BUSY` if there
   * are too many watches, or `QUORATE_TOO_LARGE` if their inputs are too large.
   */
  add(endpoint: string, content: Uint8Array, receiver: Receiver): Sent {
    if (this.#watches.size >= maxStreamWatches) throw tooManyWatches();
    if (this.#contentBytes + content.length > MAX_CONTENT_BYTES) throw inputsTooLarge();
    if (endpoint !== this.#endpoint) this.#disconnect();
    this.#endpoint = endpoint;
    const id = this.#nextId;
    this.#nextId += 1;
    this.#watches.set(id, { id, content, receiver, digest: undefined, state: "unsent" });
    this.#contentBytes += content.length;
    this.#deferUpdate();
    return { discard: () => this.#end(id) };
  }

  /**
   * Called when a watch fails. If the node hasn't answered any watch, this fails them all so that
   * they move to another node together. Otherwise they could take turns failing and rejoining, and
   * the stream would never leave the unhealthy node.
   */
  onWatchFailed(endpoint: string, error: QuorateError): void {
    if (endpoint !== this.#endpoint || !aboutNode.test(error.code)) return;
    if (!this.#hasWatch(({ digest }) => digest !== undefined)) this.#loseAll(error);
  }

  /** Closes the stream. All watches must have ended first. */
  close(): void {
    this.#cancelDelay?.();
    this.#disconnect();
  }

  #end(id: number): void {
    const watch = this.#watches.get(id);
    if (watch === undefined) return;
    this.#forget(watch);
    if (watch.state !== "unsent") this.#stream?.ended.push(id);
    this.#delayUpdate();
  }

  #forget({ id, content }: Watch): void {
    if (this.#watches.delete(id)) this.#contentBytes -= content.length;
  }

  #deferUpdate(): void {
    if (this.#isUpdateDeferred) return;
    this.#clock.defer(() => {
      this.#isUpdateDeferred = false;
      this.#update();
    });
    this.#isUpdateDeferred = true;
  }

  #delayUpdate(): void {
    this.#cancelDelay ??= this.#clock.schedule(this.#clock.now() + END_DELAY_MS, () => {
      this.#cancelDelay = undefined;
      if (this.#watches.size === 0) this.#disconnect();
      else this.#update();
    });
  }

  /**
   * Tells the node which watches have started and ended. Does nothing while an earlier request is
   * still in flight.
   */
  #update(): void {
    const stream = this.#stream;
    if (this.#watches.size === 0) return;
    if (stream === undefined) {
      this.#open();
    } else if (stream.state === "open") {
      this.#change(stream);
    } else if (stream.state === "unreachable") {
      // Wait until every watch has had its first response before replacing the stream. Otherwise a
      // busy change feed would keep replacing it and starve the slower watches.
      if (!this.#hasWatch(({ state }) => state === "sent")) this.#open();
    }
  }

  #open(): void {
    const replacedId = this.#stream?.id;
    this.#disconnect();
    const streamId = randomKey();
    const started = markSent([...this.#watches.values()]);
    const request = encodeStreamRequest({ type: "open", streamId, replacedId, ended: [], started });
    const response = this.#post(this.#endpoint, request, {
      onOpen: () => this.#continueAs(stream, "open"),
      onResponse: (frame, clusterId) => this.#onFrame(stream, frame, clusterId),
      onLost: (error) => this.#loseAll(error),
    });
    const stream: Stream = { id: streamId, response, state: "opening", ended: [] };
    this.#stream = stream;
  }

  #change(stream: Stream): void {
    const { id: streamId, ended } = stream;
    const added = [...this.#watches.values()].filter(({ state }) => state === "unsent");
    if (added.length === 0 && ended.length === 0) return;
    stream.state = "changing";
    stream.ended = [];
    const onMissed = (): void => {
      for (const watch of added) watch.state = "unsent";
      this.#continueAs(stream, "unreachable");
    };
    // When rate limited, only fail the watches being added. Opening a replacement stream would hit
    // the same limit and would disconnect the existing watches too.
    const onLimited = (error: QuorateError): void => {
      stream.discardChange?.();
      stream.state = "open";
      stream.ended.push(...ended);
      this.#lose(added, error);
      this.#delayUpdate();
    };
    const started = markSent(added);
    const change = { type: "change", streamId, replacedId: undefined, ended, started } as const;
    const sent = this.#post(this.#endpoint, encodeStreamRequest(change), {
      onResponse: ([isDone]) => (isDone === 1 ? this.#continueAs(stream, "open") : onMissed()),
      onLost: (error) => (error.code === "QUORATE_RATE_LIMITED" ? onLimited(error) : onMissed()),
    });
    const cancelTimer = this.#clock.schedule(this.#clock.now() + CHANGE_TIMEOUT_MS, onMissed);
    stream.discardChange = () => {
      cancelTimer();
      sent.discard();
    };
  }

  #continueAs(stream: Stream, state: Stream["state"]): void {
    stream.discardChange?.();
    stream.state = state;
    this.#deferUpdate();
  }

  #onFrame(stream: Stream, frame: Uint8Array, clusterId: string | undefined): void {
    const { id, digest, response } = decodeWatchFrame(frame);
    const watch = this.#watches.get(id);
    if (watch === undefined) return;
    watch.state = "live";
    watch.digest = digest;
    if (digest === undefined) {
      this.#forget(watch);
      // The node closes a stream once its last watch ends. Disconnect now so that we don't add the
      // next watch to a stream that's about to close.
      if (!this.#hasWatch(({ state }) => state !== "unsent")) this.#disconnect();
    }
    if (stream !== this.#stream || stream.state === "unreachable") this.#deferUpdate();
    if (response.length > 0) watch.receiver.onResponse(response, clusterId);
  }

  #hasWatch(isMatch: (watch: Watch) => boolean): boolean {
    return [...this.#watches.values()].some(isMatch);
  }

  #loseAll(error: QuorateError): void {
    this.#disconnect();
    this.#lose([...this.#watches.values()], error);
  }

  #lose(watches: readonly Watch[], error: QuorateError): void {
    const open = watches.filter(({ id }) => this.#watches.has(id));
    for (const watch of open) this.#forget(watch);
    for (const { receiver } of open) receiver.onLost(error);
  }

  #disconnect(): void {
    this.#stream?.discardChange?.();
    this.#stream?.response.discard();
    this.#stream = undefined;
  }
}

function markSent(watches: readonly Watch[]): readonly StreamedWatch[] {
  for (const watch of watches) watch.state = "sent";
  return watches;
}

function tooManyWatches(): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `this client has reached the limit of ${maxStreamWatches} watches over HTTP`,
    hint: "end some watches, or watch a single query that covers several keys",
    retryable: false,
  });
}

function inputsTooLarge(): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `the combined inputs of this client's watches would exceed ${MAX_CONTENT_BYTES} bytes`,
    hint: "use smaller inputs, or end some watches",
  });
}
