// Handles the handshake, requests and responses for a single client port connection.
//
// A write goes through `onData`, `#processSlice` and `#onRequest`, which hands it to
// `request-handler.ts`. The response comes back through `#onResponse`, `#send` and `#flush`.
//
// Requests are processed in slices so that a large frame doesn't block the event loop, and the
// socket is paused while too many are in flight. Responses that are ready at the same time are
// batched into one frame.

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
 * Describes a client that was disconnected because its token or certificate is no longer accepted.
 * `client` is the client's address.
 */
export type DisconnectedClient = ClientRejection & { readonly client: string };

/** A connection's callbacks and dependencies, most of which are shared across the port. */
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

/**
 * An in-flight request. Clients can reuse IDs, so compare requests by identity rather than by ID.
 */
type OpenRequest = { readonly id: number; isCancelled: boolean };

const beforeHello: FrameLimits = { hello: maxHandshakeBytes };
/** How often to check a connection for inactivity, unread responses and certificate expiry. */
const CHECK_MS = 1000;
/**
 * The most work to do in one event loop iteration. Yielding lets the client and peers start on the
 * first slice of a frame while this node processes the next.
 */
const SLICE = { requests: 128, bytes: 256 * 1024 };

/** The server side of a client connection. */
export class ClientConnection {
  /** The clock time of the most recent request, in milliseconds. */
  usedAtMs: number;
  readonly #parts: ConnectionParts;
  readonly #channel: ByteChannel;
  readonly #reader: FrameReader;
  readonly #liveness: Liveness;
  readonly #frames = new MessageWriter("responses");
  readonly #watches = new Map<number, Watch>();
  /** In-flight requests that the client hasn't cancelled, keyed by ID. */
  readonly #awaited = new RecentMap<OpenRequest>();
  /** Frames that still contain unprocessed requests. */
  #unprocessed: MessageReader[] = [];
  #state: "greeting" | "open" | "ending" | "ended" = "greeting";
  /** Undefined until the client's hello has been accepted. */
  #caller: Caller | undefined;
  /** The ID of the cluster that the client expects to be talking to, if it has sent one. */
  #expectedClusterId: string | undefined;
  #sentClusterId: string | undefined;
  #inFlight = 0;
  /** How many of the in-flight requests the client has cancelled. */
  #cancelled = 0;
  /** Settles once every command received so far has been authorized or denied. */
  #decided: Promise<unknown> = Promise.resolve();
  /** True while the socket's write buffer is full because the client isn't reading fast enough. */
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

  /** True if the connection has no pending requests or watches. */
  get isIdle(): boolean {
    return this.#inFlight === 0 && this.#watches.size === 0 && this.#unprocessed.length === 0;
  }

  /**
   * Handles incoming bytes. Malformed data closes this connection but doesn't affect anything else.
   */
  onData(bytes: Uint8Array): void {
    if (this.#state === "ended") return;
    try {
      this.#reader.push(bytes);
      this.#liveness.onData();
    } catch (error) {
      this.reject(rejectionOf(error));
    }
  }

  onDrain(): void {
    this.#isFull = false;
    this.#parts.unread.remove(this);
    this.#updateReading();
    for (const watch of this.#watches.values()) watch.resume();
  }

  /**
   * Called when the channel closes. Queued commands are dropped, while other requests run to
   * completion and their responses are discarded.
   */
  onClose(): void {
    this.#stop();
  }

  /**
   * Disconnects the client if its credentials are no longer valid, for example because its
   * certificate has expired.
   */
  checkClient(): void {
    if (this.#state === "greeting" || this.#state === "ended") return;
    const rejection = this.#caller?.refresh() ?? certificateRejection(this.#parts);
    if (rejection !== undefined) this.#disconnect(rejection);
    this.#checkUser();
  }

  /**
   * Tells the client why it was rejected and closes the connection. The cluster name and node ID
   * are only revealed to authenticated clients.
   */
  reject(rejection: ClientRejection): void {
    if (this.#state === "ended") return;
    this.#stop();
    const { clusterName, nodeId } =
      this.#caller === undefined ? { clusterName: "", nodeId: "" } : this.#parts;
    this.#channel.write(rejectionFrame({ ...rejection, clusterName, nodeId }));
    this.#channel.end();
  }

  /** Closes the connection gracefully, finishing in-flight requests but not accepting new ones. */
  end(): void {
    if (this.#state === "ended" || this.#state === "ending") return;
    this.#state = "ending";
    this.#unprocessed = [];
    this.#endIfDone();
  }

  unreadBytes(): number {
    return this.#channel.bufferedBytes();
  }

  /** Closes the connection immediately, without waiting for in-flight requests. */
  destroy(): void {
    this.#stop();
    this.#channel.destroy();
  }

  /**
   * Closes the connection if `authorize` no longer recognizes the user. Every request on this
   * connection would fail from now on, so it's better to make the client reconnect with its latest
   * token.
   */
  #checkUser(): void {
    if (this.#caller?.hasRole("read") !== true) return;
    this.#caller.permissions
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
      // Only reply if the write buffer is empty. Otherwise a client that pings but never reads
      // could exhaust our memory, and the buffered bytes will show that this node is alive anyway.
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
      const detail =
        "the node doesn't support any of the client's protocol " +
        `versions: ${versions.join(", ")}`;
      this.reject({ code: "QUORATE_VERSION_MISMATCH", detail });
      return;
    }
    const caller = certificateRejection(this.#parts) ?? access.identify(token, remote);
    if ("code" in caller) {
      this.reject(caller);
      return;
    }
    // A monitoring tool can only ask for the status, so it doesn't have to be a user.
    if (caller.permissions === undefined || !caller.hasRole("read")) {
      this.#welcome(caller);
      return;
    }
    // Don't accept any frames until the user has been identified, because each additional hello
    // would trigger another `identify` call.
    this.#reader.limits = {};
    caller.permissions.user().then(
      () => this.#welcome(caller),
      (error: unknown) => this.reject(rejectionOf(error)),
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

  /** Processes requests until the slice's budget runs out or `maxInFlight` is reached. */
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
      this.reject(rejectionOf(error));
    }
  }

  /**
   * Returns true if the next request has to wait for an in-flight request to finish.
   *
   * Cancelled requests get a separate allowance, because a client may send a new request as soon as
   * it cancels one. If the new request had to wait, it would block any cancellations queued behind
   * it, and the commands they were meant to cancel would run.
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
      // Don't count bundles. If the client has a rate limit, `checkRole` rejects the bundle and the
      // client resends the calls individually.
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
      const handling = handler.handle(asked, { caller, audit, hasLeft });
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

  /**
   * Authorizes a request. Commands stay in arrival order, even if an earlier one takes longer to
   * authorize.
   */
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
    // Don't respond to cancelled requests. The client may have reused the ID, and would wrongly
    // apply the dropped command's `none` outcome to the new command.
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
   * Sends the cluster ID ahead of the first response that contains the cluster's data. The welcome
   * frame isn't enough, because the node may not have belonged to a cluster at that point.
   */
  #sendNewClusterId(): void {
    const { clusterId } = this.#parts.handler;
    if (clusterId === undefined || clusterId === this.#sentClusterId) return;
    const { kind, content } = encodeRequest({ type: "cluster", clusterId });
    this.#frames.add(0, kind, content);
    this.#sentClusterId = clusterId;
  }

  /**
   * Flushes in a microtask, so that all the responses from one commit go out together before the
   * leader runs its next calls.
   */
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
    // Pausing the socket doesn't stop in-flight requests from producing responses, so the amount of
    // unread data still has to be limited.
    this.#parts.unread.add(this, this.#parts.clock.now());
  }

  /**
   * Applies backpressure by pausing the socket while the client isn't reading its responses or
   * there's a backlog of unprocessed requests.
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

/**
 * If access is open but the port has a CA configured, every client must present a valid
 * certificate.
 */
function certificateRejection({ access, remote }: ConnectionParts): ClientRejection | undefined {
  const certificate = access.isOpen ? remote.certificate?.() : undefined;
  if (certificate === undefined || !("rejection" in certificate)) return undefined;
  return {
    code: "QUORATE_TLS_FAILED",
    reason: "certificateRejected",
    detail: `the client was rejected: ${certificate.rejection}`,
  };
}

function tooManyWatches(maxWatches: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `this connection has reached its limit of ${maxWatches} watches`,
    hint: "close some watches, or watch a single query that covers several keys",
    details: { maxWatches },
    retryable: true,
  });
}
