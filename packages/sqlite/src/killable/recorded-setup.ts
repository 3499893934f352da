// Applies the `setup` option to the connection in a read process.
//
// Closures can't be sent to another process, so `setup` runs in the node against a fake connection
// that only records the calls made on it. The child replays those calls, and calls back into the
// node whenever a statement uses a user-defined function.

import type { DatabaseSync } from "node:sqlite";
import { isAnyArrayBuffer, isPromise } from "node:util/types";
import { messageOf } from "@quorate/contracts";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { Setup } from "../sql/connection.ts";
import { noProcess } from "./errors.ts";
import type { Call, Completion, RemoteFunction, SetupStep } from "./protocol.ts";

type UserFunction = (...args: unknown[]) => unknown;
type Aggregate = {
  readonly start: unknown;
  readonly step: UserFunction;
  readonly inverse?: UserFunction;
  readonly result?: UserFunction;
};

export class RecordedSetup {
  readonly steps: SetupStep[] = [];
  readonly #functions: UserFunction[] = [];
  /**
   * Accumulators for the aggregates in progress. They can be arbitrary objects, so they stay here
   * and the child refers to them by index.
   */
  #accumulators: unknown[] = [];
  #isRecording = true;
  /**
   * Set when user code does something that the child can't replay. We keep the error here as well
   * as throwing it, because the user's code might catch it.
   */
  #misuse: Error | undefined;

  /** Throws `QUORATE_WORKER_FAILED` if `setup` can't be replayed in a child process. */
  constructor(setup: Setup) {
    try {
      inEmptyContext(() => setup(this.#recorder(), "reader"));
    } catch (error) {
      this.#misuse ??= noProcess(`the \`setup\` callback failed: ${messageOf(error)}`);
    }
    this.#isRecording = false;
    if (this.#misuse !== undefined) throw this.#misuse;
  }

  /**
   * Calls a user-defined function on behalf of the child. Rethrows the function's error, or throws
   * `QUORATE_WORKER_FAILED` if the function tried to use its connection.
   */
  call({ id, args }: Call): Completion {
    const body = this.#functions[id];
    this.#misuse = undefined;
    let value: unknown;
    try {
      value = inEmptyContext(() => body?.(...args));
    } catch (error) {
      throw this.#misuse ?? error;
    }
    if (this.#misuse !== undefined) throw this.#misuse;
    return isPromise(value) ? { type: "promised" } : { type: "returned", value: sendable(value) };
  }

  endRead(): void {
    this.#accumulators = [];
  }

  #recorder(): DatabaseSync {
    const plain =
      (method: "exec" | "loadExtension" | "enableLoadExtension") =>
      (...args: unknown[]) =>
        this.#record({ method, args });
    const methods = {
      exec: plain("exec"),
      loadExtension: plain("loadExtension"),
      enableLoadExtension: plain("enableLoadExtension"),
      function: (name: string, options: object, body?: UserFunction) => {
        // There's no need to validate these arguments, because `node:sqlite` already accepted them
        // on the node's own connections.
        const remote = this.#register(body ?? (options as UserFunction));
        this.#record({ method: "function", name, flags: flagsOf(options), body: remote });
      },
      aggregate: (name: string, options: Aggregate) => {
        const parts = this.#registerAggregate(options);
        this.#record({ method: "aggregate", name, flags: flagsOf(options), parts });
      },
    };
    const reject = (_target: object, key: string | symbol): never =>
      this.#reject(`the \`setup\` callback uses \`connection.${String(key)}\``);
    const recorder: unknown = new Proxy(methods, {
      get: (target, key) => Reflect.get(target, key) ?? reject(target, key),
      set: reject,
    });
    // The cast is safe because the proxy throws for any member it doesn't implement.
    return recorder as DatabaseSync;
  }

  #record(step: SetupStep): void {
    if (!this.#isRecording) this.#reject("a function registered by `setup` uses its connection");
    this.steps.push(step);
  }

  #reject(reason: string): never {
    this.#misuse = noProcess(reason);
    throw this.#misuse;
  }

  #register(body: UserFunction, length: number = body.length): RemoteFunction {
    return { id: this.#functions.push(body) - 1, length };
  }

  #registerAggregate({ start, step, inverse, result }: Aggregate): Record<string, RemoteFunction> {
    const begin = () => this.#accumulators.push(typeof start === "function" ? start() : start) - 1;
    const updating = (update: UserFunction) =>
      this.#register((index, ...args) => {
        this.#accumulators[Number(index)] = update(this.#accumulators[Number(index)], ...args);
        return index;
      }, update.length);
    const finish: UserFunction = (index) => {
      const accumulator = this.#accumulators[Number(index)];
      return typeof result === "function" ? result(accumulator) : accumulator;
    };
    return {
      start: this.#register(begin),
      step: updating(step),
      result: this.#register(finish),
      ...(inverse !== undefined && { inverse: updating(inverse) }),
    };
  }
}

function flagsOf(options: object): object {
  const { deterministic, directOnly, useBigIntArguments, varargs } = Object(options);
  return { deterministic, directOnly, useBigIntArguments, varargs };
}

/**
 * Converts a function's result to something that can be sent to the child. SQLite rejects all
 * objects except binary data, so an empty object stands in for them and causes the same error.
 */
function sendable(value: unknown): unknown {
  if (isAnyArrayBuffer(value)) return new Uint8Array(value).slice().buffer;
  if (ArrayBuffer.isView(value)) {
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).slice();
  }
  return Object(value) === value || typeof value === "symbol" ? {} : value;
}
