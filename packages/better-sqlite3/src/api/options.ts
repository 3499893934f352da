// The options of the methods, with the names of `@types/better-sqlite3`. As there, they are not
// `readonly`, because programs assign to them.

import type { Untyped } from "./functions.ts";

export type Options = {
  readonly?: boolean | undefined;
  /** Throws `SQLITE_CANTOPEN` for a missing database. */
  fileMustExist?: boolean | undefined;
  /** The least milliseconds for which opening waits for other nodes. The minimum is 30 000. */
  timeout?: number | undefined;
  /** Called with each statement before it runs. */
  verbose?: ((sql: string) => void) | undefined;
  /**
   * The level of this connection's reads. With `"linearizable"`, each read of a cluster asks the
   * leader, and depends on no clock. Default: that of the node, usually `"lease"`.
   */
  consistency?: "lease" | "linearizable" | undefined;
  /** Rejected, because the node uses the SQLite of Node. */
  nativeBinding?: string | undefined;
};

export type PragmaOptions = { simple?: boolean | undefined };

export type RegistrationOptions = {
  varargs?: boolean | undefined;
  deterministic?: boolean | undefined;
  directOnly?: boolean | undefined;
  safeIntegers?: boolean | undefined;
};

export type AggregateOptions<Total = unknown> = RegistrationOptions & {
  start?: Total | (() => Total);
  step: (total: Total, ...args: Untyped[]) => unknown;
  inverse?: ((total: Total, ...args: Untyped[]) => unknown) | undefined;
  result?: ((total: Total) => unknown) | undefined;
};

export type SerializeOptions = { attached?: string };

export type BackupMetadata = { totalPages: number; remainingPages: number };

export type BackupOptions = SerializeOptions & { progress?: (of: BackupMetadata) => unknown };
