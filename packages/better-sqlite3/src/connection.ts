// The state that a database and its statements share, and their calls to the node's thread.

import type { Value } from "@quorate/sqlite/internal";
import { errorOf } from "./errors.ts";
import { rememberFile } from "./file/deletion.ts";
import { Functions } from "./functions.ts";
import type { NodeHandle } from "./link/node-handle.ts";
import { RemoteSession } from "./link/remote-session.ts";
import type { LocalCaller } from "./local-reads.ts";
import { nodeFor, release } from "./nodes.ts";
import type {
  Column,
  Executed,
  Execution,
  FunctionTraits,
  Methods,
  Prepared,
  Target,
} from "./protocol.ts";

type Logger = (sql: string) => void;

export class Connection {
  readonly functions: Functions = new Functions();
  isOpen = true;
  isUnsafe = false;
  hasSafeIntegers = false;
  openIterators = 0;
  readonly #node: NodeHandle;
  readonly #session: RemoteSession;
  readonly #logger: Logger | undefined;

  constructor(target: Target, logger: Logger | undefined) {
    this.#node = nodeFor(target);
    this.#session = new RemoteSession(this.#node, target);
    this.#logger = logger;
    const { failure } = this.#session.open();
    if (failure !== undefined) {
      release(this.#node);
      throw errorOf(failure);
    }
    rememberFile(target.file);
  }

  get isInTransaction(): boolean {
    return this.#session.isInTransaction;
  }

  prepare(sql: string): Prepared {
    const caller = this.#localCaller();
    return (caller && this.#node.localReads?.prepare(sql, caller)) ?? this.call("prepare", sql);
  }

  columns(sql: string): Column[] {
    const caller = this.#localCaller();
    return (caller && this.#node.localReads?.columns(sql, caller)) ?? this.call("columns", sql);
  }

  execute(execution: Execution): Executed {
    const caller = execution.isReadonly ? this.#localCaller() : undefined;
    const executed = caller && this.#node.localReads?.execute(execution, caller);
    return executed ?? this.call("execute", execution);
  }

  /** Blocks until the method has ended in the node's thread. */
  call<Method extends keyof Methods>(
    method: Method,
    ...args: Parameters<Methods[Method]>
  ): Awaited<ReturnType<Methods[Method]>> {
    this.checkOpen();
    const { value, failure } = this.#session.call({ method, args }, (callback) =>
      this.functions.respond(callback),
    );
    if (method === "execute" || method === "executeScript") this.#node.onRemoteStatement();
    this.functions.endStatement();
    if (failure !== undefined) throw errorOf(failure);
    // The thread has called the same method.
    return value as Awaited<ReturnType<Methods[Method]>>;
  }

  /** Tells the node, and its successors, that reads may call this function. */
  announceFunction(name: string, traits: FunctionTraits): void {
    this.call("addFunction", name, traits);
    this.#session.functions.set(name, traits);
  }

  /** Uses a link of its own, so that statements can run meanwhile. */
  async backup(path: string): Promise<void> {
    const { failure } = await this.#node.newLink().callOnce({ type: "backup", path });
    if (failure !== undefined) throw errorOf(failure);
  }

  /** Passes each statement to the option `verbose`. */
  log(sql: string, values: readonly Value[]): void {
    if (this.#logger === undefined) return;
    for (const statement of this.call("expand", sql, values)) this.#logger(statement);
  }

  close(): void {
    if (!this.isOpen) return;
    this.checkNoIterators();
    this.checkOpen();
    this.#session.close();
    this.isOpen = false;
    release(this.#node);
  }

  checkOpen(): void {
    if (!this.isOpen) throw new TypeError("The database connection is not open");
    if (this.#node.isInCall) throw busy();
  }

  checkMayWrite(): void {
    this.checkOpen();
    if (!this.isUnsafe) this.checkNoIterators();
  }

  checkNoIterators(): void {
    if (this.openIterators > 0) throw busy();
  }

  #localCaller(): LocalCaller | undefined {
    this.checkOpen();
    const state = this.#session.localState;
    if (state === undefined) return undefined;
    const { saved, terms } = state;
    const { consistency } = terms;
    return { saved, consistency, awaitsTurn: this.#awaitsTurn, borrow: this.#borrow };
  }

  readonly #awaitsTurn = (): boolean => this.#session.localState?.terms.awaitsTurn ?? true;

  readonly #borrow: LocalCaller["borrow"] = (need, held) => this.call("borrow", need, held);
}

function busy(): TypeError {
  return new TypeError("This database connection is busy executing a query");
}
