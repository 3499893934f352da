// What a connection of SQLite remembers between its statements: pragmas, last rowid and changes.

import {
  flagPragmas,
  isIgnored,
  isOn,
  isRemembered,
  type Pragma,
  resultOfIgnored,
  resultOfValue,
} from "../sql/pragmas.ts";
import { keywordOf, noResult, type Result, type Statement } from "../sql/statement.ts";

const countingKeywords = new Set(["insert", "replace", "update", "delete"]);

export class Settings {
  lastInsertRowid = 0n;
  #changes = 0;
  #flags: Readonly<Record<string, boolean>> = {};
  /** The arguments of the pragmas that this session has set. */
  #arguments = new Map([["query_only", "0"]]);
  #isBlank: boolean;

  /**
   * Remote clients open a new session for each call. Such a session must not report the rowid 0 for
   * an insert of the previous call, so it is `isBlank` until its first write.
   */
  constructor(isBlank: boolean) {
    this.#isBlank = isBlank;
  }

  get isQueryOnly(): boolean {
    return this.#arguments.get("query_only") === "1";
  }

  get hasForeignKeysOff(): boolean {
    return this.#flags["foreign_keys"] === false;
  }

  copy(): Settings {
    const copy = new Settings(this.#isBlank);
    copy.lastInsertRowid = this.lastInsertRowid;
    copy.#changes = this.#changes;
    copy.#flags = this.#flags;
    copy.#arguments = new Map(this.#arguments);
    return copy;
  }

  /** Sets or reads a pragma. Returns undefined if only SQLite knows its result. */
  runPragma({ name, argument }: Pragma): Result | undefined {
    if (argument === undefined) {
      const known = this.#arguments.get(name);
      return known === undefined ? undefined : resultOfValue(name, known);
    }
    if (flagPragmas.has(name)) this.#flags = { ...this.#flags, [name]: isOn(argument) };
    if (flagPragmas.has(name) || name === "query_only") {
      this.#arguments.set(name, isOn(argument) ? "1" : "0");
      return noResult;
    }
    if (isRemembered(name)) this.#arguments.set(name, argument);
    return isIgnored(name) ? resultOfIgnored({ name, argument }) : undefined;
  }

  /** Adds this state to the first statement, from which the connection that runs them takes it. */
  attachTo(statements: readonly Statement[]): Statement[] {
    const [first, ...others] = statements;
    if (first === undefined) return [];
    // The writer has to change as many rows to restore this count.
    const changes = statements.some(asksForPreviousWrite) ? this.#changes : 0;
    const { lastInsertRowid } = this;
    const session = { flags: this.#flags, lastInsertRowid, changes, isBlank: this.#isBlank };
    return [{ ...first, session }, ...others];
  }

  /** `statements` is the result of `attachTo`. */
  record(statements: readonly Statement[], results: readonly Result[]): void {
    // An upsert that updates reports the rowid that it was sent with, which may be outdated.
    let previousRowid = statements[0]?.session?.lastInsertRowid;
    for (const [at, { changes, lastInsertRowid }] of results.entries()) {
      const isCounted = changes > 0 || countingKeywords.has(keywordOf(statements[at]?.sql ?? ""));
      if (isCounted) this.#changes = changes;
      if (isCounted) this.#isBlank = false;
      if (lastInsertRowid === null || lastInsertRowid === previousRowid) continue;
      this.lastInsertRowid = lastInsertRowid;
      previousRowid = lastInsertRowid;
    }
  }
}

export function asksForPreviousWrite({ sql }: Statement): boolean {
  return /\b(?:changes|last_insert_rowid)\W*\(/i.test(sql);
}
