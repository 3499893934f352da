// One client's connection: handshake, requests in, answers out. Requests are processed in slices,
// so that a large frame does not hold up the node. No further ones are read while many are in
// flight. The answers that are ready together leave in one frame.

import {
  answerKind,
  type ByteChannel,
  decodeRequest,
  encodeRequest,
  maxContentBytes,
  type Message,
  MessageReader,
  MessageWriter,
  readHello,
  welcomeFrame,
} from "@quorate/client/internal";
import { type FrameLimits, encodeFrame, FrameReader, type FrameType } from "@quorate/connection";
import {
  chooseVersion,
  Liveness,
  maxHandshakeBytes,
  refusalFrame,
} from "@quorate/connection/internal";
import { type Clock, codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { encodeFailure, isBundleRequest } from "@quorate/state/internal";
import type { AccessControl, Caller, ClientRefusal, Remote } from "../access/access-control.ts";
import type { Permissions } from "../access/authorization.ts";
import { permitted, watchAs } from "./permitted-requests.ts";
import type { ClientLimits } from "./limits.ts";
import {
  type NodeAnswers,
  checkRole,
  type SingleRequest,
  tooLarge,
  type WatchRequest,
} from "./node-answers.ts";
import type { UnreadAnswers } from "./unread-answers.ts";
import type { Watch } from "../node/watches.ts";

/** A client that was disconnected because its token or certificate is no longer accepted. `client` is its address. */
export type DisconnectedClient = ClientRefusal & { readonly client: string };

/** What a connection shares with the others of its port, and its events. */
export type ConnectionParts = {
  readonly clusterName: string;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly limits: ClientLimits;
  readonly answers: NodeAnswers;
  readonly unread: UnreadAnswers;
  readonly access: AccessControl;
  readonly remote: Remote;
  readonly onDisconnected?: ((client: DisconnectedClient) => void) | undefined;
  readonly onEnd: () => void;
};

const beforeHello: FrameLimits = { hello: maxHandshakeBytes };
/** How often a connection is checked: for silence, unread answers, and a certificate that has expired. */
const CHECK_MS = 1000;
/** The work of one turn of the event loop. The client and the peers handle the first slice of a frame while the next one is processed. */
const SLICE = { requests: 128, bytes: 256 * 1024 };

/** A connection that a client has opened. */
export class ClientConnection {
  /** When the last request arrived, in ms of the clock. */
  usedAtMs: number;
  readonly #parts: ConnectionParts;
  readonly #channel: ByteChannel;
  readonly #reader: FrameReader;
  readonly #liveness: Liveness;
  readonly #frames = new MessageWriter("answers");
  readonly #watches = new Map<number, Watch>();
  /** Frames with requests that are not processed yet. */
  #unprocessed: MessageReader[] = [];
  #state: "greeting" | "open" | "ending" | "ended" = "greeting";
  /** Undefined until the hello is accepted. */
  #caller: Caller | undefined;
  /** The cluster that the client requires; undefined until the client has sent one. */
  #expectedClusterId: string | undefined;
  #sentClusterId: string | undefined;
  #underWay = 0;
  /** Settles when all commands so far are allowed or refused. */
  #decided: Promise<unknown> = Promise.resolve();
  /** The client has not read what was written. */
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

  /** True if nothing is under way. */
  get isIdle(): boolean {
    return this.#underWay === 0 && this.#watches.size === 0 && this.#unprocessed.length === 0;
  }

  /** Bytes from the client. Whatever they are, they end at most this connection. */
  onData(bytes: Uint8Array): void {
    if (this.#state === "ended") return;
    try {
      this.#reader.push(bytes);
      this.#liveness.onData();
    } catch (error) {
      this.#refuseError(error);
    }
  }

  onDrain(): void {
    this.#isFull = false;
    this.#parts.unread.remove(this);
    this.#updateReading();
    for (const watch of this.#watches.values()) watch.resume();
  }

  /** The channel has closed. Requests under way continue, but their answers are discarded. */
  onClose(): void {
    this.#stop();
  }

  /** Disconnects the client if it is not to be served any longer, for example because its certificate has expired. */
  checkClient(): void {
    if (this.#state === "greeting" || this.#state === "ended") return;
    const refusal = this.#caller?.refresh() ?? certificateRefusal(this.#parts);
    if (refusal !== undefined) this.#disconnect(refusal);
    this.#checkUser();
  }

  /** Sends the client the reason, and ends the connection. Only an identified client receives the names of cluster and node. */
  refuse(refusal: ClientRefusal): void {
    if (this.#state === "ended") return;
    this.#stop();
    const { clusterName, nodeId } =
      this.#caller === undefined ? { clusterName: "", nodeId: "" } : this.#parts;
    this.#channel.write(refusalFrame({ ...refusal, clusterName, nodeId }));
    this.#channel.end();
  }

  /** Takes no more requests, answers those under way, and ends. */
  end(): void {
    if (this.#state === "ended" || this.#state === "ending") return;
    this.#state = "ending";
    this.#unprocessed = [];
    this.#endIfDone();
  }

  unreadBytes(): number {
    return this.#channel.bufferedBytes();
  }

  /** Ends at once. */
  destroy(): void {
    this.#stop();
    this.#channel.destroy();
  }

  /**
   * Ends the connection of a user whose token has expired. Otherwise its requests would fail, even
   * if its client has a newer token for the next connection.
   */
  #checkUser(): void {
    this.#caller?.permissions?.user().catch((error: unknown) => this.#disconnect(refusalOf(error)));
  }

  #disconnect(refusal: ClientRefusal): void {
    if (this.#state === "ended") return;
    this.refuse(refusal);
    this.#parts.onDisconnected?.({ client: this.#parts.remote.address ?? "a client", ...refusal });
  }

  #onFrame(type: FrameType, payload: Uint8Array): void {
    if (type === "hello") this.#onHello(payload);
    else if (type === "ping") {
      // Bounds the memory for a client that sends but never reads. The bytes that wait are a sign of life too.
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
    const version = chooseVersion(versions);
    if (version === undefined) {
      const detail = `the node supports none of the client's versions: ${versions.join(", ")}`;
      return this.refuse({ code: "QUORATE_VERSION_MISMATCH", detail });
    }
    const caller = certificateRefusal(this.#parts) ?? access.identify(token, remote);
    if ("code" in caller) return this.refuse(caller);
    if (caller.permissions === undefined) return this.#welcome(caller, version);
    // Each further hello would run the code of the application again.
    this.#reader.limits = {};
    caller.permissions.user().then(
      () => this.#welcome(caller, version),
      (error: unknown) => this.#refuseError(error),
    );
  }

  #welcome(caller: Caller, version: number): void {
    if (this.#state !== "greeting") return;
    const { clusterName, nodeId, limits } = this.#parts;
    this.#caller = caller;
    this.#state = "open";
    this.#liveness.opened();
    this.#reader.limits = { requests: limits.maxFrameBytes, ping: 0 };
    const { clusterId } = this.#parts.answers;
    this.#sentClusterId = clusterId;
    this.#channel.write(
      welcomeFrame({ version, clusterName, clusterId, nodeId, maxInFlight: limits.maxInFlight }),
    );
  }

  /** Processes requests until the share of this turn is done, or as many are under way as may be. */
  #processSlice(): void {
    let [requests, bytes] = [0, 0];
    try {
      while (this.#state === "open" && this.#underWay < this.#parts.limits.maxInFlight) {
        const [frame] = this.#unprocessed;
        if (frame === undefined || this.#caller === undefined) break;
        if (requests >= SLICE.requests || bytes >= SLICE.bytes) {
          this.#scheduleSlice();
          break;
        }
        const message = frame.next();
        if (message === undefined) this.#unprocessed.shift();
        else {
          requests += 1;
          bytes += message.content.length;
          this.#onRequest(message, this.#caller);
        }
      }
      this.#updateReading();
    } catch (error) {
      this.#refuseError(error);
    }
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
    const { answers, limits } = this.#parts;
    if (content.length > limits.maxRequestBytes) {
      return this.#send(
        id,
        encodeFailure(tooLarge("request", content.length, limits.maxRequestBytes)),
      );
    }
    const request = decodeRequest(message);
    if (request.type === "cancel") {
      this.#watches.get(id)?.end();
      return void this.#watches.delete(id);
    }
    if (request.type === "cluster") {
      this.#expectedClusterId = request.clusterId;
      return;
    }
    const expectedClusterId = this.#expectedClusterId;
    try {
      // If it is limited, `checkRole` refuses a bundle, and its calls arrive one by one.
      if (request.type !== "write" || !isBundleRequest(request.request)) caller.countRequest();
      caller.countBytes(content.length);
      answers.checkCluster(request, expectedClusterId);
      const audit = checkRole(caller, request);
      this.#checkUser();
      if (request.type === "watch") {
        return this.#watch(id, { ...request, expectedClusterId }, caller);
      }
      this.#underWay += 1;
      const { permissions } = caller;
      const asked = permissions === undefined ? request : this.#permit(permissions, request);
      const answering = answers.answer(asked, { audit, expectedClusterId });
      void answering.then((answer) => this.#onAnswer(id, answer));
    } catch (error) {
      this.#send(id, encodeFailure(error));
    }
  }

  /** Commands must run in the order of their arrival, even if an earlier decision takes longer. */
  #permit(permissions: Permissions, request: SingleRequest): Promise<SingleRequest> {
    const decision = permitted(permissions, request);
    if (request.type !== "write") return decision;
    const inOrder = Promise.allSettled([this.#decided, decision]).then(() => decision);
    this.#decided = inOrder.then(ignore, ignore);
    return inOrder;
  }

  #onAnswer(id: number, answer: Uint8Array): void {
    this.#underWay -= 1;
    this.#send(id, answer);
    if (this.#unprocessed.length > 0) this.#scheduleSlice();
    if (this.#state === "ending") this.#endIfDone();
  }

  #watch(id: number, request: WatchRequest, caller: Caller): void {
    const { answers, limits } = this.#parts;
    if (this.#watches.has(id) || this.#watches.size >= limits.maxWatches) {
      return this.#send(id, encodeFailure(tooManyWatches(limits.maxWatches)));
    }
    const watcher = {
      isReady: () => !this.#isFull,
      onAnswer: (answer: Uint8Array) => this.#send(id, answer),
      onEnd: (failure: Uint8Array) => {
        this.#watches.delete(id);
        this.#send(id, failure);
      },
    };
    this.#watches.set(id, watchAs(caller, { answers, request }, watcher));
  }

  #send(id: number, answer: Uint8Array): void {
    if (this.#state === "ended") return;
    const isTooLarge = answer.length > maxContentBytes;
    const sent = isTooLarge
      ? encodeFailure(tooLarge("answer", answer.length, maxContentBytes))
      : answer;
    this.#caller?.countBytes(sent.length);
    this.#sendNewClusterId();
    this.#frames.add(id, answerKind, sent);
    if (this.#frames.isFull) this.#flush();
    else if (!this.#isFlushScheduled) this.#scheduleFlush();
  }

  /**
   * The node may have been empty at the welcome, and an ephemeral node changes its cluster. The
   * cluster id must precede the first answer with data of that cluster.
   */
  #sendNewClusterId(): void {
    const { clusterId } = this.#parts.answers;
    if (clusterId === undefined || clusterId === this.#sentClusterId) return;
    const { kind, content } = encodeRequest({ type: "cluster", clusterId });
    this.#frames.add(0, kind, content);
    this.#sentClusterId = clusterId;
  }

  /** The answers of one commit leave together, before the leader runs its next calls. */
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
    // Requests that were taken before are still answered, but not without bound.
    this.#parts.unread.add(this, this.#parts.clock.now());
  }

  /** Bytes are taken only from clients that read their answers, and when earlier requests are processed. */
  #updateReading(): void {
    const isReading = !this.#isFull && this.#unprocessed.length === 0;
    if (isReading === this.#isReading || this.#state === "ended") return;
    this.#isReading = isReading;
    if (isReading) this.#channel.resume();
    else this.#channel.pause();
  }

  #endIfDone(): void {
    if (this.#underWay > 0) return;
    this.#flush();
    this.#stop();
    this.#channel.end();
  }

  #refuseError(error: unknown): void {
    this.refuse(refusalOf(error));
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

function refusalOf(error: unknown): ClientRefusal {
  return { code: codeOf(error) ?? "QUORATE_DECODE_FAILED", detail: messageOf(error) };
}

function ignore(): void {}

/** With open access, a port that has authorities requires a certificate of every client. */
function certificateRefusal({ access, remote }: ConnectionParts): ClientRefusal | undefined {
  const certificate = access.isOpen ? remote.certificate?.() : undefined;
  if (certificate === undefined || !("refusal" in certificate)) return undefined;
  return {
    code: "QUORATE_CERTIFICATE_REFUSED",
    detail: `the client is not served: ${certificate.refusal}`,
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
