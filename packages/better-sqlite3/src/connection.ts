// The state that a database and its statements share, and their calls to the node's thread.

import { MessagePort } from "node:worker_threads";
import type { Value } from "@quorate/sqlite/internal";
import { type Channel, sharedChannel } from "./channel.ts";
import { errorOf } from "./errors.ts";
import { Functions } from "./functions.ts";
import type { Methods, Target } from "./protocol.ts";

type Logger = (sql: string) => void;

let lastId = 0;

export class Connection {
  readonly functions: Functions = new Functions();
  isOpen = true;
  isInTransaction = false;
  isUnsafe = false;
  hasSafeIntegers = false;
  openIterators = 0;
  readonly #channel: Channel = sharedChannel();
  readonly #id: number;
  readonly #logger: Logger | undefined;

  constructor(target: Target, logger: Logger | undefined) {
    lastId += 1;
    this.#id = lastId;
    this.#logger = logger;
    const { failure } = this.#channel.call({ type: "open", id: this.#id, target });
    if (failure !== undefined) throw errorOf(failure);
  }

  /** Blocks until the method has ended in the node's thread. */
  call<Method extends keyof Methods>(
    method: Method,
    ...args: Parameters<Methods[Method]>
  ): Awaited<ReturnType<Methods[Method]>> {
    this.checkOpen();
    const { value, failure, isInTransaction } = this.#channel.call(
      { type: "call", id: this.#id, method, args },
      {
        onCallback: (callback) => this.functions.respond(callback),
        transfer: args.filter((arg) => arg instanceof MessagePort),
      },
    );
    this.isInTransaction = isInTransaction;
    this.functions.endStatement();
    if (failure !== undefined) throw errorOf(failure);
    // The thread has called the same method.
    return value as Awaited<ReturnType<Methods[Method]>>;
  }

  /** Passes each statement to the option `verbose`. */
  log(sql: string, values: readonly Value[]): void {
    if (this.#logger === undefined) return;
    for (const statement of this.call("expand", sql, values)) this.#logger(statement);
  }

  close(): void {
    if (!this.isOpen) return;
    this.checkNoIterators();
    if (!this.#channel.hasEnded) this.call("close");
    this.isOpen = false;
    this.isInTransaction = false;
  }

  checkOpen(): void {
    if (!this.isOpen) throw new TypeError("The database connection is not open");
    if (this.#channel.isInCall) throw busy();
  }

  checkMayWrite(): void {
    this.checkOpen();
    if (!this.isUnsafe) this.checkNoIterators();
  }

  checkNoIterators(): void {
    if (this.openIterators > 0) throw busy();
  }
}

function busy(): TypeError {
  return new TypeError("This database connection is busy executing a query");
}
