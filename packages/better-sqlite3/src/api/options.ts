// Option types, named to match `@types/better-sqlite3`. As in that package, the fields aren't
// `readonly` because applications assign to them.

import type { Untyped } from "./functions.ts";

export type Options = {
  readonly?: boolean | undefined;
  /** If true, throws `SQLITE_CANTOPEN` when the database doesn't exist. */
  fileMustExist?: boolean | undefined;
  /**
   * How long to wait for other nodes when opening the database, in milliseconds. Values below
   * 30,000 are raised to 30,000.
   */
  timeout?: number | undefined;
  /** Called with each statement before it runs. */
  verbose?: ((sql: string) => void) | undefined;
  /**
   * The consistency level for this connection's reads. With `"linearizable"`, every read in a
   * cluster checks with the leader, while `"lease"` relies on clocks instead. Defaults to the
   * node's level. If that isn't set either, the reads in one event loop callback share a check.
   */
  consistency?: "lease" | "linearizable" | undefined;
  /**
   * Not supported, because the node uses the SQLite that's built into Node.js. Setting it throws.
   */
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

export type BackupOptions = SerializeOptions & {
  progress?: (of: BackupMetadata) => unknown;
  /** Set this to back up the SQL data without the tables from Quorate's `state` option. */
  sqlOnly?: boolean;
};
