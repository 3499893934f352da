// Manages the connection to the NATS broker. The link only counts as up while the broker is
// responding, has accepted our subscriptions, and allows messages as large as ours.

import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import type { Msg, NatsConnection, Subscription } from "@nats-io/transport-node";
import { fullCodeOf, type QuorateError, type TransportEvent } from "@quorate/contracts";
import { Dialler } from "./dialler.ts";
import { describeBrokerError, type Failure, type Obstacle, startError } from "./failure.ts";
import { Liveness } from "./liveness.ts";
import type { BrokerOptions, Settings } from "./options.ts";
import { OwnedSockets } from "./owned-sockets.ts";
import { checkLoginFiles } from "./login-files.ts";
import { plainTextRefusal } from "./plain-text.ts";
import { connectionClosed, hasEnded, untilEnded } from "./shared-connection.ts";

/**
 * The link's settings and callbacks. The callbacks run outside `OwnedSockets`, so that closing the
 * link doesn't destroy any sockets they open.
 */
type LinkOwner = {
  readonly settings: Settings;
  /** The subject that this node receives its messages on. */
  readonly inbox: string;
  /** Additional subjects to subscribe to. */
  readonly broadcasts: readonly string[];
  /** The name shown in the broker's connection list. */
  readonly clientName: string;
  /** Receives broker events. `brokerUnreachable` is only repeated if the reason changes. */
  onEvent(event: TransportEvent): void;
  /**
   * Called each time the broker has accepted our subscriptions. The link comes up once this
   * resolves. It may only reject if the connection is lost.
   */
  onSubscribed(): Promise<void> | undefined;
  /** Called when the broker denies permission to publish to a subject. */
  onPublishRejected(subject: string, failure: Failure): void;
  onMessage(subject: string, data: Uint8Array): void;
  unconfirmedBytes(): number;
};

/** Connects to the broker and keeps reconnecting until `close` is called. */
export class BrokerLink {
  /**
   * Incremented each time the connection is lost, so that callbacks from an earlier connection can
   * be recognized and ignored.
   */
  epoch = 0;
  readonly #owner: LinkOwner;
  readonly #sockets = new OwnedSockets();
  readonly #liveness = new Liveness();
  /** Interrupts any retry delay, so that `close` doesn't have to wait for the timer. */
  readonly #closing = new AbortController();
  /** Resolves when the first connection attempt finishes, with undefined if it succeeded. */
  readonly #first = Promise.withResolvers<Obstacle | undefined>();
  #running: Promise<void> = Promise.resolve();
  #connection: NatsConnection | undefined;
  #statuses: ReturnType<NatsConnection["status"]> | undefined;
  readonly #subscriptions = new Map<string, Subscription>();
  /**
   * Rejects each pending `confirm`. The NATS client never settles a `flush` whose connection has
   * closed.
   */
  readonly #confirmations = new Set<(error: Error) => void>();
  /** Set if the broker has rejected one of our subscriptions. */
  #rejection: Obstacle | undefined;
  #reported: string | undefined;
  #isUp = false;
  #hasStarted = false;
  /** Set once the link can never be used again. */
  #fatal: QuorateError | undefined;

  constructor(owner: LinkOwner) {
    this.#owner = owner;
  }

  /**
   * True if it's safe to publish. This is false while the NATS client is reconnecting, because it
   * would buffer our messages and deliver them long after they'd gone stale.
   */
  get isUp(): boolean {
    return this.#isUp && this.#connection?.info !== undefined;
  }

  get hasFailed(): boolean {
    return this.#fatal !== undefined;
  }

  /**
   * Starts connecting, and resolves when the first attempt finishes or `startMs` elapses. Rejects
   * if the broker refuses this node or the link fails permanently.
   */
  async start(): Promise<void> {
    const { connectTo, timeouts, limits } = this.#owner.settings;
    if (!("connection" in connectTo)) checkLoginFiles(connectTo);
    const shared = "connection" in connectTo ? connectTo.connection : undefined;
    this.#running =
      "connection" in connectTo
        ? this.#share(connectTo.connection)
        : this.#keepConnected(connectTo);
    const obstacle = await within(this.#first.promise, timeouts.startMs);
    if (shared !== undefined) await this.#failIfEnded(shared);
    if (this.#fatal !== undefined) throw this.#fatal;
    this.#hasStarted = true;
    if (
      obstacle === undefined ||
      fullCodeOf(obstacle.failure) === "QUORATE_BROKER_FAILED/unavailable"
    ) {
      return;
    }
    throw startError(obstacle.failure, limits.maxMessageBytes, obstacle.cause);
  }

  /**
   * Takes the link down for good. The error is reported only once: by `start` if it's still
   * pending, or otherwise in a `transportFailed` event.
   */
  failPermanently(error: QuorateError): void {
    if (this.#isClosed || this.hasFailed) return;
    this.#fatal = error;
    this.#isUp = false;
    this.#first.resolve(undefined);
    if (this.#hasStarted) this.#emit({ type: "transportFailed", error });
  }

  /**
   * Publishes a message. The link must be connected, and the caller must not modify `bytes` later.
   */
  publish(subject: string, bytes: Uint8Array): void {
    try {
      this.#connection?.publish(subject, bytes);
    } catch {
      // Publishing can fail if the application is draining a shared connection, or if the broker
      // has just lowered its size limit. It's safe to drop the message because Raft tolerates
      // message loss.
    }
  }

  /**
   * Resolves once the broker has received everything published so far, or rejects if the connection
   * is lost first.
   */
  async confirm(): Promise<void> {
    const connection = this.#connection;
    if (connection === undefined) throw new Error(`not connected to ${this.broker}`);
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#confirmations.add(reject);
    connection.flush().then(resolve, reject);
    await promise.finally(() => this.#confirmations.delete(reject));
  }

  /**
   * Waits up to `closeMs` for published messages to reach the broker, then releases all sockets and
   * timers. Must only be called once.
   */
  async close(): Promise<void> {
    const wasUp = this.isUp;
    const { connectTo, timeouts } = this.#owner.settings;
    const { closeMs } = timeouts;
    this.#isUp = false;
    this.#closing.abort();
    // Stop the status iterator explicitly. A connection supplied by the application outlives this
    // link, so the iterator wouldn't end by itself.
    const statuses = this.#statuses;
    if (statuses !== undefined && "stop" in statuses && typeof statuses.stop === "function") {
      statuses.stop();
    }
    const connection = this.#connection;
    if (connection !== undefined && !connection.isClosed()) {
      if (wasUp) await within(connection.flush().catch(ignore), closeMs);
      for (const subscription of this.#subscriptions.values()) {
        if (!connection.isClosed()) subscription.unsubscribe();
      }
      if (!("connection" in connectTo)) await within(connection.close().catch(ignore), closeMs);
    }
    this.#sockets.close();
    await within(this.#running, closeMs);
    this.#sockets.release();
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Uses the application's connection for as long as it lasts. */
  async #share(connection: NatsConnection): Promise<void> {
    const ending = untilEnded(connection, this.#closing.signal);
    const watching = ending.then(() => this.#failIfEnded(connection), ignore);
    await Promise.all([this.#use(connection), watching]);
  }

  async #failIfEnded(connection: NatsConnection): Promise<void> {
    if (!hasEnded(connection)) return;
    const { closeMs } = this.#owner.settings.timeouts;
    const result = connection.isClosed() ? await within(connection.closed(), closeMs) : undefined;
    const cause = result ?? undefined;
    this.failPermanently(connectionClosed(connection, { broker: this.broker, cause }));
  }

  async #keepConnected(connectTo: BrokerOptions): Promise<void> {
    const { settings, clientName } = this.#owner;
    const dialler = new Dialler({
      connectTo,
      timeouts: settings.timeouts,
      clientName,
      sockets: this.#sockets,
      closing: this.#closing.signal,
    });
    let hasConnected = false;
    while (!this.#isClosed) {
      const dialledAtMs = performance.now();
      try {
        const connection = await dialler.dial();
        hasConnected = true;
        if (this.#isClosed) await connection.close();
        else await this.#use(connection);
        if (!this.#isClosed) this.#connection = undefined;
      } catch (cause) {
        const obstacle = this.#describe(cause);
        // After a connection is lost, `brokerDisconnected` has already reported the outage.
        if (!hasConnected || obstacle.failure.reason !== "unavailable") this.#fail(obstacle);
      }
      // Count the time since we dialled, so that a long-lived connection is replaced immediately.
      await this.#pause(performance.now() - dialledAtMs);
    }
  }

  /**
   * Uses a connection and tracks its status, returning once it's permanently closed. Only the
   * application's connection reconnects by itself.
   */
  async #use(connection: NatsConnection): Promise<void> {
    this.#connection = connection;
    this.#subscriptions.clear();
    this.#statuses = connection.status();
    if (connection.info !== undefined) void this.#establish(connection);
    let isSilent = false;
    for await (const status of this.#statuses) {
      if (this.#isClosed) break;
      if (status.type === "staleConnection") isSilent = true;
      if (status.type === "ping" && this.#isDead(connection, status.pendingPings - 1)) {
        this.#lose("the broker stopped responding");
        connection.close().catch(ignore);
      }
      if (status.type === "disconnect") {
        this.#lose(isSilent ? "the broker stopped responding" : "the connection was lost");
      }
      if (status.type === "error") this.#onError(status.error);
      if (status.type === "reconnect") {
        isSilent = false;
        void this.#establish(connection);
      }
    }
    if (!this.#isClosed) this.#lose("the connection was closed");
  }

  /** Always false for the application's connection, which has its own ping settings. */
  #isDead({ info }: NatsConnection, unansweredPings: number): boolean {
    const { connectTo, timeouts } = this.#owner.settings;
    if ("connection" in connectTo || info === undefined) return false;
    const unconfirmedBytes = this.#owner.unconfirmedBytes();
    const path = { socket: this.#sockets.newest, brokerId: info.server_id };
    const traffic = { ...path, pingMs: timeouts.pingMs, unansweredPings, unconfirmedBytes };
    return !this.#liveness.check(traffic, this.#closing.signal);
  }

  /**
   * Subscribes on a new connection and marks the link as up. If the broker refuses, closes our own
   * connection, or keeps retrying on the application's for as long as it lasts.
   */
  async #establish(connection: NatsConnection): Promise<void> {
    const refusal = plainTextRefusal(this.#owner.settings);
    if (refusal !== undefined) {
      // The client restores subscriptions when it reconnects, so our peers' messages would follow.
      this.#unsubscribe();
      this.failPermanently(refusal);
      return;
    }
    const epoch = this.epoch;
    const isCurrent = () =>
      !this.#isClosed && !this.hasFailed && !hasEnded(connection) && this.epoch === epoch;
    while (isCurrent()) {
      try {
        this.#rejection = undefined;
        for (const subject of [this.#owner.inbox, ...this.#owner.broadcasts]) {
          if (this.#subscriptions.has(subject)) continue;
          this.#subscriptions.set(subject, this.#subscribe(connection, subject));
        }
        // Wait for a round trip to the broker. If it rejects a subscription, the error will arrive
        // before the confirmation, but may stay in the client's status queue until the next turn.
        await this.confirm();
        await nextTurn();
        if (isCurrent() && this.#rejection === undefined) await this.#owner.onSubscribed();
      } catch {
        // The connection was lost. There's no need to retry here, because this method is called
        // again after reconnecting.
        return;
      }
      // The NATS client reports a reconnect even when the login is rejected, so several calls to
      // this method can be waiting in `flush`. They all resume once a login succeeds, and only the
      // first should bring the link up.
      if (!isCurrent() || this.#isUp) return;
      const obstacle = this.#obstacle(connection);
      if (obstacle === undefined) {
        this.#succeed();
        return;
      }
      this.#fail(obstacle);
      // Another broker may accept us. Also, a broker only announces `max_payload` to new
      // connections, so we'd miss a reload if we stayed.
      if (!("connection" in this.#owner.settings.connectTo)) {
        return connection.close().catch(ignore);
      }
      await this.#pause();
    }
  }

  #subscribe(connection: NatsConnection, subject: string): Subscription {
    return connection.subscribe(subject, {
      callback: (error: Error | null, message: Msg) => {
        if (this.#isClosed || this.hasFailed) return;
        if (error === null) {
          OwnedSockets.outside(() => this.#owner.onMessage(message.subject, message.data));
          return;
        }
        const obstacle = this.#notPermitted(`subscribe to "${subject}"`, error);
        this.#rejection ??= obstacle;
        this.#subscriptions.delete(subject);
        if (!this.#isUp) return;
        // Our permission was revoked while the link was up, so mark the link as down and keep
        // trying to resubscribe.
        this.#drop(obstacle.failure);
        void this.#establish(connection);
      },
    });
  }

  #onError(error: Error): void {
    if (error.name === "PermissionViolationError" && "subject" in error && "operation" in error) {
      // Rejected subscriptions are handled in `#subscribe`.
      if (error.operation !== "publish") return;
      const subject = String(error.subject);
      const { failure } = this.#notPermitted(`publish to "${subject}"`, error);
      OwnedSockets.outside(() => this.#owner.onPublishRejected(subject, failure));
      return;
    }
    if (/maximum subscriptions/i.test(error.message)) {
      this.#onSubscriptionLimit(error);
      return;
    }
    // The only other error we need to report is a login being rejected during a reconnect. The rest
    // either leave our subscriptions intact or are followed by a disconnect.
    const obstacle = this.#describe(error);
    if (obstacle.failure.reason === "rejected" && !this.#isUp) this.#fail(obstacle);
  }

  /**
   * The broker keeps the connection open and doesn't say which subscription it refused, so we have
   * to redo all of ours. If the link is up, they've been confirmed and it was the application's.
   */
  #onSubscriptionLimit(cause: Error): void {
    if (this.#isUp) return;
    const action = `subscribe to "${this.#owner.inbox}"`;
    const limit = "the connection has reached its subscription limit (`max_subscriptions`)";
    this.#rejection ??= this.#notPermitted(`${action}: ${limit}`, cause);
    this.#unsubscribe();
  }

  #unsubscribe(): void {
    for (const subscription of this.#subscriptions.values()) subscription.unsubscribe();
    this.#subscriptions.clear();
  }

  #succeed(): void {
    this.#reported = undefined;
    this.#isUp = true;
    this.#first.resolve(undefined);
    this.#emit({ type: "brokerConnected", broker: this.broker });
  }

  /** Reports why the link is down, unless only the broker's address differs from last time. */
  #fail(obstacle: Obstacle): void {
    this.#first.resolve(obstacle);
    if (this.#isClosed || this.#reported === obstacle.problem) return;
    this.#reported = obstacle.problem;
    this.#emit({ type: "brokerUnreachable", broker: this.broker, ...obstacle.failure });
  }

  #lose(reason: string): void {
    this.epoch += 1;
    const detail = `disconnected from ${this.broker} (inbox "${this.#owner.inbox}"): ${reason}`;
    for (const reject of this.#confirmations) reject(new Error(detail));
    if (this.#isUp) this.#drop({ code: "QUORATE_BROKER_FAILED", reason: "unavailable", detail });
  }

  #drop(failure: Failure): void {
    this.#isUp = false;
    this.#emit({ type: "brokerDisconnected", broker: this.broker, ...failure });
  }

  #emit(event: TransportEvent): void {
    OwnedSockets.outside(() => this.#owner.onEvent(event));
  }

  /**
   * Checks whether an open connection is usable. Returns the problem if a subscription was rejected
   * or the broker's payload limit is too low.
   */
  #obstacle(connection: NatsConnection): Obstacle | undefined {
    if (this.#rejection !== undefined) return this.#rejection;
    const neededBytes = this.#owner.settings.limits.maxMessageBytes;
    const brokerBytes = connection.info?.max_payload ?? neededBytes;
    if (brokerBytes >= neededBytes) return undefined;
    const detail =
      `${this.broker} limits messages to ${brokerBytes} bytes (\`max_payload\`), but this node ` +
      `sends up to ${neededBytes} bytes`;
    const failure = { code: "QUORATE_BROKER_FAILED", reason: "payloadLimit", detail };
    return { failure, problem: `max_payload ${brokerBytes}` };
  }

  #notPermitted(action: string, cause: unknown): Obstacle {
    const detail = `${this.broker} doesn't allow this user to ${action}`;
    const failure = { code: "QUORATE_BROKER_FAILED", reason: "rejected", detail };
    return { failure, problem: action, cause };
  }

  #describe(error: unknown): Obstacle {
    return describeBrokerError(error, { broker: this.broker, inbox: this.#owner.inbox });
  }

  /** True if the broker belongs to a NATS cluster, or undefined while there's no broker to ask. */
  get isClustered(): boolean | undefined {
    const info = this.#connection?.info;
    return info === undefined ? undefined : info.cluster !== undefined;
  }

  /** This node's IP address as seen by the broker. */
  get ownHost(): string | undefined {
    return this.#connection?.info?.client_ip;
  }

  /** The broker's address, formatted for events and error messages. */
  get broker(): string {
    const { connectTo } = this.#owner.settings;
    const connected = this.#connection?.getServer() ?? "";
    if (connected !== "" || "connection" in connectTo) return `nats://${connected}`;
    return connectTo.servers.map((address) => `nats://${address}`).join(", ");
  }

  #pause(elapsedMs = 0): Promise<void> {
    const { minMs, maxMs } = this.#owner.settings.reconnect;
    const pauseMs = Math.max(0, minMs + Math.random() * (maxMs - minMs) - elapsedMs);
    return delay(pauseMs, undefined, { signal: this.#closing.signal }).catch(ignore);
  }
}

/** Waits up to `ms` for a promise, and resolves with undefined if it times out. */
export function within<Value>(promise: Promise<Value>, ms: number): Promise<Value | undefined> {
  const expiry = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => expiry.resolve(undefined), ms);
  return Promise.race([promise, expiry.promise]).finally(() => clearTimeout(timer));
}

function ignore(): void {}
