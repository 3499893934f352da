// The connection to the broker. It counts as connected only when the broker responds, accepts the subscription, and supports
// the size of the messages.

import { setTimeout as delay } from "node:timers/promises";
import {
  connect,
  type ConnectionOptions,
  type Msg,
  type NatsConnection,
  type Subscription,
} from "@nats-io/transport-node";
import type { TransportEvent } from "@quorate/contracts";
import { describeBrokerError, type Failure, startError } from "./failure.ts";
import type { OwnReach, Settings } from "./options.ts";
import { OwnedSockets } from "./owned-sockets.ts";

/** The callbacks run in the user's context, never inside another call. */
type LinkOwner = {
  readonly settings: Settings;
  /** The subject that this server listens on. */
  readonly inbox: string;
  /** Shown in the broker's list of connections. */
  readonly clientName: string;
  /** Receives the events about the broker. `brokerUnreachable` is reported once per reason. */
  onEvent(event: TransportEvent): void;
  /** The broker discarded something that was published. */
  onPublishRefused(subject: string, failure: Failure): void;
  onMessage(subject: string, data: Uint8Array): void;
};

/** Why the link is not up, and the error behind it if there is one. */
type Obstacle = { readonly failure: Failure; readonly cause?: unknown };

/** Keeps the way to the broker open. */
export class BrokerLink {
  /** Counts connections, to detect callbacks of an earlier one. */
  epoch = 0;
  readonly #owner: LinkOwner;
  readonly #sockets = new OwnedSockets();
  /** Ends every pause, so that `close` does not wait for a timer. */
  readonly #closing = new AbortController();
  /** Settled by the first answer: undefined if the link is up. */
  readonly #first = Promise.withResolvers<Obstacle | undefined>();
  #running: Promise<void> = Promise.resolve();
  #connection: NatsConnection | undefined;
  #statuses: ReturnType<NatsConnection["status"]> | undefined;
  #subscription: Subscription | undefined;
  /** The broker does not let this server subscribe. */
  #refusal: Obstacle | undefined;
  #reported: string | undefined;
  #isUp = false;

  constructor(owner: LinkOwner) {
    this.#owner = owner;
  }

  /** False while the library reconnects: it would send messages that are published now much later. */
  get isUp(): boolean {
    return this.#isUp && this.#connection?.info !== undefined;
  }

  /** Resolves after the first answer of a broker, or without one; rejects if the broker refuses this server. */
  async start(): Promise<void> {
    const { reach, timeouts, limits } = this.#owner.settings;
    this.#running =
      "connection" in reach ? this.#use(reach.connection) : this.#keepConnected(reach);
    const obstacle = await within(this.#first.promise, timeouts.startMs);
    if (obstacle === undefined || obstacle.failure.code === "QUORATE_BROKER_UNAVAILABLE") return;
    throw startError(obstacle.failure, limits.maxMessageBytes, obstacle.cause);
  }

  /** Hands a message to the connection. Only while the link is up; the bytes must not be changed afterwards. */
  publish(subject: string, bytes: Uint8Array): void {
    try {
      this.#connection?.publish(subject, bytes);
    } catch {
      // Its owner is draining it, or the broker has just lowered its limit: lost like anything else on the way.
    }
  }

  /** Resolves when the broker has taken everything published so far; rejects if the connection is lost before. */
  async confirm(): Promise<void> {
    await this.#connection?.flush();
  }

  /** Lets the broker take what was published, within a limit, then leaves nothing behind. Called once. */
  async close(): Promise<void> {
    const wasUp = this.isUp;
    const { reach, timeouts } = this.#owner.settings;
    const { closeMs } = timeouts;
    this.#isUp = false;
    this.#closing.abort();
    // A given connection outlives this link: its list of statuses then has no end of its own.
    const statuses = this.#statuses;
    if (statuses !== undefined && "stop" in statuses && typeof statuses.stop === "function")
      statuses.stop();
    const connection = this.#connection;
    if (connection !== undefined && !connection.isClosed()) {
      if (wasUp) await within(connection.flush().catch(ignore), closeMs);
      if (!connection.isClosed()) this.#subscription?.unsubscribe();
      if (!("connection" in reach)) await within(connection.close().catch(ignore), closeMs);
    }
    this.#sockets.close();
    await within(this.#running, closeMs);
    this.#sockets.release();
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  async #keepConnected(reach: OwnReach): Promise<void> {
    while (!this.#isClosed) {
      try {
        const connection = await this.#sockets.run(() => connect(this.#connectOptions(reach)));
        if (this.#isClosed) await connection.close();
        else await this.#use(connection);
      } catch (cause) {
        this.#fail({ failure: this.#describe(cause), cause });
        this.#sockets.destroyAll();
      }
      await this.#pause();
    }
  }

  /** Watches a connection until it is closed for good. */
  async #use(connection: NatsConnection): Promise<void> {
    this.#connection = connection;
    this.#subscription = undefined;
    this.#statuses = connection.status();
    if (connection.info !== undefined) void this.#settle(connection);
    let isSilent = false;
    for await (const status of this.#statuses) {
      if (this.#isClosed) break;
      if (status.type === "staleConnection") isSilent = true;
      if (status.type === "disconnect")
        this.#lose(isSilent ? "it does not answer" : "the connection was lost");
      if (status.type === "error") this.#onError(status.error);
      if (status.type === "reconnect") {
        isSilent = false;
        void this.#settle(connection);
      }
    }
    if (!this.#isClosed) this.#lose("the connection was closed");
  }

  /** Checks a new connection for obstacles, and again from time to time while there is one. */
  async #settle(connection: NatsConnection): Promise<void> {
    const epoch = this.epoch;
    const isCurrent = () => !this.#isClosed && !connection.isClosed() && this.epoch === epoch;
    while (isCurrent()) {
      try {
        this.#refusal = undefined;
        this.#subscription ??= this.#subscribe(connection);
        // The broker refuses a subscription before it answers this.
        await connection.flush();
      } catch {
        return; // lost again: the next connection settles anew
      }
      if (!isCurrent()) return;
      const obstacle = this.#obstacle(connection);
      if (obstacle === undefined) return this.#succeed();
      this.#fail(obstacle);
      await this.#pause();
    }
  }

  #subscribe(connection: NatsConnection): Subscription {
    const { inbox } = this.#owner;
    return connection.subscribe(inbox, {
      callback: (error: Error | null, message: Msg) => {
        if (this.#isClosed) return;
        if (error === null) {
          return OwnedSockets.outside(() => this.#owner.onMessage(message.subject, message.data));
        }
        const failure = this.#notPermitted(`subscribe to ${inbox}`);
        this.#refusal = { failure, cause: error };
        this.#subscription = undefined;
        if (!this.#isUp) return;
        // The right was taken away from a link that was up: ask for it again.
        this.#drop(failure);
        void this.#settle(connection);
      },
    });
  }

  #onError(error: Error): void {
    if (error.name === "PermissionViolationError" && "subject" in error && "operation" in error) {
      if (error.operation !== "publish") return; // the callback of the subscription receives it too
      const subject = String(error.subject);
      const failure = this.#notPermitted(`publish to ${subject}`);
      OwnedSockets.outside(() => this.#owner.onPublishRefused(subject, failure));
      return;
    }
    // A refused login while reconnecting; everything else is followed by a disconnect.
    const failure = this.#describe(error);
    if (failure.code === "QUORATE_BROKER_REFUSED" && !this.#isUp)
      this.#fail({ failure, cause: error });
  }

  #succeed(): void {
    this.#reported = undefined;
    this.#isUp = true;
    this.#first.resolve(undefined);
    this.#emit({ type: "brokerConnected", broker: this.#broker });
  }

  /** Reports why the link is down, once until the reason changes. */
  #fail(obstacle: Obstacle): void {
    this.#first.resolve(obstacle);
    if (this.#isClosed || this.#reported === obstacle.failure.detail) return;
    this.#reported = obstacle.failure.detail;
    this.#emit({ type: "brokerUnreachable", broker: this.#broker, ...obstacle.failure });
  }

  #lose(reason: string): void {
    this.epoch += 1;
    const detail = `lost ${this.#broker} for ${this.#owner.inbox}: ${reason}`;
    if (this.#isUp) this.#drop({ code: "QUORATE_BROKER_UNAVAILABLE", detail });
  }

  #drop(failure: Failure): void {
    this.#isUp = false;
    this.#emit({ type: "brokerDisconnected", broker: this.#broker, ...failure });
  }

  #emit(event: TransportEvent): void {
    OwnedSockets.outside(() => this.#owner.onEvent(event));
  }

  /** Returns the reason why an open connection cannot be used, if there is one. */
  #obstacle(connection: NatsConnection): Obstacle | undefined {
    if (this.#refusal !== undefined) return this.#refusal;
    const neededBytes = this.#owner.settings.limits.maxMessageBytes;
    const brokerBytes = connection.info?.max_payload ?? neededBytes;
    if (brokerBytes >= neededBytes) return undefined;
    const detail = `${this.#broker} carries messages of at most ${brokerBytes} bytes (max_payload), this server sends up to ${neededBytes}`;
    return { failure: { code: "QUORATE_BROKER_PAYLOAD_LIMIT", detail } };
  }

  #notPermitted(action: string): Failure {
    return {
      code: "QUORATE_BROKER_REFUSED",
      detail: `${this.#broker} does not permit this user to ${action}`,
    };
  }

  #describe(error: unknown): Failure {
    return describeBrokerError(error, { broker: this.#broker, inbox: this.#owner.inbox });
  }

  /** Where the broker is, for people. */
  get #broker(): string {
    const { reach } = this.#owner.settings;
    const connected = this.#connection?.getServer() ?? "";
    if (connected !== "" || "connection" in reach) return `nats://${connected}`;
    return reach.servers.map((address) => `nats://${address}`).join(", ");
  }

  #pause(): Promise<void> {
    return delay(this.#pauseMs(), undefined, { signal: this.#closing.signal }).catch(ignore);
  }

  #pauseMs(): number {
    const { minMs, maxMs } = this.#owner.settings.reconnect;
    return minMs + Math.random() * (maxMs - minMs);
  }

  #connectOptions(reach: OwnReach): ConnectionOptions {
    const { connectMs, pingMs } = this.#owner.settings.timeouts;
    return {
      ...reach,
      servers: [...reach.servers],
      name: this.#owner.clientName,
      noEcho: true,
      timeout: connectMs,
      pingInterval: pingMs,
      maxPingOut: 2,
      maxReconnectAttempts: -1,
      reconnectDelayHandler: () => Math.round(this.#pauseMs()),
      // A login may be refused while a broker is being set up; that must not end the attempts.
      ignoreAuthErrorAbort: true,
      noAsyncTraces: true,
    };
  }
}

/** The promise's value, or undefined if it does not come within `ms`. */
function within<Value>(promise: Promise<Value>, ms: number): Promise<Value | undefined> {
  const expiry = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => expiry.resolve(undefined), ms);
  return Promise.race([promise, expiry.promise]).finally(() => clearTimeout(timer));
}

function ignore(): void {}
