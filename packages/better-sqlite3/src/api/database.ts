// Implements better-sqlite3's `Database` class. It validates arguments and delegates the work to
// the node thread.

import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { booleanOption, checkType, unsupported } from "../errors.ts";
import { realPathOf } from "../file/paths.ts";
import type { FunctionKind } from "../protocol.ts";
import { beginsImmediate, processSettings } from "../variables.ts";
import { Connection } from "./connection.ts";
import type { Callable, Definition } from "./functions.ts";
import type {
  AggregateOptions,
  BackupMetadata,
  BackupOptions,
  Options,
  PragmaOptions,
  RegistrationOptions,
  SerializeOptions,
} from "./options.ts";
import { Statement } from "./statement.ts";
import { type Body, type Transaction, transactionOf } from "./transaction.ts";

const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/**
 * A connection to a replicated database, with the same methods as better-sqlite3's `Database`.
 *
 * @category Start here
 */
export class Database {
  readonly name: string;
  readonly memory: boolean = false;
  readonly readonly: boolean;
  readonly #connection: Connection;

  constructor(filename: string, options?: Options) {
    const given = options ?? {};
    checkOptions(given);
    const path = filename.trim();
    this.name = filename;
    this.readonly = booleanOption(given, "readonly");
    checkPath(path, "open database");
    const settings = {
      ...processSettings(),
      file: realPathOf(path),
      isReadonly: this.readonly,
      mustExist: booleanOption(given, "fileMustExist") || this.readonly,
      timeoutMs: given.timeout ?? 0,
      beginsImmediate: beginsImmediate(),
      consistency: given.consistency,
    };
    this.#connection = new Connection(settings, given.verbose?.bind(this));
  }

  /** @internal */
  static hasCreated(connection: object): boolean {
    return #connection in connection;
  }

  get open(): boolean {
    return this.#connection.isOpen;
  }

  get inTransaction(): boolean {
    return this.#connection.isInTransaction;
  }

  /** Compiles a single statement. This only uses the network after a schema change. */
  prepare<Values = unknown[], Row = unknown>(sql: string): Statement<Values, Row, this> {
    checkType(sql, "string", "first");
    return new Statement(this, this.#connection, sql);
  }

  /** Runs the statements in a script, stopping at the first one that fails. */
  exec(script: string): this {
    checkType(script, "string", "first");
    this.#connection.executeScript(script);
    return this;
  }

  /** Returns a function that runs `body` in a transaction. `body` must be synchronous. */
  transaction<Run extends Body>(body: Run): Transaction<Run> {
    checkType(body, "function", "first");
    this.#connection.checkOpen();
    return transactionOf(this, this.#connection, body);
  }

  /** Runs a pragma and returns its rows, or just the first value if `simple` is set. */
  pragma(source: string, options?: PragmaOptions): unknown {
    checkType(source, "string", "first");
    checkType(options ?? {}, "object", "second");
    const isSimple = booleanOption(options ?? {}, "simple");
    this.#connection.checkMayWrite();
    const statement = this.prepare(`PRAGMA ${source}`);
    if (statement.reader) return isSimple ? statement.pluck().get() : statement.all();
    statement.run();
    return isSimple ? undefined : [];
  }

  /** Returns the rows from `EXPLAIN source`. You don't need to supply values for its parameters. */
  explain(source: string): unknown[] {
    checkType(source, "string", "first");
    return this.prepare(`EXPLAIN ${source}`).bindNulls().all();
  }

  /**
   * Registers a user-defined function for use in reads. Writes run on the leader, so a function
   * that they call must be registered in the `setup` option instead.
   */
  function(name: string, call: Callable): this;
  function(name: string, options: RegistrationOptions, call: Callable): this;
  function(name: string, second: RegistrationOptions | Callable, third?: Callable): this {
    const options = typeof second === "function" ? {} : (second ?? {});
    const call = typeof second === "function" ? second : third;
    if (typeof call !== "function") throw new TypeError("Expected last argument to be a function");
    return this.#define(name, "scalar", options, { arity: call.length, steps: { call } });
  }

  /** Registers a user-defined aggregate. As with `function`, it's only available in reads. */
  aggregate<Total>(name: string, options: AggregateOptions<Total>): this {
    const { start = null, step, inverse, result } = Object(options);
    if (step === undefined) throw new TypeError('Missing required option "step"');
    for (const [key, value] of Object.entries({ step, inverse, result })) {
      if (typeof (value ?? step) === "function") continue;
      throw new TypeError(`Expected the "${key}" option to be a function`);
    }
    const arity = Math.max(1, step.length, inverse?.length ?? 0) - 1;
    const kind = typeof inverse === "function" ? "window" : "aggregate";
    return this.#define(name, kind, options, { arity, start, steps: { step, inverse, result } });
  }

  /** Always throws `QUORATE_SQL_REJECTED`. */
  table(_name: string, _definition: unknown): never {
    throw unsupported(
      "`table()` isn't supported, because node:sqlite can't define virtual tables in JavaScript",
      "pass the rows as JSON and select from `json_each(?)`",
    );
  }

  /**
   * Throws `QUORATE_SQL_REJECTED` unless the `setup` option has already loaded the same extension.
   */
  loadExtension(path: string, _entryPoint?: string): this {
    checkType(path, "string", "first");
    if (this.#connection.call("hasExtension", path)) return this;
    throw unsupported(
      `extension "${path}" wouldn't be loaded on the leader, where writes run`,
      "load it in the `setup` option too, in your QUORATE_OPTIONS_FILE module",
    );
  }

  /** Writes all committed data to an ordinary SQLite file, without blocking the calling thread. */
  async backup(destination: string, options?: BackupOptions): Promise<BackupMetadata> {
    checkType(destination, "string", "first");
    const path = destination.trim();
    if (path === "") throw new TypeError("Backup filename cannot be an empty string");
    if (path === ":memory:") throw new TypeError('Invalid backup filename ":memory:"');
    checkPath(path, "save backup");
    checkIsMain(options);
    const totalPages = Number(this.pragma("page_count", { simple: true }));
    options?.progress?.({ totalPages, remainingPages: totalPages });
    await this.#connection.backup(resolve(path), options?.sqlOnly === true);
    return { totalPages, remainingPages: 0 };
  }

  /** Returns all committed data as a buffer in the standard SQLite file format. */
  serialize(options?: SerializeOptions): Buffer {
    checkIsMain(options);
    const bytes = this.#connection.call("serialize");
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  /**
   * Sets the `safeIntegers` default for statements and functions that are created after this call.
   */
  defaultSafeIntegers(isOn = true): this {
    checkType(isOn, "boolean", "first");
    this.#connection.hasSafeIntegers = isOn;
    return this;
  }

  /** Allows writes while an iterator is open. This doesn't turn off SQLite's defensive mode. */
  unsafeMode(isOn = true): this {
    checkType(isOn, "boolean", "first");
    this.#connection.isUnsafe = isOn;
    return this;
  }

  /**
   * Closes the connection and rolls back any open transaction. If the node was configured through
   * environment variables, it keeps running until the process exits.
   */
  close(): this {
    this.#connection.close();
    return this;
  }

  #define(
    name: string,
    kind: FunctionKind,
    options: RegistrationOptions,
    parts: Omit<Definition, "hasSafeIntegers">,
  ): this {
    checkType(name, "string", "first");
    checkType(options, "object", "second");
    if (name === "") throw new TypeError("User-defined function name cannot be an empty string");
    const arity = booleanOption(options, "varargs") ? undefined : parts.arity;
    const hasSafeIntegers = options.safeIntegers ?? this.#connection.hasSafeIntegers;
    const isDirectOnly = booleanOption(options, "directOnly");
    const definition = { ...parts, arity, hasSafeIntegers };
    this.#connection.addFunction(name.toLowerCase(), { kind, isDirectOnly }, definition);
    return this;
  }
}

function checkOptions(options: Options): void {
  checkType(options, "object", "second");
  const { timeout = 0, verbose, nativeBinding, consistency = "linearizable" } = options;
  if ("readOnly" in options) {
    throw new TypeError('Misspelled option "readOnly" should be "readonly"');
  }
  if ("memory" in options) {
    throw new TypeError('Option "memory" was removed in v7.0.0 (use ":memory:" filename instead)');
  }
  if (!Number.isInteger(timeout) || timeout < 0) {
    throw new TypeError('Expected the "timeout" option to be a positive integer');
  }
  if (timeout > MAX_TIMEOUT_MS) {
    throw new RangeError(`Option "timeout" cannot be greater than ${MAX_TIMEOUT_MS}`);
  }
  if (typeof (verbose ?? checkOptions) !== "function") {
    throw new TypeError('Expected the "verbose" option to be a function');
  }
  if (consistency !== "lease" && consistency !== "linearizable") {
    throw new TypeError('Expected the "consistency" option to be "lease" or "linearizable"');
  }
  // Reject a custom addon rather than ignoring it. It might be a build with encryption, in which
  // case we'd silently store the data in plain text.
  if (nativeBinding) {
    throw unsupported(
      "the `nativeBinding` option isn't supported, because SQL runs in node:sqlite",
      "remove the option",
    );
  }
}

function checkPath(path: string, action: string): void {
  if (existsSync(dirname(path))) return;
  throw new TypeError(`Cannot ${action} because the directory does not exist`);
}

function checkIsMain(options: SerializeOptions | undefined): void {
  if ((options?.attached ?? "main") === "main") return;
  throw unsupported('only the "main" database is replicated', "remove the `attached` option");
}
