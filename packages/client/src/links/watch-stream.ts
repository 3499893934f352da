// Carries all watches of a client over HTTP in one response. A browser opens at most six
// connections to an origin, so a response for each watch would leave none for calls.
//
// A short request starts and ends watches in the open stream. A load balancer may send that request
// to a node that does not have the stream. The client then replaces the stream by a new one with
// all its watches, and receives only the results that differ.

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

/** Posts a request, as `post` of `http.ts` does. */
type Post = (endpoint: string, request: EncodedRequest, receiver: Receiver) => Sent;

type Watch = {
  readonly id: number;
  readonly content: Uint8Array;
  readonly receiver: Receiver;
  /** The digest of the latest result, from this stream or an earlier one. */
  digest: string | undefined;
  /** The progress of the watch in the current stream. */
  state: "unsent" | "sent" | "live";
};

type Stream = {
  readonly id: string;
  readonly response: Sent;
  /** `unreachable` means that a change did not reach the node that has this stream. */
  state: "opening" | "open" | "changing" | "unreachable";
  /** The ids of the watches that have ended in the client, but not yet at the node. */
  ended: number[];
  /** Abandons the change that is in flight. */
  discardChange?: () => void;
};

/**
 * How long the end of a watch is held back. A feed starts its next watch soon after it ends one,
 * and one request then does both.
 */
const END_DELAY_MS = 100;
/**
 * This is shorter than a watch waits for its first response, so that a replacement stream can still
 * deliver that response in time.
 */
const CHANGE_TIMEOUT_MS = 1000;
/** Limits the inputs of all watches together, because one request must be able to carry them. */
const MAX_CONTENT_BYTES = 1024 * 1024;
/** Errors that concern a node, and not one watch. */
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
   * The endpoint that new watches must use. Undefined if there is no watch, so that any will do.
   */
  get endpoint(): string | undefined {
    return this.#watches.size > 0 ? this.#endpoint : undefined;
  }

  /** Starts a watch at the end of this turn. Throws `QUORATE_BUSY` or `QUORATE_TOO_LARGE`. */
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
   * Called after a watch has failed. If the node has responded to no watch, fails all watches, so
   * that they move together. Otherwise they could fail and return in turns, and keep each other at
   * that node.
   */
  onWatchFailed(endpoint: string, error: QuorateError): void {
    if (endpoint !== this.#endpoint || !aboutNode.test(error.code)) return;
    if (!this.#hasWatch(({ digest }) => digest !== undefined)) this.#loseAll(error);
  }

  /** Call it after all watches have ended. */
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

  /** Tells the node which watches have begun and ended, unless an earlier request is in flight. */
  #update(): void {
    const stream = this.#stream;
    if (this.#watches.size === 0) return;
    if (stream === undefined) {
      this.#open();
    } else if (stream.state === "open") {
      this.#change(stream);
    } else if (stream.state === "unreachable") {
      // Wait for the first responses. Otherwise a busy feed would replace each stream before slower
      // watches have a result.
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
    // Only the added watches fail. A new stream would exceed the rate limit too, and the other
    // watches would lose their stream.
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
      // The node ends a stream that has no watches. Disconnect first, so that the next watch is not
      // added to that stream.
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
    message: `this client has ${maxStreamWatches} watches, which is the limit over HTTP`,
    hint: "end some watches, or watch a query that covers several keys",
  });
}

function inputsTooLarge(): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `the inputs of this client's watches would exceed ${MAX_CONTENT_BYTES} bytes`,
    hint: "use smaller inputs, or end some watches",
  });
}
