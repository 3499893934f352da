// Plain-data representations of statements and their results, which preserve SQLite's exact types.

/** A SQLite value. An INTEGER is always a `bigint`, and a REAL is always a `number`. */
export type Value = null | bigint | number | string | Uint8Array;

export type Statement = {
  readonly sql: string;
  /** Values for the positional (`?`) or named parameters. Defaults to none. */
  readonly args?: readonly Value[] | Readonly<Record<string, Value>>;
  /** If true, `sql` can contain multiple statements, and any rows they return are discarded. */
  readonly isScript?: boolean;
  /** If true, the statement is compiled but not run, and its result only describes the columns. */
  readonly isOnlyCompiled?: boolean;
  /** If true, execution stops after the first row. Only valid for read-only statements. */
  readonly stopsAtFirstRow?: boolean;
  /**
   * The caller's session state, which also applies to later statements in the same call. Omitted
   * for stateless callers.
   */
  readonly session?: SessionState;
};

/** The session state that a shared connection takes on for the duration of one call. */
export type SessionState = {
  /** The values that the session has set for any of the `flagPragmas`. */
  readonly flags: Readonly<Record<string, boolean>>;
  readonly lastInsertRowid: bigint;
  /** The change count, or 0 unless a statement's own text may ask for it. */
  readonly changes: number;
  /**
   * The last rowid and change count, each of which is null if it's uncertain. The previous
   * release doesn't send this.
   */
  readonly previous?: { readonly rowid: bigint | null; readonly changes: number | null };
  /** The session's `total_changes()` count, or null if it's no longer known. */
  readonly totalChanges: number | null;
  /**
   * True if the caller's previous write may have been made in a different session, so the last
   * rowid and change count can't be trusted.
   */
  readonly isBlank: boolean;
};

/**
 * Identifies the table column that a result column comes from. All fields are null for an
 * expression.
 */
export type Origin = Readonly<Record<"database" | "table" | "column", string | null>>;

export type Result = {
  readonly columns: readonly string[];
  /** Each column's declared type, or null if the column is an expression. */
  readonly types: readonly (string | null)[];
  /** Only present if the statement had `isOnlyCompiled` set. */
  readonly origins?: readonly Origin[];
  readonly rows: readonly (readonly Value[])[];
  /** The number of rows that the statement inserted, updated or deleted. */
  readonly changes: number;
  /**
   * The number of additional rows that count towards `total_changes()`, such as those changed by
   * triggers. Only reported to callers that have a session.
   */
  readonly indirectChanges?: number;
  /** The last inserted rowid, or null if the statement didn't insert any rows. */
  readonly lastInsertRowid: bigint | null;
};

export const noResult: Result = {
  columns: [],
  types: [],
  rows: [],
  changes: 0,
  lastInsertRowid: null,
};

/** Matches whitespace, comments and empty statements. */
const BLANKS = /(?:[\s;]+|--[^\n]*|\/\*[^]*?(?:\*\/|$))/y;
const WORD = /[a-z]*/iy;

/** Returns the statement's first keyword in lower case, such as `select`. */
export function keywordOf(sql: string): string {
  WORD.lastIndex = endOfBlanks(sql);
  return WORD.exec(sql)?.[0].toLowerCase() ?? "";
}

/** Returns true if the string contains nothing but whitespace, comments and semicolons. */
export function isBlank(sql: string): boolean {
  return endOfBlanks(sql) === sql.length;
}

/** Returns the offset at which the first statement starts. */
export function endOfBlanks(sql: string): number {
  let end = 0;
  BLANKS.lastIndex = 0;
  while (BLANKS.test(sql)) end = BLANKS.lastIndex;
  return end;
}
