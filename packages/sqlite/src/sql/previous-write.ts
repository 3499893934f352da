// Finds a statement's calls to the functions that report on a connection's previous write, such as
// `last_insert_rowid()`, including the calls that views, triggers, defaults and `CHECK` constraints
// make for it. places.ts rejects the statement unless the caller's own value is known.

import { functionsOnWrite, type Traits } from "./authorizer.ts";
import { categoryOf } from "./categories.ts";
import { endOfBlanks, type Value } from "./statement.ts";
import { tokensOf } from "./tokens.ts";

type Query = (sql: string, args?: readonly Value[]) => Iterable<readonly Value[]>;

const DEFINITIONS = "select sql from sqlite_schema where sql is not null";
/** Leaves out `WITHOUT ROWID` tables, since inserting into one doesn't set the last rowid. */
const TRIGGER =
  "select sql from (select * from sqlite_schema union all select * from temp.sqlite_schema) " +
  "where type = 'trigger' and name = ? and not (select wr from pragma_table_list(tbl_name))";
/** Set on an `Insert` instruction that changes the last rowid. */
const OPFLAG_LASTROWID = 0x20;

export class PreviousWriteCalls {
  readonly #query: Query;
  readonly #isWriter: boolean;
  /** Never goes back to false, because a rollback could bring a dropped table back. */
  #isInSchema: boolean | undefined;

  constructor(query: Query, role: "reader" | "writer") {
    this.#query = query;
    this.#isWriter = role === "writer";
  }

  /**
   * Returns the functions whose values the statement needs from an earlier one. Must be called for
   * every statement that the connection compiles.
   */
  of(sql: string, traits: Traits): readonly string[] {
    const { callsFunctionOnWrite, changedTables, altersTable } = traits;
    const category = categoryOf(sql);
    if (this.#isWriter) this.#noteSchema(category === "schema" ? sql : "");
    // A write that fails on a reader is sent to the writer, so leave the decision until then.
    if (changedTables && !this.#isWriter) return [];
    if (category === "explain" || category === "pragma") return [];
    // SQLite tests the existing rows against a new `CHECK`, using a statement that we can't see.
    if (altersTable && wordsOf(sql).includes("check")) return callsIn(sql);
    // The authorizer only tells us when it's worth looking. It misses `CHECK` constraints, and
    // depending on the version of SQLite, it either misses defaults or reports unused ones.
    const mayCall = callsFunctionOnWrite || (this.#isInSchema && changedTables !== undefined);
    return mayCall ? callsInProgram(sql, this.#query) : [];
  }

  #noteSchema(newDefinition: string): void {
    const hasCall = (sql: unknown) => callsIn(String(sql)).length > 0;
    this.#isInSchema ??= [...this.#query(DEFINITIONS)].flat().some(hasCall);
    this.#isInSchema ||= hasCall(newDefinition);
  }
}

/** Returns the functions that are called in the SQL's own text. */
export function callsIn(sql: string): string[] {
  if (!/changes|last_insert_rowid/i.test(sql)) return [];
  const words = wordsOf(sql);
  return words
    .filter((_, at) => words[at + 1] === "(" && words[at + 2] === ")")
    .map((word) => word.replaceAll(/["`[\]]/g, ""))
    .filter((name) => functionsOnWrite.includes(name));
}

/**
 * Reads the statement's bytecode, which is followed by a separate program for each trigger. A call
 * in a trigger doesn't count if it refers to one of that trigger's earlier statements, or to the
 * insert that fired it.
 */
function callsInProgram(sql: string, query: Query): string[] {
  const calls = new Set<string>();
  const known = new Set<string>();
  let hasInsert = false;
  for (const [, opcode, p1, , , p4, p5] of query(`explain ${sql.slice(endOfBlanks(sql))}`)) {
    if (opcode === "Init") {
      known.clear();
      hasInsert = false;
      const trigger = /^-- TRIGGER (.*)$/s.exec(String(p4))?.[1];
      if (trigger !== undefined && runsAfterInsert(trigger, query)) known.add("last_insert_rowid");
    } else if (opcode === "Insert") {
      hasInsert ||= (Number(p5) & OPFLAG_LASTROWID) !== 0;
    } else if (opcode === "VUpdate") {
      hasInsert ||= p1 === 1n;
    } else if (opcode === "ResetCount") {
      // This ends each of a trigger's writes.
      known.add("changes");
      if (hasInsert) known.add("last_insert_rowid");
    } else if (opcode === "Function") {
      const name = functionsOnWrite.find((each) => p4 === `${each}(0)`);
      if (name !== undefined && !known.has(name)) calls.add(name);
    }
  }
  return [...calls];
}

function runsAfterInsert(trigger: string, query: Query): boolean {
  const [[sql = ""] = []] = [...query(TRIGGER, [trigger])];
  const words = wordsOf(String(sql));
  const on = words.indexOf("on");
  return words[on - 2] === "after" && words[on - 1] === "insert";
}

function wordsOf(sql: string): string[] {
  return Array.from(tokensOf(sql), ({ text }) => text);
}
