// The option `setup` for the connection of one read process.
//
// A closure cannot move to another process. So `setup` runs in the node, with a connection that
// only records its calls. The process repeats them, and calls the node for each use of a function.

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
  /** The values of the running aggregates. They may be any object, so the process gets an index. */
  #accumulators: unknown[] = [];
  #isRecording = true;
  /** The error of a use that a process cannot repeat. The user's code may have caught it. */
  #misuse: Error | undefined;

  /** Throws `QUORATE_WORKER_FAILED` if a process cannot repeat `setup`. */
  constructor(setup: Setup) {
    try {
      inEmptyContext(() => setup(this.#recorder(), "reader"));
    } catch (error) {
      this.#misuse ??= noProcess(`the option setup has failed: ${messageOf(error)}`);
    }
    this.#isRecording = false;
    if (this.#misuse !== undefined) throw this.#misuse;
  }

  /** Throws the error of the function, or `QUORATE_WORKER_FAILED` if it has used its connection. */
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
        // `node:sqlite` has accepted these arguments for the node's own connections.
        const remote = this.#register(body ?? (options as UserFunction));
        this.#record({ method: "function", name, flags: flagsOf(options), body: remote });
      },
      aggregate: (name: string, options: Aggregate) => {
        const parts = this.#registerAggregate(options);
        this.#record({ method: "aggregate", name, flags: flagsOf(options), parts });
      },
    };
    const reject = (_target: object, key: string | symbol): never =>
      this.#reject(`the option setup uses connection.${String(key)}`);
    const recorder: unknown = new Proxy(methods, {
      get: (target, key) => Reflect.get(target, key) ?? reject(target, key),
      set: reject,
    });
    // The proxy rejects the members that it lacks.
    return recorder as DatabaseSync;
  }

  #record(step: SetupStep): void {
    if (!this.#isRecording) this.#reject("a function of the option setup uses its connection");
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

/** SQLite rejects every other object, and an empty object gets the same error. */
function sendable(value: unknown): unknown {
  if (isAnyArrayBuffer(value)) return new Uint8Array(value).slice().buffer;
  if (ArrayBuffer.isView(value)) {
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).slice();
  }
  return Object(value) === value || typeof value === "symbol" ? {} : value;
}
