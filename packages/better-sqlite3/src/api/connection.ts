// Holds the state that a database shares with its statements, and sends their calls to the node
// thread.

import type { Value } from "@quorate/sqlite/internal";
import { busy, errorOf } from "../errors.ts";
import { rememberIfExists } from "../file/marker.ts";
import { LazyRows } from "../lazy-rows.ts";
import type { NodeHandle } from "../link/node-handle.ts";
import { RemoteSession } from "../link/remote-session.ts";
import type { LocalCaller } from "../local-reads.ts";
import { acquireNode, releaseNode } from "../nodes.ts";
import type {
  Column,
  ConnectionSettings,
  Executed,
  Execution,
  FunctionTraits,
  Methods,
  Prepared,
} from "../protocol.ts";
import { type Definition, Functions } from "./functions.ts";

type Logger = (sql: string) => void;

export class Connection {
  isOpen = true;
  isUnsafe = false;
  hasSafeIntegers = false;
  openIterators = 0;
  readonly #functions = new Functions();
  readonly #node: NodeHandle;
  readonly #session: RemoteSession;
  readonly #logger: Logger | undefined;

  constructor(settings: ConnectionSettings, logger: Logger | undefined) {
    this.#node = acquireNode(settings);
    this.#session = new RemoteSession(this.#node, settings);
    this.#logger = logger;
    const { failure } = this.#session.open();
    if (failure !== undefined) {
      releaseNode(this.#node);
      throw errorOf(failure);
    }
    rememberIfExists(settings.file);
  }

  get isInTransaction(): boolean {
    return this.#session.saved?.transaction !== undefined;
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

  /** Like `execute`, but a local read only loads its rows as they're needed. */
  iterate(execution: Execution): LazyRows {
    const caller = execution.isReadonly ? this.#localCaller() : undefined;
    const cursor = caller && this.#node.localReads?.openCursor(execution, caller);
    const onLoaded = () => (this.#node.lazyRows = undefined);
    const rows = new LazyRows({
      cursor,
      loadAll: () => (cursor ? this.call("execute", execution) : this.execute(execution)),
      onLoaded,
    });
    if (cursor !== undefined) this.#node.lazyRows = rows;
    return rows;
  }

  executeScript(script: string): void {
    this.checkMayWrite();
    this.log(script, []);
    this.call("executeScript", script);
  }

  /** Calls a method on the node thread and blocks until it finishes. */
  call<Method extends keyof Methods>(
    method: Method,
    ...args: Parameters<Methods[Method]>
  ): Awaited<ReturnType<Methods[Method]>> {
    this.checkOpen();
    this.#node.lazyRows?.loadRest();
    const { value, failure } = this.#session.call({ method, args }, (callback) =>
      this.#functions.respond(callback),
    );
    if (method === "execute" || method === "executeScript") this.#node.onRemoteStatement();
    this.#functions.endStatement();
    if (failure !== undefined) throw errorOf(failure);
    // The cast is safe because the node thread ran the method that we asked for.
    return value as Awaited<ReturnType<Methods[Method]>>;
  }

  addFunction(name: string, traits: FunctionTraits, definition: Definition): void {
    this.checkNoIterators();
    this.call("addFunction", name, traits);
    this.#session.functions.set(name, traits);
    this.#functions.add(name, definition);
  }

  /** Runs the backup over a separate link so that it doesn't block statements. */
  async backup(path: string, sqlOnly: boolean): Promise<void> {
    this.#node.lazyRows?.loadRest();
    const { failure } = await this.#node.newLink().callOnce({ type: "backup", path, sqlOnly });
    if (failure !== undefined) throw errorOf(failure);
  }

  /** Passes each statement to the `verbose` callback, if there is one. */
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
    releaseNode(this.#node);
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
    this.#node.lazyRows?.loadRest();
    const { saved, readPolicy } = this.#session;
    if (saved === undefined || readPolicy === undefined) return undefined;
    const { consistency } = readPolicy;
    return {
      saved,
      consistency,
      needsMigrationLock: this.#needsMigrationLock,
      borrow: this.#borrow,
    };
  }

  readonly #needsMigrationLock = () => this.#session.readPolicy?.needsMigrationLock ?? true;

  readonly #borrow: LocalCaller["borrow"] = (need, held) => this.call("borrow", need, held);
}
