// Statements and their results as plain data, with the exact types of SQLite.

/** A value of SQLite. An INTEGER is a `bigint`, and a REAL is a `number`. */
export type Value = null | bigint | number | string | Uint8Array;

export type Statement = {
  readonly sql: string;
  /** The values of `?`, or of named parameters. Default: none. */
  readonly args?: readonly Value[] | Readonly<Record<string, Value>>;
  /** True if `sql` may have several statements. Their rows are discarded. */
  readonly isScript?: boolean;
  /** True if the statement is compiled but does not run. Its result has only the columns. */
  readonly isOnlyCompiled?: boolean;
  /** True if only the first row is computed. Only for a statement that does not write. */
  readonly stopsAtFirstRow?: boolean;
  /** It applies to the later statements of the call too. Without it, the caller has no state. */
  readonly session?: SessionState;
};

/** The state of the caller's session, which a shared connection adopts for one call. */
export type SessionState = {
  /** The values of `flagPragmas` that the session has set. */
  readonly flags: Readonly<Record<string, boolean>>;
  readonly lastInsertRowid: bigint;
  readonly changes: number;
  /** Null if the count is uncertain. */
  readonly totalChanges: number | null;
  /** True if the caller's previous write may have been on another session. */
  readonly isBlank: boolean;
};

/** The source of a column of a result. All fields are null for an expression. */
export type Origin = Readonly<Record<"database" | "table" | "column", string | null>>;

export type Result = {
  readonly columns: readonly string[];
  /** The declared type of each column, or null for an expression. */
  readonly types: readonly (string | null)[];
  /** Only for a statement with `isOnlyCompiled`. */
  readonly origins?: readonly Origin[];
  readonly rows: readonly (readonly Value[])[];
  /** The rows that the statement has inserted, updated or deleted. */
  readonly changes: number;
  /** The further rows that `total_changes()` counts, as of triggers. Only for a session. */
  readonly indirectChanges?: number;
  /** Null unless the statement has inserted rows. */
  readonly lastInsertRowid: bigint | null;
};

export const noResult: Result = {
  columns: [],
  types: [],
  rows: [],
  changes: 0,
  lastInsertRowid: null,
};

/** White space, comments and empty statements. */
const BLANKS = /(?:[\s;]+|--[^\n]*|\/\*[^]*?(?:\*\/|$))/y;
const WORD = /[a-z]*/iy;

/** Returns the first word of a statement in lower case, such as `select`. */
export function keywordOf(sql: string): string {
  WORD.lastIndex = endOfBlanks(sql);
  return WORD.exec(sql)?.[0].toLowerCase() ?? "";
}

/** True if the string contains no statement. */
export function isBlank(sql: string): boolean {
  return endOfBlanks(sql) === sql.length;
}

/** Returns the position at which the first statement begins. */
export function endOfBlanks(sql: string): number {
  let end = 0;
  BLANKS.lastIndex = 0;
  while (BLANKS.test(sql)) end = BLANKS.lastIndex;
  return end;
}
