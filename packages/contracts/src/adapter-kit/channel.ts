// Calls between two threads. The messages of one turn travel as one batch, and the other thread
// handles them in the order in which they were sent.

import * as schema from "./schema.ts";
import type { Clock } from "../clock.ts";
import type { Outcome } from "../error-catalogue.ts";
import type { QuorateError } from "../errors.ts";
import { aborted } from "../internal/aborted.ts";
import { RecentMap } from "../internal/recent-map.ts";
import { decodeError, type EncodedError, encodeError } from "../internal/thrown.ts";

/** One end of the boundary between two threads. It delivers copies, in order and without loss. */
export type Port = {
  post(batch: readonly ChannelMessage[], transfer?: readonly ArrayBuffer[]): void;
  listen(onBatch: (batch: readonly ChannelMessage[]) => void): void;
};

export type ChannelMessage =
  | readonly [type: "notify", method: string, argument: unknown]
  | readonly [type: "call", method: string, argument: unknown, id: number, hasSignal: boolean]
  | readonly [type: "abort", id: number]
  | readonly [type: "result", id: number, result: unknown]
  | readonly [type: "error", id: number, error: EncodedError];

/** The functions that a thread offers. Arguments and results are plain data. */
type Methods = Readonly<Record<string, (argument: never, signal?: AbortSignal) => unknown>>;

type ChannelParts = {
  readonly port: Port;
  readonly clock: Pick<Clock, "defer">;
  readonly methods: Methods;
  /** Called if a method fails on a notification, which has no caller to receive the error. */
  readonly onError: (error: unknown) => void;
  /** May add messages to a batch that is leaving. */
  readonly completeBatch?: (batch: readonly ChannelMessage[]) => readonly ChannelMessage[];
};

const partsSchema = schema.object({
  port: schema.port("a port", "post", "listen"),
  clock: schema.port("a clock", "defer"),
  methods: schema.anyObject,
  onError: schema.callback,
});

/** `outcome` is reported if the call is aborted, or if the channel closes. Default `unknown`. */
type Bounds = { readonly signal?: AbortSignal | undefined; readonly outcome?: Outcome };

type Caller = PromiseWithResolvers<unknown>;
type PendingCall = { readonly caller: Caller; readonly outcome: Outcome };

/** One thread's end of the channel. `Remote` has the methods of the other thread. */
export class Channel<Remote extends Methods> {
  readonly #parts: ChannelParts;
  readonly #calls = new RecentMap<PendingCall>();
  /** The calls of the other thread that are in progress, and that it may abort. */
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

  /** Calls a method of the other thread. The argument must not change before this turn ends. */
  call<Name extends keyof Remote & string>(
    method: Name,
    argument: Parameters<Remote[Name]>[0],
    { signal, outcome = "unknown" }: Bounds = {},
  ): Promise<Awaited<ReturnType<Remote[Name]>>> {
    if (this.#closedError !== undefined) return Promise.reject(this.#closedError("none"));
    const id = this.#nextId++;
    const caller = Promise.withResolvers<unknown>();
    this.#calls.set(id, { caller, outcome });
    this.#send(["call", method, argument, id, signal !== undefined]);
    if (signal !== undefined) this.#abortOn(signal, id, { caller, outcome });
    // Both threads run the same version of this package.
    return caller.promise as Promise<Awaited<ReturnType<Remote[Name]>>>;
  }

  notify<Name extends keyof Remote & string>(
    method: Name,
    argument: Parameters<Remote[Name]>[0],
  ): void {
    this.#send(["notify", method, argument]);
  }

  /** Like `notify`, but waits for the next batch, so that it does not wake the other thread. */
  notifyLater<Name extends keyof Remote & string>(
    method: Name,
    argument: Parameters<Remote[Name]>[0],
  ): void {
    this.#unsent.push(["notify", method, argument]);
  }

  /** Sends the waiting messages now. The buffers in `transfer` move to the other thread. */
  flush(transfer?: readonly ArrayBuffer[]): void {
    const batch = this.#parts.completeBatch?.(this.#unsent) ?? this.#unsent;
    this.#unsent = [];
    if (batch.length > 0 && this.#closedError === undefined) {
      this.#parts.port.post(batch, transfer);
    }
  }

  /** Sends the waiting messages at the end of this turn. */
  flushSoon(): void {
    if (this.#isDeferred) return;
    this.#parts.clock.defer(() => {
      this.#isDeferred = false;
      this.flush();
    });
    this.#isDeferred = true;
  }

  /** Rejects the pending calls and all later ones, and ignores further messages. */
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

  #send(message: ChannelMessage): void {
    this.#unsent.push(message);
    this.flushSoon();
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

  #onCall([, method, argument, id, hasSignal]: Extract<ChannelMessage, { 0: "call" }>): void {
    const controller = hasSignal ? new AbortController() : undefined;
    if (controller !== undefined) this.#abortable.set(id, controller);
    const respond = (response: ChannelMessage): void => {
      this.#abortable.delete(id);
      this.#send(response);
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
    // The types of `call` and `notify` have checked the argument.
    return this.#parts.methods[method]?.(argument as never, signal);
  }

  #takeCaller(id: number): Caller | undefined {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    return call?.caller;
  }
}
