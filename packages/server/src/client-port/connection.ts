// One connection to the client port: its handshake, its requests and their responses.
//
// A write passes `onData`, `#processSlice` and `#onRequest`, which gives it to
// `request-handler.ts`. Its response returns through `#onResponse`, `#send` and `#flush`.
//
// Requests are processed in slices, so that a large frame does not block the node. The socket is
// paused while too many requests are in flight. Responses that are ready together share one frame.

import type { ByteChannel } from "@quorate/client";
import {
  cancelKind,
  decodeRequest,
  encodeRequest,
  maxContentBytes,
  maxFrameBytes,
  type Message,
  MessageReader,
  MessageWriter,
  readHello,
  welcomeFrame,
} from "@quorate/client/protocol";
import {
  encodeFrame,
  type FrameLimits,
  FrameReader,
  type FrameType,
  Liveness,
  maxHandshakeBytes,
  protocolVersion,
  rejectionFrame,
} from "@quorate/connection";
import { type Clock, codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import { encodeFailure, isBundleRequest } from "@quorate/state/protocol";
import type { AccessControl, Caller, ClientRejection, Remote } from "../access/access-control.ts";
import type { Permissions } from "../access/authorization.ts";
import { permitted, watchAs } from "./permitted-requests.ts";
import type { ClientLimits } from "./limits.ts";
import {
  type RequestHandler,
  checkRole,
  type SingleRequest,
  tooLarge,
  type WatchRequest,
} from "../node/request-handler.ts";
import type { UnreadResponses } from "./unread-responses.ts";
import type { Watch } from "../node/watches.ts";

/**
 * A client that was disconnected because its token or certificate is no longer accepted. `client`
 * is its address.
 */
export type DisconnectedClient = ClientRejection & { readonly client: string };

/** The parts that a connection shares with its port, and the callbacks for its events. */
export type ConnectionParts = {
  readonly clusterName: string;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly limits: ClientLimits;
  readonly handler: RequestHandler;
  readonly unread: UnreadResponses;
  readonly access: AccessControl;
  readonly remote: Remote;
  readonly onDisconnected?: ((client: DisconnectedClient) => void) | undefined;
  readonly onEnd: () => void;
};

/** A request in flight. Its id does not identify it, because a client may use an id again. */
type OpenRequest = { readonly id: number; isCancelled: boolean };

const beforeHello: FrameLimits = { hello: maxHandshakeBytes };
/** How often a connection is checked for silence, unread responses and an expired certificate. */
const CHECK_MS = 1000;
/**
 * The work of one turn of the event loop. The client and the peers can already handle the first
 * slice of a frame while this node processes the next slice.
 */
const SLICE = { requests: 128, bytes: 256 * 1024 };

/** A connection that a client has opened. */
export class ClientConnection {
  /** When the last request arrived, in ms of the clock. */
  usedAtMs: number;
  readonly #parts: ConnectionParts;
  readonly #channel: ByteChannel;
  readonly #reader: FrameReader;
  readonly #liveness: Liveness;
  readonly #frames = new MessageWriter("responses");
  readonly #watches = new Map<number, Watch>();
  /** The requests in flight that the client has not cancelled, by id. */
  readonly #awaited = new RecentMap<OpenRequest>();
  /** Frames with requests that are not processed yet. */
  #unprocessed: MessageReader[] = [];
  #state: "greeting" | "open" | "ending" | "ended" = "greeting";
  /** Undefined until the hello is accepted. */
  #caller: Caller | undefined;
  /** The cluster that the client requires; undefined until the client has sent one. */
  #expectedClusterId: string | undefined;
  #sentClusterId: string | undefined;
  #inFlight = 0;
  /** The number of requests in flight that the client has cancelled. */
  #cancelled = 0;
  /** Settles when all commands so far are allowed or rejected. */
  #decided: Promise<unknown> = Promise.resolve();
  /** True while the socket's buffer is full, because the client reads too slowly. */
  #isFull = false;
  #isReading = true;
  #isSliceScheduled = false;
  #isFlushScheduled = false;

  constructor(channel: ByteChannel, parts: ConnectionParts) {
    this.#channel = channel;
    this.#parts = parts;
    const { clock, limits, unread } = parts;
    this.usedAtMs = clock.now();
    this.#reader = new FrameReader(beforeHello, (type, payload) => this.#onFrame(type, payload));
    this.#liveness = new Liveness({
      clock,
      timeouts: { ...limits, idleMs: limits.silenceMs, keepAliveMs: CHECK_MS },
      reader: this.#reader,
      onCheck: () => {
        this.checkClient();
        unread.check(this, clock.now());
      },
      onOverdue: () => this.destroy(),
    });
  }

  /** True if the connection has no request in flight and no watch. */
  get isIdle(): boolean {
    return this.#inFlight === 0 && this.#watches.size === 0 && this.#unprocessed.length === 0;
  }

  /** Takes bytes from the client. Invalid bytes close this connection, and have no other effect. */
  onData(bytes: Uint8Array): void {
    if (this.#state === "ended") return;
    try {
      this.#reader.push(bytes);
      this.#liveness.onData();
    } catch (error) {
      this.#rejectError(error);
    }
  }

  onDrain(): void {
    this.#isFull = false;
    this.#parts.unread.remove(this);
    this.#updateReading();
    for (const watch of this.#watches.values()) watch.resume();
  }

  /**
   * Called when the channel has closed. Queued commands are dropped. Other requests continue, but
   * their responses are discarded.
   */
  onClose(): void {
    this.#stop();
  }

  /**
   * Disconnects the client if it is no longer accepted, for example because its certificate has
   * expired.
   */
  checkClient(): void {
    if (this.#state === "greeting" || this.#state === "ended") return;
    const rejection = this.#caller?.refresh() ?? certificateRejection(this.#parts);
    if (rejection !== undefined) this.#disconnect(rejection);
    this.#checkUser();
  }

  /**
   * Sends the reason to the client, and closes the connection. Only an identified client receives
   * the names of the cluster and the node.
   */
  reject(rejection: ClientRejection): void {
    if (this.#state === "ended") return;
    this.#stop();
    const { clusterName, nodeId } =
      this.#caller === undefined ? { clusterName: "", nodeId: "" } : this.#parts;
    this.#channel.write(rejectionFrame({ ...rejection, clusterName, nodeId }));
    this.#channel.end();
  }

  /** Stops accepting requests, serves the requests in flight, and then closes the connection. */
  end(): void {
    if (this.#state === "ended" || this.#state === "ending") return;
    this.#state = "ending";
    this.#unprocessed = [];
    this.#endIfDone();
  }

  unreadBytes(): number {
    return this.#channel.bufferedBytes();
  }

  /** Closes the connection at once. */
  destroy(): void {
    this.#stop();
    this.#channel.destroy();
  }

  /**
   * Closes the connection if `authorize` no longer recognises its user. The client then reconnects
   * with its newest token. On the old connection, all its requests would fail.
   */
  #checkUser(): void {
    this.#caller?.permissions
      ?.user()
      .catch((error: unknown) => this.#disconnect(rejectionOf(error)));
  }

  #disconnect(rejection: ClientRejection): void {
    if (this.#state === "ended") return;
    this.reject(rejection);
    this.#parts.onDisconnected?.({
      client: this.#parts.remote.address ?? "a client",
      ...rejection,
    });
  }

  #onFrame(type: FrameType, payload: Uint8Array): void {
    if (type === "hello") {
      this.#onHello(payload);
    } else if (type === "ping") {
      // A client that pings but never reads would fill the memory with replies. If bytes are
      // already waiting, they show the client that this node is alive.
      if (this.unreadBytes() === 0) this.#channel.write(encodeFrame("alive"));
    } else if (type === "requests" && this.#state === "open") {
      this.usedAtMs = this.#parts.clock.now();
      this.#unprocessed.push(new MessageReader(payload));
      if (!this.#isSliceScheduled) this.#processSlice();
    }
  }

  #onHello(payload: Uint8Array): void {
    const { access, remote } = this.#parts;
    const { versions, token } = readHello(payload);
    if (!versions.includes(protocolVersion)) {
      const detail = `the node supports none of the client's versions: ${versions.join(", ")}`;
      this.reject({ code: "QUORATE_VERSION_MISMATCH", detail });
      return;
    }
    const caller = certificateRejection(this.#parts) ?? access.identify(token, remote);
    if ("code" in caller) {
      this.reject(caller);
      return;
    }
    if (caller.permissions === undefined) {
      this.#welcome(caller);
      return;
    }
    // Accept no frame until the decision. Each further hello would call `identify` again.
    this.#reader.limits = {};
    caller.permissions.user().then(
      () => this.#welcome(caller),
      (error: unknown) => this.#rejectError(error),
    );
  }

  #welcome(caller: Caller): void {
    if (this.#state !== "greeting") return;
    const { clusterName, nodeId, limits } = this.#parts;
    this.#caller = caller;
    this.#state = "open";
    this.#liveness.opened();
    this.#reader.limits = { requests: maxFrameBytes, ping: 0 };
    const { clusterId } = this.#parts.handler;
    this.#sentClusterId = clusterId;
    this.#channel.write(
      welcomeFrame({
        version: protocolVersion,
        clusterName,
        clusterId,
        nodeId,
        maxInFlight: limits.maxInFlight,
      }),
    );
  }

  /** Processes requests until the slice of this turn is used up, or `maxInFlight` is reached. */
  #processSlice(): void {
    let requests = 0;
    let bytes = 0;
    try {
      while (this.#state === "open") {
        const [frame] = this.#unprocessed;
        if (frame === undefined || this.#caller === undefined) break;
        if (this.#mustWait(frame.nextKind)) break;
        if (requests >= SLICE.requests || bytes >= SLICE.bytes) {
          this.#scheduleSlice();
          break;
        }
        const message = frame.next();
        if (message === undefined) {
          this.#unprocessed.shift();
          continue;
        }
        requests += 1;
        bytes += message.content.length;
        this.#onRequest(message, this.#caller);
      }
      this.#updateReading();
    } catch (error) {
      this.#rejectError(error);
    }
  }

  /**
   * Returns true if the next request must wait for a response.
   *
   * A client replaces a request that it has cancelled. If that one waited, the cancellations behind
   * it would wait too, and their commands would run. So cancelled requests have their own room.
   */
  #mustWait(nextKind: number | undefined): boolean {
    if (nextKind === undefined || nextKind === cancelKind) return false;
    const { maxInFlight } = this.#parts.limits;
    return this.#inFlight - this.#cancelled >= maxInFlight || this.#inFlight >= 2 * maxInFlight;
  }

  #scheduleSlice(): void {
    if (this.#isSliceScheduled) return;
    this.#isSliceScheduled = true;
    this.#parts.clock.defer(() => {
      this.#isSliceScheduled = false;
      this.#processSlice();
    });
  }

  #onRequest(message: Message, caller: Caller): void {
    const { id, content } = message;
    const { handler, limits } = this.#parts;
    if (content.length > limits.maxRequestBytes) {
      const error = tooLarge("request", content.length, limits.maxRequestBytes);
      this.#send(id, encodeFailure(error));
      return;
    }
    const request = decodeRequest(message);
    if (request.type === "cancel") {
      this.#cancel(id);
      return;
    }
    if (request.type === "cluster") {
      this.#expectedClusterId = request.clusterId;
      return;
    }
    try {
      // A bundle is not counted. If the client has a limit, `checkRole` rejects the bundle, and the
      // client sends its calls one by one.
      if (request.type !== "write" || !isBundleRequest(request.request)) caller.countRequest();
      caller.countBytes(content.length);
      handler.checkCluster(request, this.#expectedClusterId);
      const audit = checkRole(caller, request);
      this.#checkUser();
      if (request.type === "watch") {
        this.#watch(id, request, caller);
        return;
      }
      this.#inFlight += 1;
      const open: OpenRequest = { id, isCancelled: false };
      this.#awaited.set(id, open);
      const hasLeft = () => this.#state === "ended" || open.isCancelled;
      const { permissions } = caller;
      const asked = permissions === undefined ? request : this.#permit(permissions, request);
      const handling = handler.handle(asked, { audit, hasLeft });
      void handling.then((response) => this.#onResponse(open, response));
    } catch (error) {
      this.#send(id, encodeFailure(error));
    }
  }

  #cancel(id: number): void {
    this.#watches.get(id)?.end();
    this.#watches.delete(id);
    const open = this.#awaited.get(id);
    if (open === undefined) return;
    this.#awaited.delete(id);
    open.isCancelled = true;
    this.#cancelled += 1;
  }

  /** Commands must run in the order of their arrival, even if an earlier decision takes longer. */
  #permit(permissions: Permissions, request: SingleRequest): Promise<SingleRequest> {
    const decision = permitted(permissions, request);
    if (request.type !== "write") return decision;
    const inOrder = Promise.allSettled([this.#decided, decision]).then(() => decision);
    this.#decided = inOrder.then(ignore, ignore);
    return inOrder;
  }

  #onResponse(open: OpenRequest, response: Uint8Array): void {
    const { id } = open;
    this.#inFlight -= 1;
    if (this.#awaited.get(id) === open) this.#awaited.delete(id);
    // The outcome `none` of a dropped command would be false for a later command with its id.
    if (open.isCancelled) this.#cancelled -= 1;
    else this.#send(id, response);
    if (this.#unprocessed.length > 0) this.#scheduleSlice();
    if (this.#state === "ending") this.#endIfDone();
  }

  #watch(id: number, request: WatchRequest, caller: Caller): void {
    const { handler, limits } = this.#parts;
    if (this.#watches.has(id) || this.#watches.size >= limits.maxWatches) {
      this.#send(id, encodeFailure(tooManyWatches(limits.maxWatches)));
      return;
    }
    const watcher = {
      isReady: () => !this.#isFull,
      onResult: (response: Uint8Array) => this.#send(id, response),
      onEnd: (failure: Uint8Array) => {
        this.#watches.delete(id);
        this.#send(id, failure);
      },
    };
    this.#watches.set(id, watchAs(caller, { handler, request }, watcher));
  }

  #send(id: number, response: Uint8Array): void {
    if (this.#state === "ended") return;
    const isTooLarge = response.length > maxContentBytes;
    const sent = isTooLarge
      ? encodeFailure(tooLarge("response", response.length, maxContentBytes))
      : response;
    this.#caller?.countBytes(sent.length);
    this.#sendNewClusterId();
    this.#frames.addResponse(id, sent);
    if (this.#frames.isFull) this.#flush();
    else if (!this.#isFlushScheduled) this.#scheduleFlush();
  }

  /**
   * Sends the cluster id before the first response with data of that cluster. The id may be new
   * since the welcome: the node may have been empty then.
   */
  #sendNewClusterId(): void {
    const { clusterId } = this.#parts.handler;
    if (clusterId === undefined || clusterId === this.#sentClusterId) return;
    const { kind, content } = encodeRequest({ type: "cluster", clusterId });
    this.#frames.add(0, kind, content);
    this.#sentClusterId = clusterId;
  }

  /** The responses of one commit leave together, before the leader runs its next calls. */
  #scheduleFlush(): void {
    this.#isFlushScheduled = true;
    queueMicrotask(() => {
      this.#isFlushScheduled = false;
      this.#flush();
    });
  }

  #flush(): void {
    if (this.#state === "ended" || this.#frames.isEmpty) return;
    if (this.#channel.write(this.#frames.take(this.unreadBytes() > 0))) return;
    this.#isFull = true;
    this.#updateReading();
    // The requests in flight still get responses, so the unread responses need a limit.
    this.#parts.unread.add(this, this.#parts.clock.now());
  }

  /**
   * Pauses the socket while the client does not read its responses, or while requests are
   * unprocessed.
   */
  #updateReading(): void {
    const isReading = !this.#isFull && this.#unprocessed.length === 0;
    if (isReading === this.#isReading || this.#state === "ended") return;
    this.#isReading = isReading;
    if (isReading) this.#channel.resume();
    else this.#channel.pause();
  }

  #endIfDone(): void {
    if (this.#inFlight > 0) return;
    this.#flush();
    this.#stop();
    this.#channel.end();
  }

  #rejectError(error: unknown): void {
    this.reject(rejectionOf(error));
  }

  #stop(): void {
    if (this.#state === "ended") return;
    this.#state = "ended";
    this.#unprocessed = [];
    this.#liveness.stop();
    this.#reader.stop();
    this.#parts.unread.remove(this);
    for (const watch of this.#watches.values()) watch.end();
    this.#watches.clear();
    this.#parts.onEnd();
  }
}

function rejectionOf(error: unknown): ClientRejection {
  return { code: codeOf(error) ?? "QUORATE_DECODE_FAILED", detail: messageOf(error) };
}

function ignore(): void {}

/** With open access, a port that has authorities requires a certificate of every client. */
function certificateRejection({ access, remote }: ConnectionParts): ClientRejection | undefined {
  const certificate = access.isOpen ? remote.certificate?.() : undefined;
  if (certificate === undefined || !("rejection" in certificate)) return undefined;
  return {
    code: "QUORATE_TLS_FAILED",
    reason: "certificateRejected",
    detail: `the client is not served: ${certificate.rejection}`,
  };
}

function tooManyWatches(maxWatches: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `this connection has ${maxWatches} watches, which is the limit`,
    hint: "end some watches, or watch a query that covers several keys",
    retryable: true,
  });
}
