// An RPC channel between two threads. Messages sent during the same event loop turn are delivered
// as one batch, and the receiving thread handles them in the order they were sent.

import * as schema from "./schema.ts";
import type { Clock } from "../clock.ts";
import type { Outcome } from "../error-catalogue.ts";
import type { QuorateError } from "../errors.ts";
import { aborted } from "../internal/aborted.ts";
import { RecentMap } from "../internal/recent-map.ts";
import { decodeError, type EncodedError, encodeError } from "../internal/thrown.ts";

/**
 * One end of a link between two threads. Messages are copied, arrive in order and are never lost.
 */
export type Port = {
  post(batch: readonly ChannelMessage[], transfer?: readonly ArrayBuffer[]): void;
  listen(onBatch: (batch: readonly ChannelMessage[]) => void): void;
};

export type ChannelMessage =
  | readonly [type: "notify", method: string, argument: unknown]
  | readonly [
      type: "call",
      method: string,
      argument: unknown,
      id: number,
      hasSignal: boolean,
      isUrgent: boolean,
    ]
  | readonly [type: "abort", id: number]
  | readonly [type: "result", id: number, result: unknown]
  | readonly [type: "error", id: number, error: EncodedError];

/** The methods that one thread exposes to the other. Arguments and results must be plain data. */
type Methods = Readonly<Record<string, (argument: never, signal?: AbortSignal) => unknown>>;

type ChannelParts = {
  readonly port: Port;
  readonly clock: Pick<Clock, "defer">;
  readonly methods: Methods;
  /** Called when a notification handler fails, since there's no caller to return the error to. */
  readonly onError: (error: unknown) => void;
  /** Called just before each batch is sent, so that extra messages can be added to it. */
  readonly completeBatch?: (batch: readonly ChannelMessage[]) => readonly ChannelMessage[];
};

const partsSchema = schema.object({
  port: schema.port("a port", "post", "listen"),
  clock: schema.port("a clock", "defer"),
  methods: schema.anyObject,
  onError: schema.callback,
});

/**
 * Per-call options. `outcome` is what the error reports if the call is aborted or the channel
 * closes. It defaults to `unknown`. If `isUrgent` is set, neither the call nor its result waits for
 * the end of the event loop turn.
 */
type Bounds = {
  readonly signal?: AbortSignal | undefined;
  readonly outcome?: Outcome;
  readonly isUrgent?: boolean;
};

type Caller = PromiseWithResolvers<unknown>;
type PendingCall = { readonly caller: Caller; readonly outcome: Outcome };

/**
 * One thread's end of the channel. `Remote` describes the methods that the other thread exposes.
 */
export class Channel<Remote extends Methods> {
  readonly #parts: ChannelParts;
  readonly #calls = new RecentMap<PendingCall>();
  /** In-progress calls from the other thread that it may still abort, keyed by call ID. */
  readonly #abortable = new Map<number, AbortController>();
  #unsent: ChannelMessage[] = [];
  #nextId = 0;
  #isDeferred = false;
  #closedError: ((outcome: Outcome) => QuorateError) | undefined;

  constructor(parts: ChannelParts) {
    schema.checkArgument(partsSchema, "parts", parts);
    this.#parts = parts;
    parts.port.listen((batch) => {
      for (const message of batch) {
        this.#receive(message);
      }
    });
  }

  /**
   * Calls a method on the other thread. The argument isn't copied until the batch is sent, so don't
   * modify it for the rest of this event loop turn.
   */
  call<Name extends keyof Remote & string>(
    method: Name,
    argument: Parameters<Remote[Name]>[0],
    { signal, outcome = "unknown", isUrgent = false }: Bounds = {},
  ): Promise<Awaited<ReturnType<Remote[Name]>>> {
    if (this.#closedError !== undefined) return Promise.reject(this.#closedError("none"));
    const id = this.#nextId++;
    const caller = Promise.withResolvers<unknown>();
    this.#calls.set(id, { caller, outcome });
    this.#send(["call", method, argument, id, signal !== undefined, isUrgent], isUrgent);
    if (signal !== undefined) this.#abortOn(signal, id, { caller, outcome });
    // The cast is safe because both threads run the same version of this package.
    return caller.promise as Promise<Awaited<ReturnType<Remote[Name]>>>;
  }

  notify<Name extends keyof Remote & string>(
    method: Name,
    argument: Parameters<Remote[Name]>[0],
  ): void {
    this.#send(["notify", method, argument]);
  }

  /** Like `notify`, but piggybacks on the next batch to avoid waking the other thread. */
  notifyLater<Name extends keyof Remote & string>(
    method: Name,
    argument: Parameters<Remote[Name]>[0],
  ): void {
    this.#unsent.push(["notify", method, argument]);
  }

  /**
   * Sends all queued messages immediately. Ownership of the buffers in `transfer` moves to the
   * other thread.
   */
  flush(transfer?: readonly ArrayBuffer[]): void {
    const batch = this.#parts.completeBatch?.(this.#unsent) ?? this.#unsent;
    this.#unsent = [];
    if (batch.length > 0 && this.#closedError === undefined) {
      this.#parts.port.post(batch, transfer);
    }
  }

  /** Schedules queued messages to be sent at the end of this event loop turn. */
  flushSoon(): void {
    if (this.#isDeferred) return;
    this.#parts.clock.defer(() => {
      this.#isDeferred = false;
      this.flush();
    });
    this.#isDeferred = true;
  }

  /**
   * Closes the channel. Pending and future calls are rejected, and incoming messages are ignored.
   */
  close(error: (outcome: Outcome) => QuorateError): void {
    this.#closedError ??= error;
    for (const { caller, outcome } of this.#calls.values()) {
      caller.reject(error(outcome));
    }
    this.#calls.clear();
  }

  #abortOn(signal: AbortSignal, id: number, { caller, outcome }: PendingCall): void {
    const onAbort = (): void => {
      caller.reject(aborted(signal.reason, outcome));
      this.#send(["abort", id]);
    };
    const stopListening = (): void => signal.removeEventListener("abort", onAbort);
    signal.addEventListener("abort", onAbort);
    caller.promise.then(stopListening, stopListening);
  }

  #send(message: ChannelMessage, isUrgent = false): void {
    this.#unsent.push(message);
    if (isUrgent) this.flush();
    else this.flushSoon();
  }

  #receive(message: ChannelMessage): void {
    if (this.#closedError !== undefined) return;
    switch (message[0]) {
      case "notify":
        this.#onNotify(message);
        break;
      case "call":
        this.#onCall(message);
        break;
      case "abort":
        this.#abortable.get(message[1])?.abort();
        break;
      case "result":
        this.#takeCaller(message[1])?.resolve(message[2]);
        break;
      case "error":
        this.#takeCaller(message[1])?.reject(decodeError(message[2]));
        break;
    }
  }

  #onNotify([, method, argument]: Extract<ChannelMessage, { 0: "notify" }>): void {
    try {
      const result = this.#invoke(method, argument);
      if (result instanceof Promise) result.catch(this.#parts.onError);
    } catch (error) {
      this.#parts.onError(error);
    }
  }

  #onCall(message: Extract<ChannelMessage, { 0: "call" }>): void {
    const [, method, argument, id, hasSignal, isUrgent] = message;
    const controller = hasSignal ? new AbortController() : undefined;
    if (controller !== undefined) this.#abortable.set(id, controller);
    const respond = (response: ChannelMessage): void => {
      this.#abortable.delete(id);
      this.#send(response, isUrgent);
    };
    const onResult = (result: unknown): void => respond(["result", id, result]);
    const onError = (error: unknown): void => respond(["error", id, encodeError(error)]);
    try {
      Promise.resolve(this.#invoke(method, argument, controller?.signal)).then(onResult, onError);
    } catch (error) {
      onError(error);
    }
  }

  #invoke(method: string, argument: unknown, signal?: AbortSignal): unknown {
    // The cast is safe because `call` and `notify` type-check the argument on the sending side.
    return this.#parts.methods[method]?.(argument as never, signal);
  }

  #takeCaller(id: number): Caller | undefined {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    return call?.caller;
  }
}
