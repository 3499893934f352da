// Detects writes that a handler makes without passing its context `c`, such as through `node.call`,
// a lock or SQL. If we missed them, a later error could wrongly report a `none` outcome or redirect
// the request.
//
// Attributing these writes to a request takes an `AsyncLocalStorage`, which slows down every
// request, so we only enable it after seeing the first direct write. That first write is attributed
// to every request in flight.

import { AsyncLocalStorage } from "node:async_hooks";
import type { ServiceNode } from "../node/service-node.ts";
import type { RequestWrites } from "./request-writes.ts";

export class DirectWrites {
  hasSeenAny = false;
  readonly #current = new AsyncLocalStorage<RequestWrites>();

  constructor(node: Pick<ServiceNode, "addWriteObserver">) {
    node.addWriteObserver((writing) => this.#observe(writing));
  }

  /** Runs a request's handlers and records any direct writes they make in `writes`. */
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
    // `add` marks the promise as handled. Return a new one so that an error the caller ignores is
    // still reported as an unhandled rejection.
    return writing.then((result) => result);
  }
}
