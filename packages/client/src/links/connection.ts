// The connection to the client port of one node. It sends all requests of one turn of the event
// loop in one frame, and queues the requests that exceed the node's `maxInFlight`.

import {
  encodeFrame,
  type FrameLimits,
  FrameReader,
  type FrameType,
  Liveness,
  maxHandshakeBytes,
  type Overdue,
  readRejection,
} from "@quorate/connection";
import { fullCodeOf, isQuorateError, type QuorateError } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import type { ConnectSettings } from "../options.ts";
import type { ByteChannel } from "../protocol/channel.ts";
import {
  helloFrame,
  maxFrameBytes,
  MessageReader,
  MessageWriter,
  readWelcome,
  type Welcome,
} from "../protocol/frames.ts";
import {
  clusterKind,
  type EncodedRequest,
  encodeRequest,
  watchKind,
} from "../protocol/requests.ts";
import { tokenFor } from "./credentials.ts";
import { denied, lost, type Receiver, type Sent } from "./link.ts";

/**
 * A request that is queued or in flight.
 *
 * This is a class for the sake of the garbage collector. V8 allocates an object literal in its old
 * generation if earlier objects of that literal lived long. There they would keep ended calls in
 * memory.
 */
class OpenRequest implements Sent {
  readonly request: EncodedRequest;
  /** Undefined after the request has ended or was discarded. */
  receiver: Receiver | undefined;
  /** Undefined until it is sent. */
  id: number | undefined;
  readonly #connection: Connection;

  constructor(connection: Connection, request: EncodedRequest, receiver: Receiver) {
    this.#connection = connection;
    this.request = request;
    this.receiver = receiver;
  }

  discard(): void {
    // A request that was not sent stays in the queue, and `#flush` skips it. Removing it here would
    // take quadratic time when many calls end at once.
    if (this.receiver !== undefined && this.id !== undefined) this.#connection.cancel(this.id);
    this.receiver = undefined;
  }
}

/** Pings detect a hanging node or a broken network path well before a call times out. */
const timeouts = { handshakeMs: 5000, keepAliveMs: 2000, frameMs: 30_000, idleMs: 6000 };
const overdue: Readonly<Record<Overdue, string>> = {
  handshake: `no welcome within ${timeouts.handshakeMs} ms`,
  frame: `a frame was not complete after ${timeouts.frameMs} ms`,
  silence: `no sign of life for ${timeouts.idleMs} ms`,
};
const beforeWelcome: FrameLimits = { welcome: maxHandshakeBytes, rejection: maxHandshakeBytes };
const afterWelcome: FrameLimits = {
  responses: maxFrameBytes,
  alive: 0,
  rejection: maxHandshakeBytes,
};
const cancellation = encodeRequest({ type: "cancel" });

export class Connection {
  readonly #settings: ConnectSettings;
  readonly #endpoint: string;
  readonly #onEnd: () => void;
  readonly #channel: ByteChannel;
  readonly #reader: FrameReader;
  readonly #liveness: Liveness;
  readonly #frames = new MessageWriter("requests");
  /** The requests that were sent and await a response, by id. */
  readonly #open = new RecentMap<OpenRequest>();
  /** The requests that were not sent yet, in order. */
  #queue: OpenRequest[] = [];
  #state: "greeting" | "ready" | "ended" = "greeting";
  #isFull = false;
  #isFlushScheduled = false;
  #maxInFlight = 1;
  /** The number of watches in `#open`. They do not count against `maxInFlight`. */
  #watches = 0;
  #nextId = 1;
  /** The cluster of the node; undefined while the node belongs to none. */
  #nodeClusterId: string | undefined;

  /** Dials at once. After `onEnd` is called, the connection must not be used. */
  constructor(settings: ConnectSettings, endpoint: string, onEnd: () => void) {
    this.#settings = settings;
    this.#endpoint = endpoint;
    this.#onEnd = onEnd;
    this.#reader = new FrameReader(beforeWelcome, (type, payload) => this.#onFrame(type, payload));
    this.#channel = settings.dial(endpoint, {
      onOpen: () => this.#sendHello(),
      onData: (bytes) => this.#onData(bytes),
      onDrain: () => {
        this.#isFull = false;
        this.#scheduleFlush();
      },
      onClose: (reason) => this.#end(reason),
    });
    this.#liveness = new Liveness({
      clock: settings.clock,
      timeouts,
      reader: this.#reader,
      onCheck: () => void this.#channel.write(encodeFrame("ping")),
      onOverdue: (what) => this.#destroy(overdue[what]),
    });
  }

  /** Makes a node of another cluster reject all requests that are not sent yet. */
  requireCluster(clusterId: string): void {
    const { kind, content } = encodeRequest({ type: "cluster", clusterId });
    this.#frames.add(0, kind, content);
  }

  /** Sends a request at the end of this turn, or later if too many requests are in flight. */
  send(request: EncodedRequest, receiver: Receiver): Sent {
    const open = new OpenRequest(this, request, receiver);
    this.#queue.push(open);
    this.#scheduleFlush();
    return open;
  }

  /**
   * Abandons a request that was sent, which makes room for the next. The node ends a watch, and
   * drops a command that still waits in its queue.
   */
  cancel(id: number): void {
    if (this.#open.get(id)?.request.kind === watchKind) this.#watches -= 1;
    this.#frames.add(id, cancellation.kind, cancellation.content);
    this.#open.delete(id);
    this.#scheduleFlush();
  }

  /**
   * Sends the queued requests that fit, and then ends the connection. Their responses are
   * discarded.
   */
  close(): void {
    if (this.#state === "ready") this.#flush();
    this.#stop();
    this.#channel.end();
  }

  /** Ends the connection, and fails all its requests with this error. */
  abandon(error: QuorateError): void {
    const pending = [...this.#open.values(), ...this.#queue];
    this.#stop();
    this.#channel.destroy();
    for (const { receiver } of pending) receiver?.onLost(error);
  }

  #sendHello(): void {
    try {
      this.#channel.write(helloFrame(tokenFor(this.#endpoint, this.#settings.credentials)));
    } catch (error) {
      this.#destroy(String(error), isQuorateError(error) ? error : undefined);
    }
  }

  #scheduleFlush(): void {
    if (this.#isFlushScheduled || this.#state !== "ready") return;
    if (this.#queue.length === 0 && this.#frames.isEmpty) return;
    this.#settings.clock.defer(() => {
      this.#isFlushScheduled = false;
      if (this.#state === "ready") this.#flush();
    });
    this.#isFlushScheduled = true;
  }

  #flush(): void {
    let sent = 0;
    for (const open of this.#queue) {
      if (this.#isFull || this.#open.size - this.#watches >= this.#maxInFlight) break;
      sent += 1;
      if (open.receiver === undefined) continue;
      const { kind, content } = open.request;
      open.id = this.#nextId;
      this.#nextId += 1;
      this.#open.set(open.id, open);
      if (kind === watchKind) this.#watches += 1;
      this.#frames.add(open.id, kind, content);
      if (this.#frames.isFull) this.#write();
    }
    if (sent > 0) this.#queue = this.#queue.slice(sent);
    if (!this.#frames.isEmpty) this.#write();
  }

  #write(): void {
    if (!this.#channel.write(this.#frames.take())) this.#isFull = true;
  }

  #onData(bytes: Uint8Array): void {
    if (this.#state === "ended") return;
    try {
      this.#reader.push(bytes);
      this.#liveness.onData();
    } catch (error) {
      this.#destroy(error instanceof Error ? error.message : String(error));
    }
  }

  #onFrame(type: FrameType, payload: Uint8Array): void {
    if (type === "responses") this.#onResponses(new MessageReader(payload));
    else if (type === "welcome") this.#onWelcome(readWelcome(payload));
    else if (type === "rejection") {
      const { code, reason, detail } = readRejection(payload);
      // Only a rejected hello is final. If a token is revoked later, the next connection may have a
      // new token.
      const isDenied = code === "QUORATE_UNAUTHENTICATED" && this.#state === "greeting";
      this.#destroy(
        `${fullCodeOf({ code, reason })}: ${detail}`,
        isDenied ? denied(this.#endpoint, { code, detail }) : undefined,
      );
    }
  }

  #onWelcome({ maxInFlight, clusterId }: Welcome): void {
    this.#state = "ready";
    this.#liveness.opened();
    this.#reader.limits = afterWelcome;
    this.#maxInFlight = maxInFlight;
    this.#nodeClusterId = clusterId;
    this.#flush();
  }

  #onResponses(messages: MessageReader): void {
    for (let message = messages.next(); message !== undefined; message = messages.next()) {
      if (message.kind === clusterKind) {
        this.#nodeClusterId = new TextDecoder().decode(message.content);
        continue;
      }
      const open = this.#open.get(message.id);
      // The call may have timed out or been aborted.
      if (open === undefined) continue;
      const { request, receiver } = open;
      if (request.kind !== watchKind) {
        this.#open.delete(message.id);
        open.receiver = undefined;
      }
      receiver?.onResponse(message.content, this.#nodeClusterId);
    }
    this.#scheduleFlush();
  }

  #destroy(reason: string, denial?: QuorateError): void {
    this.#end(reason, denial);
    this.#channel.destroy();
  }

  #end(reason: string, denial?: QuorateError): void {
    if (this.#state === "ended") return;
    const sent = this.#open.values();
    const unsent = this.#queue;
    this.#stop();
    const inDoubt = lost(this.#endpoint, reason, "unknown");
    const unreached = denial ?? lost(this.#endpoint, reason, "none");
    for (const { receiver } of sent) receiver?.onLost(inDoubt);
    for (const { receiver } of unsent) receiver?.onLost(unreached);
  }

  #stop(): void {
    this.#state = "ended";
    this.#liveness.stop();
    this.#reader.stop();
    this.#open.clear();
    this.#queue = [];
    this.#onEnd();
  }
}
