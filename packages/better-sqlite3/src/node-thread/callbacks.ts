// Calls a function in the thread of the caller whose statement is running.

import { AsyncLocalStorage } from "node:async_hooks";
import type { Value } from "@quorate/sqlite/internal";
import { type LinkEnd, receive, send } from "../link/channel.ts";
import type { Callback, Returned } from "../protocol.ts";

/** All callers share the connections of SQLite, so only the context tells whose statement it is. */
const running = new AsyncLocalStorage<Callbacks>();

export class Callbacks {
  count = 0;
  readonly #end: LinkEnd;
  /** Undefined while the caller waits for callbacks. At other times, one would block for ever. */
  #unavailableReason: string | undefined;

  constructor(end: LinkEnd) {
    this.#end = end;
  }

  /** Blocks until the function of the running statement's caller has returned. */
  static call(callback: Omit<Callback, "type">): Value {
    const callbacks = running.getStore();
    if (callbacks === undefined) throw new Error(`no such function: ${callback.name}`);
    return callbacks.#call(callback);
  }

  /** Gives the statements of `run` the functions of this caller. */
  async during(run: () => unknown): Promise<unknown> {
    this.#unavailableReason = undefined;
    try {
      return await running.run(this, run);
    } finally {
      this.end();
    }
  }

  end(): void {
    this.#unavailableReason = "the function's caller has left";
  }

  #call(callback: Omit<Callback, "type">): Value {
    if (this.#unavailableReason !== undefined) throw new Error(this.#unavailableReason);
    this.count += 1;
    send(this.#end, { type: "callback", ...callback });
    // The application sends no request until its statement has ended.
    const returned = receive(this.#end) as Returned;
    if ("value" in returned) return returned.value;
    this.#unavailableReason = returned.error;
    throw new Error(returned.error);
  }
}
