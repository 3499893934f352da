// Calls between two threads. The messages of one turn travel as one batch, and the other thread
// handles them in the order in which they were sent.

import type { Clock, Outcome, QuorateError } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import { Waiting } from "@quorate/raft/internal";
import { decodeError, type EncodedError, encodeError } from "./thrown.ts";

/** One end of the boundary between two threads. It delivers copies, in order and without loss. */
export type Port = {
  post(batch: readonly Message[]): void;
  listen(onBatch: (batch: readonly Message[]) => void): void;
};

export type Message =
  | readonly [type: "notify", method: string, argument: unknown]
  | readonly [type: "call", method: string, argument: unknown, id: number, hasSignal: boolean]
  | readonly [type: "abort", id: number]
  | readonly [type: "result", id: number, result: unknown]
  | readonly [type: "error", id: number, error: EncodedError];

/** The functions that a thread offers. Arguments and results are plain data. */
export type Methods = Readonly<Record<string, (argument: never, signal?: AbortSignal) => unknown>>;

type ChannelParts = {
  readonly port: Port;
  readonly clock: Clock;
  readonly methods: Methods;
  /** Called if a method fails on a notification, which has no caller to receive the error. */
  readonly onError: (error: unknown) => void;
  /** May add messages to a batch that is leaving. */
  readonly completeBatch?: (batch: readonly Message[]) => readonly Message[];
};

/** `outcome` is reported if the call is aborted, or if the channel closes. Default `none`. */
type Bounds = { readonly signal?: AbortSignal | undefined; readonly outcome?: Outcome };

/** One thread's end of the channel. `Remote` has the methods of the other thread. */
export class Channel<Remote extends Methods> {
  readonly #parts: ChannelParts;
  readonly #calls = new RecentMap<{ caller: Waiting<unknown>; outcome: Outcome }>();
  /** The calls of the other thread that are in progress, and that it may abort. */
  readonly #abortable = new Map<number, AbortController>();
  #unsent: Message[] = [];
  #nextId = 0;
  #isDeferred = false;
  #closedError: ((outcome: Outcome) => QuorateError) | undefined;

  constructor(parts: ChannelParts) {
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
    const caller = new Waiting<unknown>(0, signal && { signal }, outcome);
    this.#calls.set(id, { caller, outcome });
    this.#send(["call", method, argument, id, signal !== undefined]);
    if (signal !== undefined) {
      caller.promise.catch(() => {
        if (signal.aborted) this.#send(["abort", id]);
      });
    }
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

  /** Sends the waiting messages now. */
  flush(): void {
    const batch = this.#parts.completeBatch?.(this.#unsent) ?? this.#unsent;
    this.#unsent = [];
    if (batch.length > 0 && this.#closedError === undefined) this.#parts.port.post(batch);
  }

  /** Sends the waiting messages at the end of this turn. */
  flushSoon(): void {
    if (this.#isDeferred) return;
    this.#isDeferred = true;
    this.#parts.clock.defer(() => {
      this.#isDeferred = false;
      this.flush();
    });
  }

  /** Rejects the pending calls and all later ones, and ignores further messages. */
  close(error: (outcome: Outcome) => QuorateError): void {
    this.#closedError ??= error;
    for (const { caller, outcome } of this.#calls.values()) {
      caller.reject(error(outcome));
    }
    this.#calls.clear();
  }

  #send(message: Message): void {
    this.#unsent.push(message);
    this.flushSoon();
  }

  #receive(message: Message): void {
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

  #onNotify([, method, argument]: Extract<Message, { 0: "notify" }>): void {
    try {
      const result = this.#invoke(method, argument);
      if (result instanceof Promise) result.catch(this.#parts.onError);
    } catch (error) {
      this.#parts.onError(error);
    }
  }

  #onCall([, method, argument, id, hasSignal]: Extract<Message, { 0: "call" }>): void {
    const controller = hasSignal ? new AbortController() : undefined;
    if (controller !== undefined) this.#abortable.set(id, controller);
    const respond = (response: Message): void => {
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

  #takeCaller(id: number): Waiting<unknown> | undefined {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    return call?.caller;
  }
}

/** Returns the bytes in a buffer of their own. A port would copy the whole buffer of a view. */
export function withOwnBuffer(bytes: Uint8Array): Uint8Array {
  return bytes.byteLength === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes);
}

/**
 * Returns a copy with only strings, numbers and booleans. A port rejects a signal or a function.
 */
export function scalarsOf<Value extends object>(value: Value): Value {
  const scalars: Record<string, unknown> = {};
  // `for…in` includes inherited properties, which a port would omit.
  for (const key in value) {
    if (["string", "number", "boolean"].includes(typeof value[key])) scalars[key] = value[key];
  }
  // Besides the optional signal, options of calls and membership changes have only scalars.
  return scalars as Value;
}
