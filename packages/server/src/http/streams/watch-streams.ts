// Multiplexes all of an `@quorate/client` instance's watches over one HTTP response. If the client
// reads slowly, at most one result or failure is buffered per watch.

import { hash } from "node:crypto";
import {
  decodeRequest,
  encodeWatchFrame,
  maxContentBytes,
  maxStreamWatches,
  type StreamedWatch,
  streamHeartbeat,
  type StreamRequest,
  watchKind,
} from "@quorate/client/protocol";
import type { Clock } from "@quorate/contracts";
import { Decoder } from "@quorate/state/internal";
import { encodeFailure } from "@quorate/state/protocol";
import type { Caller } from "../../access/access-control.ts";
import { watchAs } from "../../client-port/permitted-requests.ts";
import { liveStream, type StreamWriter } from "./live-stream.ts";
import { checkRole, type RequestHandler, tooLarge } from "../../node/request-handler.ts";
import type { Watch } from "../../node/watches.ts";

/** Identifies who sent a request and which cluster they expect to be talking to. */
export type Sender = { readonly caller: Caller; readonly expectedClusterId: string | undefined };

const unchanged = new Uint8Array(0);

/** Tracks a node's open watch streams. */
export class WatchStreams {
  readonly #handler: RequestHandler;
  readonly #clock: Clock;
  readonly #open = new Map<string, WatchStream>();

  constructor(handler: RequestHandler, clock: Clock) {
    this.#handler = handler;
    this.#clock = clock;
  }

  /**
   * Opens a stream and returns the response body. The stream ends when its last watch does, or when
   * the client's token is revoked.
   */
  open(request: StreamRequest, sender: Sender): ReadableStream<Uint8Array> {
    const key = keyOf(sender, request.streamId);
    this.#open.get(key)?.close();
    if (request.replacedId !== undefined) {
      this.#open.get(keyOf(sender, request.replacedId))?.close();
    }
    return liveStream(this.#clock, streamHeartbeat, (writer) => {
      const stream = new WatchStream(this.#handler, writer, () => this.#open.delete(key));
      this.#open.set(key, stream);
      stream.change(request, sender);
      return stream;
    });
  }

  /**
   * Adds and removes watches on an open stream. Returns false if the stream doesn't exist on this
   * node or would have too many watches.
   */
  change(request: StreamRequest, sender: Sender): boolean {
    return this.#open.get(keyOf(sender, request.streamId))?.change(request, sender) ?? false;
  }
}

class WatchStream implements Watch {
  readonly #handler: RequestHandler;
  readonly #writer: StreamWriter;
  readonly #onEnd: () => void;
  /**
   * The cluster ID sent in the response header. The client assumes that every result on this stream
   * comes from that cluster.
   */
  readonly #clusterId: string | undefined;
  readonly #watches = new Map<number, Watch>();
  /**
   * Watches that have a frame to send. They're served in FIFO order so that a busy watch can't
   * starve the others.
   */
  readonly #waiting = new Set<number>();
  #isOver = false;

  constructor(handler: RequestHandler, writer: StreamWriter, onEnd: () => void) {
    this.#handler = handler;
    this.#writer = writer;
    this.#onEnd = onEnd;
    this.#clusterId = handler.clusterId;
  }

  change({ ended, started }: StreamRequest, sender: Sender): boolean {
    for (const id of ended) this.#remove(id);
    if (this.#watches.size + started.length > maxStreamWatches) return false;
    for (const watch of started) {
      this.#remove(watch.id);
      this.#start(watch, sender);
    }
    // Defer `resume` because it may close the stream, which `liveStream` doesn't allow while the
    // stream is still being opened.
    queueMicrotask(() => this.resume());
    return true;
  }

  resume(): void {
    for (const id of this.#waiting) {
      if (!this.#writer.isReady()) return;
      this.#waiting.delete(id);
      this.#watches.get(id)?.resume();
    }
    // Close the stream once it has no watches. Otherwise it would hold a connection open without
    // counting towards any of the client's limits.
    if (this.#watches.size === 0) this.close();
  }

  end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    for (const id of this.#watches.keys()) this.#remove(id);
    this.#onEnd();
  }

  close(): void {
    if (this.#isOver) return;
    this.end();
    this.#writer.close();
  }

  #start({ id, digest: known, content }: StreamedWatch, sender: Sender): void {
    let sentDigest = known;
    const isReady = (): boolean => {
      if (this.#writer.isReady()) return true;
      this.#waiting.add(id);
      return false;
    };
    const onEnd = (failure: Uint8Array): void => {
      this.#fail(id, failure);
      this.resume();
    };
    const onResult = (bytes: Uint8Array): void => {
      if (this.#clusterId !== undefined && this.#clusterId !== this.#handler.clusterId) {
        this.close();
        return;
      }
      if (bytes.length > maxContentBytes) {
        onEnd(encodeFailure(tooLarge("response", bytes.length, maxContentBytes)));
        return;
      }
      const digest = digestOf(bytes);
      const response = digest === sentDigest ? unchanged : bytes;
      sentDigest = digest;
      this.#writer.send(encodeWatchFrame({ id, digest, response }));
    };
    try {
      // Copy the bytes, because otherwise a small watch would keep the entire request buffer alive.
      const request = decodeRequest({ kind: watchKind, content: new Uint8Array(content) });
      if (request.type !== "watch") return;
      const handler = this.#handler;
      const { caller, expectedClusterId } = sender;
      handler.checkCluster(request, expectedClusterId);
      checkRole(caller, request);
      const asked = { handler, request };
      this.#watches.set(id, watchAs(caller, asked, { isReady, onResult, onEnd }));
    } catch (error) {
      this.#fail(id, encodeFailure(error));
    }
  }

  /**
   * Queues a failure for the client. It counts as a watch until it has been sent, so that unread
   * failures can't pile up without limit.
   */
  #fail(id: number, response: Uint8Array): void {
    this.#remove(id);
    const resume = (): void => {
      this.#watches.delete(id);
      this.#writer.send(encodeWatchFrame({ id, digest: undefined, response }));
    };
    this.#watches.set(id, { resume, end: () => {} });
    this.#waiting.add(id);
  }

  #remove(id: number): void {
    this.#watches.get(id)?.end();
    this.#watches.delete(id);
    this.#waiting.delete(id);
  }
}

/**
 * Scopes stream IDs by client name. Otherwise one client could add watches to another's stream, and
 * the bytes would count against the other client's limit.
 */
function keyOf({ caller }: Sender, streamId: string): string {
  return JSON.stringify([caller.name, streamId]);
}

/**
 * Hashes an encoded result, skipping the index and term because they can differ between nodes that
 * return the same value.
 */
function digestOf(result: Uint8Array): string {
  const reader = new Decoder(result);
  reader.byte();
  reader.wholeNumber(0);
  reader.wholeNumber(0);
  return hash("sha256", reader.rest(), "base64url").slice(0, 22);
}
