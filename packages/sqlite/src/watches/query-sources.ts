// Works out what a query's result depends on by inspecting its EXPLAIN bytecode. The authorizer
// isn't enough for this, because it doesn't report tables that are only referenced in a USING join.

import { categoryOf, mayBeQuery } from "../sql/categories.ts";
import { endOfBlanks, type Result, type Statement, type Value } from "../sql/statement.ts";

export type Sources = {
  /** The root pages of the b-trees that the query reads, or undefined if it could read anything. */
  readonly rootPages: readonly number[] | undefined;
  /**
   * Whether the query reads the clock. `ifBound` means that it only does so if one of its bound
   * values is `now`.
   */
  readonly readsTime: "yes" | "ifBound" | "no";
};

type Read = (statements: readonly Statement[]) => Result[];
/** A single bytecode instruction (see "The SQLite Bytecode Engine"). */
type Instruction = { readonly opcode: string; readonly p2: number; readonly p4: string };

/**
 * Caps the cache so that it can't grow without bound if an application builds a new SQL string for
 * every watch.
 */
const MAX_CACHED_QUERIES = 4096;
const unknownSources: Sources = { rootPages: undefined, readsTime: "no" };

const DATE_FUNCTION = /^(?:current_\w+|date|time|datetime|julianday|unixepoch|strftime|timediff)$/;
/** Matches the arguments that make a date function use the current time. */
const NOW = /^(?:now|subsec|subsecond)$/i;
/**
 * Patterns for SQL that uses the current time: an argument such as 'now', a keyword such as
 * CURRENT_DATE, or a date function called without a time value.
 */
const clockPatterns = [
  /'(?:now|subsec|subsecond)'/i,
  /current_(?:date|time)/i,
  /(?:date|time|julianday|unixepoch)\W?\s*\(\s*\)/i,
  /strftime\W?\s*\(\s*(?:'[^']*'|[^',]*)\s*\)/i,
];

const TABLES_OF_TREES = `
  select tree.rootpage, owner.rootpage from sqlite_schema as tree
  join sqlite_schema as owner on owner.name = tree.tbl_name and owner.type = 'table'`;
const VIEWS = "select sql from sqlite_schema where type = 'view'";
/** Lists user-defined functions that don't have the SQLITE_DETERMINISTIC flag (2048). */
const OPAQUE_FUNCTIONS =
  "select lower(name) from pragma_function_list where not builtin and flags & 2048 = 0";
const JSON_TABLES = "explain select one.fullkey from json_each('1') as one, json_tree('1')";

/**
 * Finds and caches each query's dependencies. An instance is only valid for one version of the
 * schema.
 */
export class QuerySources {
  readonly #read: Read;
  readonly #cache = new Map<string, Sources>();
  /** Maps the root page of each table or index to the root page of the table it belongs to. */
  readonly #tableOfTree: ReadonlyMap<number, number>;
  /**
   * Functions registered by `setup` or by extensions that we have to assume could read any table.
   */
  readonly #opaqueFunctions: ReadonlySet<Value | undefined>;
  readonly #hasViewWithClock: boolean;

  constructor(read: Read) {
    const rowsOf = (sql: string) => read([{ sql }])[0]?.rows ?? [];
    const trees = rowsOf(TABLES_OF_TREES);
    this.#read = read;
    this.#tableOfTree = new Map(trees.map(([tree, table]) => [Number(tree), Number(table)]));
    this.#opaqueFunctions = new Set(rowsOf(OPAQUE_FUNCTIONS).map(([name]) => name));
    this.#hasViewWithClock = rowsOf(VIEWS).some(([sql]) => namesClock(String(sql)));
  }

  /** Returns a query's dependencies. The query must already have run successfully. */
  of(sql: string): Sources {
    const sources = this.#cache.get(sql) ?? this.#find(sql);
    if (this.#cache.size >= MAX_CACHED_QUERIES) this.#cache.clear();
    this.#cache.set(sql, sources);
    return sources;
  }

  #find(sql: string): Sources {
    if (!mayBeQuery(categoryOf(sql))) return unknownSources;
    // Explain the query without binding any values, so that SQLite picks a plan that's valid for
    // all of them.
    const program = this.#explain(`explain ${sql.slice(endOfBlanks(sql))}`);
    const functions = functionsOf(program);
    const isOpaque =
      functions.some((name) => this.#opaqueFunctions.has(name)) || this.#hasOpaqueTable(program);
    const rootPages = isOpaque ? undefined : this.#rootPagesOf(program);
    if (!functions.some((name) => DATE_FUNCTION.test(name))) return { rootPages, readsTime: "no" };
    const hasClock = namesClock(sql) || this.#hasViewWithClock;
    return { rootPages, readsTime: hasClock ? "yes" : "ifBound" };
  }

  /**
   * Returns true if the query uses a virtual table other than `json_each` or `json_tree`. Virtual
   * tables can run their own statements, so we can't tell what they read.
   */
  #hasOpaqueTable(program: readonly Instruction[]): boolean {
    const opened = virtualTablesOf(program);
    if (opened.length === 0) return false;
    try {
      const jsonTables = virtualTablesOf(this.#explain(JSON_TABLES));
      return opened.some((table) => !jsonTables.includes(table));
    } catch {
      // The application has its own table named `json_each` or `json_tree`, so assume the worst.
      return true;
    }
  }

  #rootPagesOf(program: readonly Instruction[]): number[] | undefined {
    const rootPages = new Set<number>();
    for (const { opcode, p2: tree } of program) {
      if (opcode !== "OpenRead" && opcode !== "ReopenIdx") continue;
      // Depend on the table as well as the index, because SQLite may choose a table scan or a
      // different index once values are bound.
      const table = this.#tableOfTree.get(tree);
      if (table === undefined) return undefined;
      rootPages.add(tree).add(table);
    }
    return [...rootPages];
  }

  #explain(sql: string): Instruction[] {
    const rows = this.#read([{ sql }])[0]?.rows ?? [];
    return rows.map((row) => ({ opcode: String(row[1]), p2: Number(row[3]), p4: String(row[5]) }));
  }
}

/**
 * Returns true if the statement uses the current time, which means that its result can change
 * without a commit.
 */
export function dependsOnTime({ args = [] }: Statement, { readsTime }: Sources): boolean {
  if (readsTime !== "ifBound") return readsTime === "yes";
  return Object.values(args).some((value) => typeof value === "string" && NOW.test(value));
}

function namesClock(sql: string): boolean {
  return clockPatterns.some((pattern) => pattern.test(sql));
}

/**
 * Returns the names of the functions that a program calls. EXPLAIN shows each one with its argument
 * count, as in `date(-1)`.
 */
function functionsOf(program: readonly Instruction[]): string[] {
  const calls = program.filter(({ opcode }) => /^(?:Function|PureFunc|Agg)/.test(opcode));
  return calls.map(({ p4 }) => p4.replace(/\(-?\d+\)$/, "").toLowerCase());
}

/**
 * Returns the virtual tables that a program opens. EXPLAIN identifies them by memory address, so
 * they can only be compared within one connection.
 */
function virtualTablesOf(program: readonly Instruction[]): string[] {
  return program.filter(({ opcode }) => opcode === "VOpen").map(({ p4 }) => p4);
}
