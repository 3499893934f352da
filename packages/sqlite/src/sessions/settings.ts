// What a connection of SQLite remembers between its statements: pragmas, last rowid and changes.

import { beginsLikeWrite, categoryOf } from "../sql/categories.ts";
import {
  flagPragmas,
  isIgnored,
  isOn,
  isRemembered,
  numberOf,
  type Pragma,
  resultOfIgnored,
  resultOfValue,
} from "../sql/pragmas.ts";
import { noResult, type Result, type SessionState, type Statement } from "../sql/statement.ts";

/** The state of `Settings` as plain data. */
export type SavedSettings = {
  readonly pragmas: Readonly<Record<string, string>>;
  readonly lastInsertRowid: bigint;
  readonly changes: number;
  readonly totalChanges: number | null;
  readonly knowsRowid: boolean;
  readonly knowsChanges: boolean;
};

export class Settings {
  lastInsertRowid = 0n;
  #changes = 0;
  /** Null once it is uncertain. `total_changes()` is then rejected. */
  #totalChanges: number | null = 0;
  /** The part of the total that `restore` has taken from another session. */
  #restoredChanges = 0;
  /** The arguments of the pragmas that this session has set. */
  #arguments = new Map([["query_only", "0"]]);
  /** If false, `last_insert_rowid()` is rejected. A wrong id would give a row a wrong parent. */
  #knowsRowid: boolean;
  #knowsChanges: boolean;
  #hasWritten = false;

  /**
   * Remote clients open a new session for each call. Such a session must not report the rowid 0 for
   * an insert of the previous call, so it begins `isBlank`.
   */
  constructor(isBlank: boolean) {
    this.#knowsRowid = !isBlank;
    this.#knowsChanges = !isBlank;
  }

  get isQueryOnly(): boolean {
    return this.#arguments.get("query_only") === "1";
  }

  get hasForeignKeysOff(): boolean {
    return this.#arguments.get("foreign_keys") === "0";
  }

  /** `saved` may come from a client. */
  static restore(saved: SavedSettings): Settings {
    const settings = new Settings(false);
    for (const [name, argument] of Object.entries(saved.pragmas)) {
      settings.runPragma({ name, argument });
    }
    settings.#setPreviousWrite(saved);
    settings.#totalChanges = saved.totalChanges;
    settings.#restoredChanges = saved.totalChanges ?? 0;
    return settings;
  }

  save(): SavedSettings {
    return {
      pragmas: Object.fromEntries(this.#arguments),
      lastInsertRowid: this.lastInsertRowid,
      changes: this.#changes,
      totalChanges: this.#totalChanges,
      knowsRowid: this.#knowsRowid,
      knowsChanges: this.#knowsChanges,
    };
  }

  /** Takes over the last rowid and the changes of a fork whose transaction has ended. */
  onEndOfFork(fork: Settings): void {
    if (fork.#hasWritten) this.#setPreviousWrite(fork.save());
    if (fork.#totalChanges === null) this.#totalChanges = null;
    else this.#addToTotal(fork.#totalChanges - fork.#restoredChanges);
  }

  /** Sets or reads a pragma. Returns undefined if only SQLite knows its result. */
  runPragma({ name, argument }: Pragma): Result | undefined {
    if (argument === undefined) {
      const known = this.#arguments.get(name);
      return known === undefined ? undefined : resultOfValue(name, known);
    }
    if (flagPragmas.has(name) || name === "query_only") {
      this.#arguments.set(name, isOn(argument) ? "1" : "0");
      return noResult;
    }
    // Only the number is kept, because the argument may have any length.
    if (isRemembered(name)) this.#arguments.set(name, String(numberOf(argument)));
    return isIgnored(name) ? resultOfIgnored({ name, argument }) : undefined;
  }

  /** Adds this state to the first statement, from which the connection that runs them takes it. */
  attachTo(statements: readonly Statement[]): Statement[] {
    const [first, ...others] = statements;
    if (first === undefined) return [];
    return [{ ...first, session: this.stateFor(statements) }, ...others];
  }

  /** Returns as much of this state as these statements need. */
  stateFor(statements: readonly Statement[]): SessionState {
    // The writer has to change as many rows to restore this count.
    const changes = statements.some(asksForPreviousWrite) ? this.#changes : 0;
    const { lastInsertRowid } = this;
    const asksForRowid = statements.some(({ sql }) => /\blast_insert_rowid\W*\(/i.test(sql));
    const isBlank = !this.#knowsChanges || (!this.#knowsRowid && asksForRowid);
    const totalChanges = this.#totalChanges;
    return { flags: this.#flags(), lastInsertRowid, changes, totalChanges, isBlank };
  }

  /** `statements` is the result of `attachTo`. */
  record(statements: readonly Statement[], results: readonly Result[]): void {
    let previousRowid = statements[0]?.session?.lastInsertRowid;
    for (const [at, { changes, indirectChanges = 0, lastInsertRowid }] of results.entries()) {
      this.#addToTotal(changes + indirectChanges);
      if (changes === 0 && categoryOf(statements[at]?.sql ?? "") !== "change") continue;
      this.#hasWritten = true;
      this.#changes = changes;
      this.#knowsChanges = true;
      if (lastInsertRowid === null) continue;
      if (lastInsertRowid === previousRowid) {
        // An upsert that updates reports the rowid that it was sent with. If a concurrent write has
        // replaced that rowid, such an upsert cannot be told from an insert with the same id.
        this.#knowsRowid &&= lastInsertRowid === this.lastInsertRowid;
        continue;
      }
      this.lastInsertRowid = lastInsertRowid;
      this.#knowsRowid = true;
      previousRowid = lastInsertRowid;
    }
  }

  /** The statements before a failure stay in their transaction, but have no results. */
  recordFailure(statements: readonly Statement[]): void {
    if (!statements.slice(0, -1).some(beginsLikeWrite)) return;
    this.#hasWritten = true;
    this.#knowsRowid = false;
    this.#knowsChanges = false;
    this.#totalChanges = null;
  }

  #addToTotal(changes: number): void {
    if (this.#totalChanges !== null) this.#totalChanges += changes;
  }

  #flags(): Record<string, boolean> {
    const flags = [...this.#arguments].filter(([name]) => flagPragmas.has(name));
    return Object.fromEntries(flags.map(([name, argument]) => [name, isOn(argument)]));
  }

  #setPreviousWrite({ lastInsertRowid, changes, knowsRowid, knowsChanges }: SavedSettings): void {
    this.lastInsertRowid = lastInsertRowid;
    this.#changes = changes;
    this.#knowsRowid = knowsRowid;
    this.#knowsChanges = knowsChanges;
  }
}

export function asksForPreviousWrite({ sql }: Statement): boolean {
  return /\b(?:changes|total_changes|last_insert_rowid)\W*\(/i.test(sql);
}
