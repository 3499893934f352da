// The responses that carry all watches of one `@quorate/client` over HTTP. For each watch, at most
// one response or failure waits for a client that reads slowly.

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
import { type RequestHandler, tooLarge } from "../../node/request-handler.ts";
import type { Watch } from "../../node/watches.ts";

/** The sender of a request, and the cluster that it requires. */
export type Sender = { readonly caller: Caller; readonly expectedClusterId: string | undefined };

const unchanged = new Uint8Array(0);

/** The streams of one node. */
export class WatchStreams {
  readonly #handler: RequestHandler;
  readonly #clock: Clock;
  readonly #open = new Map<string, WatchStream>();

  constructor(handler: RequestHandler, clock: Clock) {
    this.#handler = handler;
    this.#clock = clock;
  }

  /** Returns the body of the response. It ends when it has no watch, or its token is revoked. */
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

  /** Returns false if this node has no such stream, or no room in it. */
  change(request: StreamRequest, sender: Sender): boolean {
    return this.#open.get(keyOf(sender, request.streamId))?.change(request, sender) ?? false;
  }
}

class WatchStream implements Watch {
  readonly #handler: RequestHandler;
  readonly #writer: StreamWriter;
  readonly #onEnd: () => void;
  /** The id in the header of the response. The client attributes all responses to this cluster. */
  readonly #clusterId: string | undefined;
  readonly #watches = new Map<number, Watch>();
  /** The watches that have a frame to send, in order. So a busy watch cannot delay the others. */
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
    // `resume` may close the stream, which `liveStream` does not permit while the stream opens.
    queueMicrotask(() => this.resume());
    return true;
  }

  resume(): void {
    for (const id of this.#waiting) {
      if (!this.#writer.isReady()) return;
      this.#waiting.delete(id);
      this.#watches.get(id)?.resume();
    }
    // A stream without watches would hold a connection, and count against no limit of its client.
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
      // Without the copy, a small watch would keep the whole request in memory.
      const request = decodeRequest({ kind: watchKind, content: new Uint8Array(content) });
      if (request.type !== "watch") return;
      const handler = this.#handler;
      const { caller, expectedClusterId } = sender;
      handler.checkCluster(request, expectedClusterId);
      const asked = { handler, request };
      this.#watches.set(id, watchAs(caller, asked, { isReady, onResult, onEnd }));
    } catch (error) {
      this.#fail(id, encodeFailure(error));
    }
  }

  /** A failure counts as a watch until it is sent, which limits the number of unread failures. */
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
 * The key contains the name of the client. Otherwise a client could add watches to another client's
 * stream, whose bytes count against the limit of that other client.
 */
function keyOf({ caller }: Sender, streamId: string): string {
  return JSON.stringify([caller.name, streamId]);
}

/** Leaves out index and term, which differ between nodes that have the same result. */
function digestOf(result: Uint8Array): string {
  const reader = new Decoder(result);
  reader.byte();
  reader.wholeNumber(0);
  reader.wholeNumber(0);
  return hash("sha256", reader.rest(), "base64url").slice(0, 22);
}
