// The types of `@libsql/client`, declared again so that this package does not depend on it.
// test/libsql/client.test.ts checks that they fit the originals.

/** The type of an INTEGER in a row. With `number`, one above 2^53 is a `RangeError`. */
export type IntMode = "number" | "bigint" | "string";

/** `write` takes the write lock at its first statement, and `deferred` at its first write. */
export type TransactionMode = "write" | "read" | "deferred";

export type Value = null | string | number | bigint | ArrayBuffer;

/** A number is bound as a REAL, and a `Date` as its milliseconds. */
export type InValue = Value | boolean | ArrayBufferView | Date;

export type InArgs = readonly InValue[] | Readonly<Record<string, InValue>>;

export type InStatement = string | { readonly sql: string; readonly args?: InArgs };

/** Has each value under its position and under the name of its column. */
export type Row = {
  length: number;
  [index: number]: Value;
  [name: string]: Value;
};

export type ResultSet = {
  columns: string[];
  /** The declared type of each column. It is empty for an expression. */
  columnTypes: string[];
  rows: Row[];
  rowsAffected: number;
  /** Undefined unless the statement has inserted a row. */
  lastInsertRowid: bigint | undefined;
  /** Returns the result with rows as arrays, `bigint` as a string, and bytes in Base64. */
  toJSON(): unknown;
};

/** The `Client` of `@libsql/client`. */
export type Client = {
  /** Runs a statement as a transaction of its own. */
  execute(statement: InStatement, args?: InArgs): Promise<ResultSet>;
  /** Runs statements as one transaction, in one round trip. The mode `read` rejects writes. */
  batch(
    statements: readonly (InStatement | readonly [string, InArgs?])[],
    mode?: TransactionMode,
  ): Promise<ResultSet[]>;
  /** Like `batch`, but foreign keys have no actions, and are checked only at the end. */
  migrate(statements: readonly InStatement[]): Promise<ResultSet[]>;
  /** Opens a transaction. Unless its mode is `read`, all other writes wait for it. */
  transaction(mode?: TransactionMode): Promise<Transaction>;
  /** Runs a script until a statement fails. A transaction that it leaves open is rolled back. */
  executeMultiple(sql: string): Promise<void>;
  /** Resolves when this node has every write that ended before the call. */
  sync(): Promise<undefined>;
  /** Rolls back the open transactions of this client. The database stays open. */
  close(): void;
  /** Like `close`, but the client can be used afterwards. */
  reconnect(): void;
  readonly closed: boolean;
  /** Always `file`. */
  readonly protocol: string;
};

/** The `Transaction` of `@libsql/client`. It is rolled back after 5 s without a statement. */
export type Transaction = {
  /** Runs a statement. The transaction can continue after an error of SQLite. */
  execute(statement: InStatement, args?: InArgs): Promise<ResultSet>;
  /** Runs statements in one round trip, until one fails. */
  batch(statements: readonly (InStatement | readonly [string, InArgs?])[]): Promise<ResultSet[]>;
  /** Runs a script until a statement fails. */
  executeMultiple(sql: string): Promise<void>;
  /** Resolves when a majority has the writes on disk. */
  commit(): Promise<void>;
  /** Rejects if the rows that the transaction has read may never have been committed. */
  rollback(): Promise<void>;
  /** Rolls back without waiting, unless the transaction has ended. */
  close(): void;
  readonly closed: boolean;
};
