// Copies of the `@libsql/client` types, so that this package doesn't have to depend on it.
// test/libsql/client.slow.test.ts checks that they're compatible with the originals.

/**
 * The JavaScript type used for INTEGER values in results. With `number`, reading a value above 2^53
 * throws a `RangeError`.
 */
export type IntMode = "number" | "bigint" | "string";

/**
 * A `write` transaction takes the write lock at its first statement, whereas a `deferred` one waits
 * until its first write.
 */
export type TransactionMode = "write" | "read" | "deferred";

export type Value = null | string | number | bigint | ArrayBuffer;

/**
 * A value that can be bound to a parameter. Numbers are bound as REAL, and dates as milliseconds
 * since the epoch.
 */
export type InValue = Value | boolean | ArrayBufferView | Date;

export type InArgs = readonly InValue[] | Readonly<Record<string, InValue>>;

export type InStatement = string | { readonly sql: string; readonly args?: InArgs };

/** A result row. Values can be accessed by position or by column name. */
export type Row = {
  length: number;
  [index: number]: Value;
  [name: string]: Value;
};

export type ResultSet = {
  columns: string[];
  /** The declared type of each column, or an empty string if the column is an expression. */
  columnTypes: string[];
  rows: Row[];
  rowsAffected: number;
  /** Undefined unless the statement inserted a row. */
  lastInsertRowid: bigint | undefined;
  /**
   * Returns a JSON-friendly result, with rows as arrays, bigints as strings and blobs in Base64.
   */
  toJSON(): unknown;
};

/** Equivalent to `Client` in `@libsql/client`. */
export type Client = {
  /** Runs a statement in its own transaction. */
  execute(statement: InStatement, args?: InArgs): Promise<ResultSet>;
  /**
   * Runs several statements in one transaction, using a single round trip. Writes are rejected in
   * `read` mode.
   */
  batch(
    statements: readonly (InStatement | readonly [string, InArgs?])[],
    mode?: TransactionMode,
  ): Promise<ResultSet[]>;
  /**
   * Like `batch`, but foreign key actions are disabled and the constraints are only checked at the
   * end.
   */
  migrate(statements: readonly InStatement[]): Promise<ResultSet[]>;
  /** Starts an interactive transaction. Unless the mode is `read`, it blocks all other writes. */
  transaction(mode?: TransactionMode): Promise<Transaction>;
  /**
   * Runs a script, stopping at the first error. If the script leaves a transaction open, it's
   * rolled back.
   */
  executeMultiple(sql: string): Promise<void>;
  /** Resolves once this node has applied every write that completed before the call. */
  sync(): Promise<undefined>;
  /** Closes the client and rolls back its open transactions. The database stays open. */
  close(): void;
  /** Like `close`, but leaves the client usable. */
  reconnect(): void;
  readonly closed: boolean;
  /** Always `file`. */
  readonly protocol: string;
};

/**
 * Equivalent to `Transaction` in `@libsql/client`. The transaction is rolled back if it's idle for
 * 5 seconds and another write is waiting.
 */
export type Transaction = {
  /** Runs a statement. The transaction can still be used after a SQLite error. */
  execute(statement: InStatement, args?: InArgs): Promise<ResultSet>;
  /** Runs several statements in a single round trip, stopping at the first error. */
  batch(statements: readonly (InStatement | readonly [string, InArgs?])[]): Promise<ResultSet[]>;
  /** Runs a script, stopping at the first error. */
  executeMultiple(sql: string): Promise<void>;
  /** Commits the transaction. Resolves once a majority of nodes have persisted its writes. */
  commit(): Promise<void>;
  /** Rolls back the transaction. Rejects if it read rows that may never have been committed. */
  rollback(): Promise<void>;
  /** Starts a rollback if the transaction is still open, but doesn't wait for it to finish. */
  close(): void;
  readonly closed: boolean;
};
