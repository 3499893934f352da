// The state that a SQLite connection keeps between statements: pragmas, the last inserted rowid and
// change counts.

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

/** A serializable copy of `Settings`. */
export type SavedSettings = {
  readonly pragmas: Readonly<Record<string, string>>;
  readonly lastInsertRowid: bigint;
  readonly changes: number;
  readonly totalChanges: number | null;
  readonly knowsRowid: boolean;
  readonly knowsChanges: boolean;
};

const UNKNOWN = { rowid: null, changes: null };

export class Settings {
  lastInsertRowid = 0n;
  #changes = 0;
  /** Null if the total is no longer known, in which case `total_changes()` is rejected. */
  #totalChanges: number | null = 0;
  /** How much of the total `restore` inherited from another session. */
  #restoredChanges = 0;
  /** The values of the pragmas that this session has set, by name. */
  #arguments = new Map([["query_only", "0"]]);
  /**
   * If false, `last_insert_rowid()` is rejected, since returning the wrong ID could link a row to
   * the wrong parent.
   */
  #knowsRowid: boolean;
  #knowsChanges: boolean;
  #hasWritten = false;

  /**
   * Set `isBlank` to start with an unknown rowid and change count. Remote clients open a new
   * session for each call, and that session must not report rowid 0 for an insert made by the
   * previous call.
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

  /** Creates settings from saved state. `saved` may come from a client, so it isn't trusted. */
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

  /** Adopts a fork's last rowid and change counts once its transaction has ended. */
  onEndOfFork(fork: Settings): void {
    if (fork.#hasWritten) this.#setPreviousWrite(fork.save());
    if (fork.#totalChanges === null) this.#totalChanges = null;
    else this.#addToTotal(fork.#totalChanges - fork.#restoredChanges);
  }

  /** Sets or reads a pragma. Returns undefined if it has to be passed on to SQLite. */
  runPragma({ name, argument }: Pragma): Result | undefined {
    if (argument === undefined) {
      const known = this.#arguments.get(name);
      return known === undefined ? undefined : resultOfValue(name, known);
    }
    if (flagPragmas.has(name) || name === "query_only") {
      this.#arguments.set(name, isOn(argument) ? "1" : "0");
      return noResult;
    }
    // Only store the numeric value, because the raw argument could be arbitrarily long.
    if (isRemembered(name)) this.#arguments.set(name, String(numberOf(argument)));
    return isIgnored(name) ? resultOfIgnored({ name, argument }) : undefined;
  }

  /**
   * Attaches the session state to the first statement, so that whichever connection runs the
   * statements can restore it. The rowid and count are unknown while a write is in flight.
   */
  attachTo(statements: readonly Statement[], isWriteInFlight: boolean): Statement[] {
    const [first, ...others] = statements;
    if (first === undefined) return [];
    const state = this.stateFor(statements);
    const session = isWriteInFlight ? { ...state, previous: UNKNOWN } : state;
    return [{ ...first, session }, ...others];
  }

  /** Returns the session state that these statements need. */
  stateFor(statements: readonly Statement[]): SessionState {
    // A leader on the previous release modifies this many rows to restore the count, even if it
    // isn't needed.
    const changes = statements.some(asksForPreviousWrite) ? this.#changes : 0;
    const { lastInsertRowid } = this;
    const asksForRowid = statements.some(({ sql }) => /\blast_insert_rowid\W*\(/i.test(sql));
    const isBlank = !this.#knowsChanges || (!this.#knowsRowid && asksForRowid);
    const totalChanges = this.#totalChanges;
    const previous = {
      rowid: this.#knowsRowid ? lastInsertRowid : null,
      changes: this.#knowsChanges ? this.#changes : null,
    };
    return { flags: this.#flags(), lastInsertRowid, changes, previous, totalChanges, isBlank };
  }

  /**
   * Updates the last rowid and change counts from the results. `statements` must be the array
   * returned by `attachTo`.
   */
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
        // An upsert that updates an existing row reports the rowid that was sent with it. If a
        // concurrent write has since changed our last rowid, we can't tell that upsert apart from
        // an insert that happened to get the same ID.
        this.#knowsRowid &&= lastInsertRowid === this.lastInsertRowid;
        continue;
      }
      this.lastInsertRowid = lastInsertRowid;
      this.#knowsRowid = true;
      previousRowid = lastInsertRowid;
    }
  }

  /**
   * Marks the rowid and change counts as unknown if a batch fails after a write. The earlier
   * statements remain part of the transaction, but we never get their results.
   */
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
