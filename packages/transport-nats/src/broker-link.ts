// The connection to the broker. The link is up only if the broker responds, accepts the
// subscription, and supports the size of the messages.

import { setTimeout as delay } from "node:timers/promises";
import {
  connect,
  type ConnectionOptions,
  type Msg,
  type NatsConnection,
  type Subscription,
} from "@nats-io/transport-node";
import { fullCodeOf, type TransportEvent } from "@quorate/contracts";
import { describeBrokerError, type Failure, startError } from "./failure.ts";
import type { BrokerOptions, Settings } from "./options.ts";
import { OwnedSockets } from "./owned-sockets.ts";
import { authenticatorOf, checkLoginFiles } from "./login-files.ts";

/**
 * The callbacks run outside `OwnedSockets`, so sockets that they open are not destroyed with the
 * link.
 */
type LinkOwner = {
  readonly settings: Settings;
  /** The subject that this node listens on. */
  readonly inbox: string;
  /** Further subjects to listen on. */
  readonly broadcasts: readonly string[];
  /** Shown in the broker's list of connections. */
  readonly clientName: string;
  /** Receives the events about the broker. `brokerUnreachable` is reported once per reason. */
  onEvent(event: TransportEvent): void;
  /** Called if the broker's permissions do not allow publishing on a subject. */
  onPublishRejected(subject: string, failure: Failure): void;
  onMessage(subject: string, data: Uint8Array): void;
};

/** The reason why the link is down, and the error behind it if there is one. */
type Obstacle = { readonly failure: Failure; readonly cause?: unknown };

/** Connects to the broker, and reconnects until `close`. */
export class BrokerLink {
  /** Counts lost connections, so that callbacks of an earlier connection can be ignored. */
  epoch = 0;
  readonly #owner: LinkOwner;
  readonly #sockets = new OwnedSockets();
  /** Ends every pause, so that `close` does not wait for a timer. */
  readonly #closing = new AbortController();
  /** Resolves with the result of the first attempt: undefined if the link is up. */
  readonly #first = Promise.withResolvers<Obstacle | undefined>();
  #running: Promise<void> = Promise.resolve();
  #connection: NatsConnection | undefined;
  #statuses: ReturnType<NatsConnection["status"]> | undefined;
  readonly #subscriptions = new Map<string, Subscription>();
  /** Set if the broker rejects the subscription. */
  #rejection: Obstacle | undefined;
  #reported: string | undefined;
  #isUp = false;

  constructor(owner: LinkOwner) {
    this.#owner = owner;
  }

  /** False while the library reconnects. It would buffer new messages, and send them much later. */
  get isUp(): boolean {
    return this.#isUp && this.#connection?.info !== undefined;
  }

  /**
   * Resolves after the first attempt to connect, or after `startMs`. Rejects if the broker rejects
   * this node.
   */
  async start(): Promise<void> {
    const { connectTo, timeouts, limits } = this.#owner.settings;
    if (!("connection" in connectTo)) checkLoginFiles(connectTo);
    this.#running =
      "connection" in connectTo ? this.#use(connectTo.connection) : this.#keepConnected(connectTo);
    const obstacle = await within(this.#first.promise, timeouts.startMs);
    if (
      obstacle === undefined ||
      fullCodeOf(obstacle.failure) === "QUORATE_BROKER_FAILED/unavailable"
    ) {
      return;
    }
    throw startError(obstacle.failure, limits.maxMessageBytes, obstacle.cause);
  }

  /**
   * Publishes a message. Call it only while the link is up, and do not change the bytes afterwards.
   */
  publish(subject: string, bytes: Uint8Array): void {
    try {
      this.#connection?.publish(subject, bytes);
    } catch {
      // The owner of the connection is draining it, or the broker has just lowered its size limit.
      // The message is lost, which Raft tolerates.
    }
  }

  /**
   * Resolves when the broker has received everything published so far. Rejects if the connection is
   * lost first.
   */
  async confirm(): Promise<void> {
    await this.#connection?.flush();
  }

  /**
   * Waits up to `closeMs` for the broker to receive the published messages. Then releases all
   * sockets and timers. Call it once.
   */
  async close(): Promise<void> {
    const wasUp = this.isUp;
    const { connectTo, timeouts } = this.#owner.settings;
    const { closeMs } = timeouts;
    this.#isUp = false;
    this.#closing.abort();
    // A connection from the caller outlives this link, so its status iterator would never end.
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

  async #keepConnected(connectTo: BrokerOptions): Promise<void> {
    while (!this.#isClosed) {
      try {
        const connection = await this.#sockets.run(() => connect(this.#connectOptions(connectTo)));
        if (this.#isClosed) await connection.close();
        else await this.#use(connection);
      } catch (cause) {
        this.#fail({ failure: this.#describe(cause), cause });
        this.#sockets.destroyAll();
      }
      await this.#pause();
    }
  }

  /** Follows the status of a connection until the connection is finally closed. */
  async #use(connection: NatsConnection): Promise<void> {
    this.#connection = connection;
    this.#subscriptions.clear();
    this.#statuses = connection.status();
    if (connection.info !== undefined) void this.#establish(connection);
    let isSilent = false;
    for await (const status of this.#statuses) {
      if (this.#isClosed) break;
      if (status.type === "staleConnection") isSilent = true;
      if (status.type === "disconnect") {
        this.#lose(isSilent ? "it does not respond" : "the connection was lost");
      }
      if (status.type === "error") this.#onError(status.error);
      if (status.type === "reconnect") {
        isSilent = false;
        void this.#establish(connection);
      }
    }
    if (!this.#isClosed) this.#lose("the connection was closed");
  }

  /**
   * Subscribes on a new connection, and reports the link as up. Retries while the broker refuses.
   */
  async #establish(connection: NatsConnection): Promise<void> {
    const epoch = this.epoch;
    const isCurrent = () => !this.#isClosed && !connection.isClosed() && this.epoch === epoch;
    while (isCurrent()) {
      try {
        this.#rejection = undefined;
        for (const subject of [this.#owner.inbox, ...this.#owner.broadcasts]) {
          if (this.#subscriptions.has(subject)) continue;
          this.#subscriptions.set(subject, this.#subscribe(connection, subject));
        }
        // If the broker rejects the subscription, the rejection arrives before `flush` resolves.
        await connection.flush();
      } catch {
        // The connection was lost. This method runs again after the reconnect.
        return;
      }
      // The library reports a reconnect for each rejected login too. All those calls of this method
      // wait in `flush`, and continue together when a login succeeds.
      if (!isCurrent() || this.#isUp) return;
      const obstacle = this.#obstacle(connection);
      if (obstacle === undefined) {
        this.#succeed();
        return;
      }
      this.#fail(obstacle);
      await this.#pause();
    }
  }

  #subscribe(connection: NatsConnection, subject: string): Subscription {
    return connection.subscribe(subject, {
      callback: (error: Error | null, message: Msg) => {
        if (this.#isClosed) return;
        if (error === null) {
          OwnedSockets.outside(() => this.#owner.onMessage(message.subject, message.data));
          return;
        }
        const failure = this.#notPermitted(`subscribe to ${subject}`);
        this.#rejection ??= { failure, cause: error };
        this.#subscriptions.delete(subject);
        if (!this.#isUp) return;
        // The permission was revoked while the link was up. Try to subscribe again.
        this.#drop(failure);
        void this.#establish(connection);
      },
    });
  }

  #onError(error: Error): void {
    if (error.name === "PermissionViolationError" && "subject" in error && "operation" in error) {
      // A rejected subscription is handled in `#subscribe`.
      if (error.operation !== "publish") return;
      const subject = String(error.subject);
      const failure = this.#notPermitted(`publish to ${subject}`);
      OwnedSockets.outside(() => this.#owner.onPublishRejected(subject, failure));
      return;
    }
    // Report only a login that is rejected during a reconnect. Other errors are followed by a
    // disconnect, which is reported.
    const failure = this.#describe(error);
    if (fullCodeOf(failure) === "QUORATE_BROKER_FAILED/rejected" && !this.#isUp) {
      this.#fail({ failure, cause: error });
    }
  }

  #succeed(): void {
    this.#reported = undefined;
    this.#isUp = true;
    this.#first.resolve(undefined);
    this.#emit({ type: "brokerConnected", broker: this.broker });
  }

  /** Reports why the link is down, once until the reason changes. */
  #fail(obstacle: Obstacle): void {
    this.#first.resolve(obstacle);
    if (this.#isClosed || this.#reported === obstacle.failure.detail) return;
    this.#reported = obstacle.failure.detail;
    this.#emit({ type: "brokerUnreachable", broker: this.broker, ...obstacle.failure });
  }

  #lose(reason: string): void {
    this.epoch += 1;
    const detail = `lost ${this.broker} for ${this.#owner.inbox}: ${reason}`;
    if (this.#isUp) this.#drop({ code: "QUORATE_BROKER_FAILED", reason: "unavailable", detail });
  }

  #drop(failure: Failure): void {
    this.#isUp = false;
    this.#emit({ type: "brokerDisconnected", broker: this.broker, ...failure });
  }

  #emit(event: TransportEvent): void {
    OwnedSockets.outside(() => this.#owner.onEvent(event));
  }

  /** Returns the reason why an open connection cannot be used, if there is one. */
  #obstacle(connection: NatsConnection): Obstacle | undefined {
    if (this.#rejection !== undefined) return this.#rejection;
    const neededBytes = this.#owner.settings.limits.maxMessageBytes;
    const brokerBytes = connection.info?.max_payload ?? neededBytes;
    if (brokerBytes >= neededBytes) return undefined;
    const detail =
      `${this.broker} carries messages of at most ${brokerBytes} bytes (max_payload), ` +
      `this node sends up to ${neededBytes}`;
    return { failure: { code: "QUORATE_BROKER_FAILED", reason: "payloadLimit", detail } };
  }

  #notPermitted(action: string): Failure {
    return {
      code: "QUORATE_BROKER_FAILED",
      reason: "rejected",
      detail: `${this.broker} does not permit this user to ${action}`,
    };
  }

  #describe(error: unknown): Failure {
    return describeBrokerError(error, { broker: this.broker, inbox: this.#owner.inbox });
  }

  /** The addresses of the brokers that form a cluster with the connected broker. */
  get otherBrokers(): readonly string[] {
    return this.#connection?.info?.connect_urls ?? [];
  }

  /** The IP address from which this node connects, as the broker reports it. */
  get ownHost(): string | undefined {
    return this.#connection?.info?.client_ip;
  }

  /** The address of the broker, for events and errors. */
  get broker(): string {
    const { connectTo } = this.#owner.settings;
    const connected = this.#connection?.getServer() ?? "";
    if (connected !== "" || "connection" in connectTo) return `nats://${connected}`;
    return connectTo.servers.map((address) => `nats://${address}`).join(", ");
  }

  #pause(): Promise<void> {
    return delay(this.#pauseMs(), undefined, { signal: this.#closing.signal }).catch(ignore);
  }

  #pauseMs(): number {
    const { minMs, maxMs } = this.#owner.settings.reconnect;
    return minMs + Math.random() * (maxMs - minMs);
  }

  #connectOptions({ credentialsFile, ...connectTo }: BrokerOptions): ConnectionOptions {
    const { connectMs, pingMs } = this.#owner.settings.timeouts;
    return {
      ...connectTo,
      ...(credentialsFile !== undefined && { authenticator: authenticatorOf(credentialsFile) }),
      servers: [...connectTo.servers],
      name: this.#owner.clientName,
      noEcho: true,
      timeout: connectMs,
      pingInterval: pingMs,
      maxPingOut: 2,
      maxReconnectAttempts: -1,
      reconnectDelayHandler: () => Math.round(this.#pauseMs()),
      // A login may be rejected while a broker is being set up; that must not end the attempts.
      ignoreAuthErrorAbort: true,
      noAsyncTraces: true,
    };
  }
}

/** Resolves with the value of the promise, or with undefined after `ms`. */
export function within<Value>(promise: Promise<Value>, ms: number): Promise<Value | undefined> {
  const expiry = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => expiry.resolve(undefined), ms);
  return Promise.race([promise, expiry.promise]).finally(() => clearTimeout(timer));
}

function ignore(): void {}
