// A connection to one node's client port. Requests made in the same event loop turn are sent in a
// single frame, and any that would exceed the node's `maxInFlight` limit are queued.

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
 * A request that's queued or in flight.
 *
 * This is a class rather than an object literal to avoid V8's pretenuring. If objects from a
 * literal tend to be long-lived, V8 allocates later ones directly in the old generation, where they
 * would keep completed calls in memory.
 */
class OpenRequest implements Sent {
  readonly request: EncodedRequest;
  /** Cleared when the request completes or is discarded. */
  receiver: Receiver | undefined;
  /** Assigned when the request is sent. */
  id: number | undefined;
  readonly #connection: Connection;

  constructor(connection: Connection, request: EncodedRequest, receiver: Receiver) {
    this.#connection = connection;
    this.request = request;
    this.receiver = receiver;
  }

  discard(): void {
    // Leave an unsent request in the queue for `#flush` to skip. Removing it here would take
    // quadratic time when many calls end at once.
    if (this.receiver !== undefined && this.id !== undefined) this.#connection.cancel(this.id);
    this.receiver = undefined;
  }
}

/**
 * Keepalive pings detect a hung node or a broken network path well before a call would time out.
 */
const timeouts = { handshakeMs: 5000, keepAliveMs: 2000, frameMs: 30_000, idleMs: 6000 };
const overdue: Readonly<Record<Overdue, string>> = {
  handshake: `the handshake timed out after ${timeouts.handshakeMs} ms`,
  frame: `a frame was still incomplete after ${timeouts.frameMs} ms`,
  silence: `no data received for ${timeouts.idleMs} ms`,
};
const beforeWelcome: FrameLimits = { welcome: maxHandshakeBytes, rejection: maxHandshakeBytes };
const afterWelcome: FrameLimits = {
  responses: maxFrameBytes,
  alive: 0,
  rejection: maxHandshakeBytes,
};
/**
 * `retire` ignores connections younger than this, so that a client doesn't reconnect constantly
 * during an outage.
 */
const MIN_AGE_MS = 1000;
const cancellation = encodeRequest({ type: "cancel" });

export class Connection {
  readonly #settings: ConnectSettings;
  readonly #endpoint: string;
  readonly #onEnd: () => void;
  readonly #openedAtMs: number;
  readonly #channel: ByteChannel;
  readonly #reader: FrameReader;
  readonly #liveness: Liveness;
  readonly #frames = new MessageWriter("requests");
  /** Requests that are waiting for a response, keyed by ID. */
  readonly #open = new RecentMap<OpenRequest>();
  /** Requests that haven't been sent yet, oldest first. */
  #queue: OpenRequest[] = [];
  #state: "greeting" | "ready" | "ended" = "greeting";
  #isRetired = false;
  #isFull = false;
  #isFlushScheduled = false;
  #maxInFlight = 1;
  /**
   * The number of watches in `#open`, tracked separately because they don't count towards
   * `maxInFlight`.
   */
  #watches = 0;
  #nextId = 1;
  /** The node's cluster ID, or undefined if it hasn't joined a cluster yet. */
  #nodeClusterId: string | undefined;

  /**
   * Starts connecting immediately. The connection must not be used after `onEnd` has been called.
   */
  constructor(settings: ConnectSettings, endpoint: string, onEnd: () => void) {
    this.#settings = settings;
    this.#endpoint = endpoint;
    this.#onEnd = onEnd;
    this.#openedAtMs = settings.clock.now();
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

  /**
   * Pins the connection to a cluster. If the node belongs to a different one, it will reject every
   * request sent from now on.
   */
  requireCluster(clusterId: string): void {
    const { kind, content } = encodeRequest({ type: "cluster", clusterId });
    this.#frames.add(0, kind, content);
  }

  /**
   * Queues a request to be sent at the end of this event loop turn, or later if too many are
   * already in flight.
   */
  send(request: EncodedRequest, receiver: Receiver): Sent {
    const open = new OpenRequest(this, request, receiver);
    this.#queue.push(open);
    this.#scheduleFlush();
    return open;
  }

  /**
   * Cancels an in-flight request, freeing its slot for the next one. If it's a watch, the node ends
   * it. If it's a command that's still in the node's queue, the node drops it.
   */
  cancel(id: number): void {
    if (this.#open.get(id)?.request.kind === watchKind) this.#watches -= 1;
    this.#frames.add(id, cancellation.kind, cancellation.content);
    this.#open.delete(id);
    this.#scheduleFlush();
  }

  /**
   * Sends as many queued requests as the in-flight limit allows, then closes the connection without
   * waiting for their responses.
   */
  close(): void {
    const isReady = this.#state === "ready";
    if (isReady) this.#flush();
    this.#stop();
    // Ending a socket that's still connecting would keep the process alive until it timed out.
    if (isReady) this.#channel.end();
    else this.#channel.destroy();
  }

  /**
   * Makes the connection close once its pending requests have finished. Returns false, and does
   * nothing, if it was only just opened. Otherwise, the caller must stop sending requests on it.
   */
  retire(): boolean {
    if (this.#settings.clock.now() - this.#openedAtMs < MIN_AGE_MS) return false;
    this.#isRetired = true;
    this.#scheduleFlush();
    return true;
  }

  /** Closes the connection immediately and fails all of its requests with `error`. */
  abandon(error: QuorateError): void {
    const pending = [...this.#open.values(), ...this.#queue];
    this.#stop();
    this.#channel.destroy();
    for (const { receiver } of pending) receiver?.onLost(error);
  }

  get #isDrained(): boolean {
    return this.#isRetired && this.#open.size === 0 && this.#queue.length === 0;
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
    if (this.#queue.length === 0 && this.#frames.isEmpty && !this.#isDrained) return;
    this.#settings.clock.defer(() => {
      this.#isFlushScheduled = false;
      if (this.#state === "ready") this.#flush();
      if (this.#state === "ready" && this.#isDrained) this.close();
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
      // An authentication failure is only fatal during the handshake. If the token is revoked
      // mid-connection, reconnecting may pick up a new one.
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
      // Ignore late responses to calls that have already timed out or been aborted.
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
