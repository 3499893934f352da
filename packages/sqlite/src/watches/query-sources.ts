// Finds out on what the result of a query depends, from the program that EXPLAIN lists for it.
// The authorizer would not be enough: it does not report a table that is only joined with USING.

import { categoryOf, mayBeQuery } from "../sql/categories.ts";
import { endOfBlanks, type Result, type Statement, type Value } from "../sql/statement.ts";

export type Sources = {
  /** The root pages of the b-trees that the query reads. Undefined if it may read anything. */
  readonly rootPages: readonly number[] | undefined;
  /** With `ifBound`, the query reads the time if one of its values is `now`. */
  readonly readsTime: "yes" | "ifBound" | "no";
};

type Read = (statements: readonly Statement[]) => Result[];
/** One instruction of a program. See "The SQLite Bytecode Engine". */
type Instruction = { readonly opcode: string; readonly p2: number; readonly p4: string };

/** Limits the memory for programs that build a new string for each watch. */
const MAX_CACHED_QUERIES = 4096;
const unknownSources: Sources = { rootPages: undefined, readsTime: "no" };

const DATE_FUNCTION = /^(?:current_\w+|date|time|datetime|julianday|unixepoch|strftime|timediff)$/;
/** The arguments that make a date function read the clock. */
const NOW = /^(?:now|subsec|subsecond)$/i;
/** Such an argument, a keyword such as CURRENT_DATE, and the calls without a time value. */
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
/** 2048 is SQLITE_DETERMINISTIC. */
const OPAQUE_FUNCTIONS =
  "select lower(name) from pragma_function_list where not builtin and flags & 2048 = 0";
const JSON_TABLES = "explain select one.fullkey from json_each('1') as one, json_tree('1')";

/** The sources of queries under one schema. */
export class QuerySources {
  readonly #read: Read;
  readonly #cache = new Map<string, Sources>();
  /** The root page of each table or index, and that of its table. */
  readonly #tableOfTree: ReadonlyMap<number, number>;
  /** The functions of `setup` and of extensions that may read any table. */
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

  /** The query must have run without an error. */
  of(sql: string): Sources {
    const sources = this.#cache.get(sql) ?? this.#find(sql);
    if (this.#cache.size >= MAX_CACHED_QUERIES) this.#cache.clear();
    this.#cache.set(sql, sources);
    return sources;
  }

  #find(sql: string): Sources {
    if (!mayBeQuery(categoryOf(sql))) return unknownSources;
    // Without values, SQLite chooses a program that is correct for all values.
    const program = this.#explain(`explain ${sql.slice(endOfBlanks(sql))}`);
    const functions = functionsOf(program);
    const isOpaque =
      functions.some((name) => this.#opaqueFunctions.has(name)) || this.#hasOpaqueTable(program);
    const rootPages = isOpaque ? undefined : this.#rootPagesOf(program);
    if (!functions.some((name) => DATE_FUNCTION.test(name))) return { rootPages, readsTime: "no" };
    const hasClock = namesClock(sql) || this.#hasViewWithClock;
    return { rootPages, readsTime: hasClock ? "yes" : "ifBound" };
  }

  /** A virtual table reads with statements of its own, unless it only takes JSON apart. */
  #hasOpaqueTable(program: readonly Instruction[]): boolean {
    const opened = virtualTablesOf(program);
    if (opened.length === 0) return false;
    try {
      const jsonTables = virtualTablesOf(this.#explain(JSON_TABLES));
      return opened.some((table) => !jsonTables.includes(table));
    } catch {
      // A table of the application has the name of one of these functions.
      return true;
    }
  }

  #rootPagesOf(program: readonly Instruction[]): number[] | undefined {
    const rootPages = new Set<number>();
    for (const { opcode, p2: tree } of program) {
      if (opcode !== "OpenRead" && opcode !== "ReopenIdx") continue;
      // With its values, the query may choose the table or another index instead of this index.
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

/** Returns true if the result of a statement may change without a commit. */
export function dependsOnTime({ args = [] }: Statement, { readsTime }: Sources): boolean {
  if (readsTime !== "ifBound") return readsTime === "yes";
  return Object.values(args).some((value) => typeof value === "string" && NOW.test(value));
}

function namesClock(sql: string): boolean {
  return clockPatterns.some((pattern) => pattern.test(sql));
}

/** An instruction names its function as in `date(-1)`. */
function functionsOf(program: readonly Instruction[]): string[] {
  const calls = program.filter(({ opcode }) => /^(?:Function|PureFunc|Agg)/.test(opcode));
  return calls.map(({ p4 }) => p4.replace(/\(-?\d+\)$/, "").toLowerCase());
}

/** An instruction names its virtual table by an address, which is valid for one connection. */
function virtualTablesOf(program: readonly Instruction[]): string[] {
  return program.filter(({ opcode }) => opcode === "VOpen").map(({ p4 }) => p4);
}
