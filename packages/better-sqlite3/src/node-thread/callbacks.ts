// Calls a user-defined function in the program's thread whose statement is running.

import { AsyncLocalStorage } from "node:async_hooks";
import type { Value } from "@quorate/sqlite/internal";
import { type LinkEnd, receive, send } from "../link/channel.ts";
import type { Callback, Returned } from "../protocol.ts";

/** All links share SQLite's connections, so the async context identifies a statement's link. */
const running = new AsyncLocalStorage<Callbacks>();

export class Callbacks {
  count = 0;
  readonly #end: LinkEnd;
  /** Set unless the program's thread waits for a response. A callback would then block for ever. */
  #unavailableReason: string | undefined;

  constructor(end: LinkEnd) {
    this.#end = end;
  }

  /** Blocks until the function has returned in the program's thread. */
  static call(callback: Omit<Callback, "type">): Value {
    const callbacks = running.getStore();
    if (callbacks === undefined) throw new Error(`no such function: ${callback.name}`);
    return callbacks.#call(callback);
  }

  /** Sends the callbacks of the statements in `run` over this link. */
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
    // The program sends no request until its statement has ended.
    const returned = receive(this.#end) as Returned;
    if ("value" in returned) return returned.value;
    this.#unavailableReason = returned.error;
    throw new Error(returned.error);
  }
}
