// Calls a user-defined function on the application thread that issued the current statement.

import { AsyncLocalStorage } from "node:async_hooks";
import type { Value } from "@quorate/sqlite/internal";
import { type LinkEnd, receive, send } from "../link/channel.ts";
import type { Callback, Returned } from "../protocol.ts";

/**
 * SQLite connections are shared between links, so we use the async context to find out which link a
 * statement came from.
 */
const running = new AsyncLocalStorage<Callbacks>();

export class Callbacks {
  count = 0;
  readonly #end: LinkEnd;
  /**
   * Set whenever the application thread isn't waiting for a response, because a callback would then
   * block forever.
   */
  #unavailableReason: string | undefined;

  constructor(end: LinkEnd) {
    this.#end = end;
  }

  /** Calls a function on the application thread and blocks until it returns. */
  static call(callback: Omit<Callback, "type">): Value {
    const callbacks = running.getStore();
    if (callbacks === undefined) throw new Error(`no such function: ${callback.name}`);
    return callbacks.#call(callback);
  }

  /** Calls `run`, routing any callbacks from its statements over this link. */
  async during(run: () => unknown): Promise<unknown> {
    this.#unavailableReason = undefined;
    try {
      return await running.run(this, run);
    } finally {
      this.end();
    }
  }

  end(): void {
    this.#unavailableReason =
      "the caller that registered this function is no longer waiting for the statement";
  }

  #call(callback: Omit<Callback, "type">): Value {
    if (this.#unavailableReason !== undefined) throw new Error(this.#unavailableReason);
    this.count += 1;
    send(this.#end, { type: "callback", ...callback });
    // The next message must be the return value, because the application can't send another request
    // until its statement finishes.
    const returned = receive(this.#end) as Returned;
    if ("value" in returned) return returned.value;
    this.#unavailableReason = returned.error;
    throw new Error(returned.error);
  }
}
