// Finds the writes that a handler makes without its context `c`: with `node.call`, a lock or SQL.
// If they did not count, a later error would report the outcome `none`, or redirect the request.
//
// An `AsyncLocalStorage` finds the request of such a write, but slows every request down. So it is
// used only from the first direct write on. That write counts for all requests in flight.

import { AsyncLocalStorage } from "node:async_hooks";
import type { ServiceNode } from "../node/service-node.ts";
import type { RequestWrites } from "./request-writes.ts";

export class DirectWrites {
  hasSeenAny = false;
  readonly #current = new AsyncLocalStorage<RequestWrites>();

  constructor(node: Pick<ServiceNode, "addWriteObserver">) {
    node.addWriteObserver((writing) => this.#observe(writing));
  }

  /** Runs the handlers of a request, and adds their direct writes to `writes`. */
  during(writes: RequestWrites, handle: () => Promise<void>): Promise<void> {
    if (this.hasSeenAny) return this.#current.run(writes, handle);
    writes.unattributed = this;
    return handle();
  }

  #observe<Result>(writing: Promise<Result>): Promise<Result> {
    this.hasSeenAny = true;
    const writes = this.#current.getStore();
    if (writes === undefined) return writing;
    writes.add(writing);
    // `add` handles a rejection. A new promise still reports one that the caller overlooks.
    return writing.then((result) => result);
  }
}
