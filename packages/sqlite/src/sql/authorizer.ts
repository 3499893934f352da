// Decides which statements may run. SQLite calls the authorizer while it compiles a statement.
//
// A statement runs on one of several connections, on one of several nodes. So it must not change
// the state of its connection, and must not touch files other than the database.

import type { QuorateError } from "@quorate/contracts";
import { rejected } from "./errors.ts";
import {
  flagPragmas,
  headerPragmas,
  isIgnored,
  isKnown,
  isOn,
  type Pragma,
  reservedPragmas,
  runsWithArgument,
} from "./pragmas.ts";

/** The properties of a compiled statement that decide where it may run. */
export type Traits = {
  /** The reason for which the statement may run nowhere. */
  rejection?: QuorateError;
  /** `BEGIN`, `COMMIT` or `ROLLBACK`. It was compiled to nothing. */
  controlsTransaction?: string;
  /** One of `flagPragmas`, with a value. It was compiled to nothing. */
  setsFlag?: { readonly name: string; readonly isOn: boolean };
  /** A pragma that is accepted without an effect. It was compiled to nothing. */
  ignoredPragma?: Pragma;
  /** The argument of `PRAGMA user_version = …`. */
  setsUserVersion?: string;
  usesSavepoint?: true;
  usesTemporaryObject?: true;
  /** The functions that report on the previous write of the connection, even in triggers. */
  reportsOnWrite?: readonly string[];
  /** The statement itself inserts, and not only its triggers. */
  inserts?: true;
  /** The tables whose rows or keys the statement or its triggers may change. */
  changedTables?: Set<string>;
  isPragma?: true;
  /** `ANALYZE` or `PRAGMA optimize`. */
  analyzes?: true;
};

const functionsOnWrite = new Set(["changes", "last_insert_rowid", "total_changes"]);
/**
 * With a bound value, this function reveals an address, or makes SQLite call any address. It works
 * on a read-only connection and in defensive mode, so any reader could take over the process.
 */
export const POINTER_FUNCTION = "fts3_tokenizer";

/** The temporary table with which the writer resets `last_insert_rowid`. */
export const RESET_TABLE = "quorate_reset";

/** The constants of sqlite3.h. They are repeated here, because `node:sqlite` is loaded lazily. */
const SQLITE_OK = 0;
const SQLITE_DENY = 1;
const SQLITE_IGNORE = 2;
const SQLITE_DELETE = 9;
const SQLITE_DROP_INDEX = 10;
const SQLITE_DROP_TABLE = 11;
const SQLITE_INSERT = 18;
const SQLITE_PRAGMA = 19;
const SQLITE_TRANSACTION = 22;
const SQLITE_UPDATE = 23;
const SQLITE_ATTACH = 24;
const SQLITE_DETACH = 25;
const SQLITE_ALTER_TABLE = 26;
const SQLITE_ANALYZE = 28;
const SQLITE_FUNCTION = 31;
const SQLITE_SAVEPOINT = 32;

type Action = {
  readonly code: number;
  readonly first: string | null;
  readonly second: string | null;
  readonly database: string | null;
  /** The trigger, view or common table expression that contains the action. */
  readonly inside: string | null;
};

export class Authorizer {
  /** False between calls. A statement is then from code that has kept the argument of `setup`. */
  isInCall = false;
  /** Undefined while a statement runs. SQLite then compiles statements of its own. */
  #traits: Traits | undefined;
  #isInSetup = false;
  #rejectionWhileRunning: QuorateError | undefined;

  /** The argument of `setAuthorizer`. */
  readonly callback = (code: number, ...names: (string | null)[]): number => {
    const [first = null, second = null, database = null, inside = null] = names;
    const traits = this.#traits;
    // Its writes would bypass the log, or join the open transaction of another caller.
    if (!this.isInCall) return SQLITE_DENY;
    // An extension may need this function to register its tokenizer.
    if (code === SQLITE_FUNCTION && second === POINTER_FUNCTION && !this.#isInSetup) {
      if (traits === undefined) this.#rejectionWhileRunning = pointerRejected();
      else traits.rejection = pointerRejected();
      return SQLITE_DENY;
    }
    if (traits !== undefined) {
      return this.#decide({ code, first, second, database, inside }, traits);
    }
    // `VACUUM` attaches a temporary database without a name. `VACUUM INTO` would write any file.
    if (code !== SQLITE_ATTACH || first === "") return SQLITE_OK;
    this.#rejectionWhileRunning = rejected(
      "VACUUM INTO is not supported, because it would write a file on whichever node leads",
      "use backup",
    );
    return SQLITE_DENY;
  };

  /** Returns the reason for which a running statement was denied, once. SQLite gives none. */
  takeRejection(): QuorateError | undefined {
    const rejection = this.#rejectionWhileRunning;
    this.#rejectionWhileRunning = undefined;
    return rejection;
  }

  /** Returns the result of `compile`, and the traits of the statement that it has compiled. */
  inspect<Compiled>(compile: () => Compiled): { compiled: Compiled; traits: Traits } {
    const traits: Traits = {};
    this.#traits = traits;
    try {
      return { compiled: compile(), traits };
    } catch (error) {
      throw traits.rejection ?? error;
    } finally {
      this.#traits = undefined;
    }
  }

  /** Runs the user's `setup`. It runs on every connection, so it may change their state. */
  duringSetup(setup: () => void): void {
    this.#isInSetup = true;
    try {
      this.inspect(setup);
    } finally {
      this.#isInSetup = false;
    }
  }

  #decide({ code, first, second, database, inside }: Action, traits: Traits): number {
    const setsHeader =
      code === SQLITE_PRAGMA && second !== null && headerPragmas.has(first?.toLowerCase() ?? "");
    const usesResetTable = first === RESET_TABLE || second === RESET_TABLE;
    if (usesResetTable || (setsHeader && database === "temp")) {
      traits.rejection = rejected(
        "the statement would leave a value in a connection that all callers share",
        "store the value in a table of your own",
      );
      return SQLITE_DENY;
    }
    switch (code) {
      case SQLITE_ATTACH:
      case SQLITE_DETACH:
        traits.rejection = rejected(
          "ATTACH and DETACH are not supported, because only one file is replicated",
          "keep all tables in one database",
        );
        return SQLITE_DENY;
      case SQLITE_PRAGMA:
        return this.#decidePragma(first?.toLowerCase() ?? "", second?.toLowerCase(), traits);
      case SQLITE_TRANSACTION:
        traits.controlsTransaction = first ?? "";
        return SQLITE_IGNORE;
      case SQLITE_ANALYZE:
        traits.analyzes = true;
        return SQLITE_OK;
      case SQLITE_SAVEPOINT:
        traits.usesSavepoint = true;
        return SQLITE_OK;
      case SQLITE_FUNCTION:
        if (second !== null && functionsOnWrite.has(second)) {
          traits.reportsOnWrite = [...(traits.reportsOnWrite ?? []), second];
        }
        return SQLITE_OK;
      default:
        noteChangedTable({ code, first, second }, traits);
        if (code === SQLITE_INSERT && inside === null) traits.inserts = true;
        if (database === "temp") traits.usesTemporaryObject = true;
        return SQLITE_OK;
    }
  }

  #decidePragma(name: string, argument: string | undefined, traits: Traits): number {
    traits.isPragma = true;
    if (name === "optimize") traits.analyzes = true;
    if (name === "user_version" && argument !== undefined) traits.setsUserVersion = argument;
    const hasNoUsefulValue = name === "wal_checkpoint" || name === "synchronous";
    if ((argument !== undefined || hasNoUsefulValue) && isIgnored(name, this.#isInSetup)) {
      traits.ignoredPragma = { name, argument };
      return SQLITE_IGNORE;
    }
    if (argument === undefined || runsWithArgument(name)) return SQLITE_OK;
    if (this.#isInSetup && !reservedPragmas.has(name)) return SQLITE_OK;
    if (flagPragmas.has(name) || name === "writable_schema") {
      traits.setsFlag = { name, isOn: isOn(argument) };
      if (name !== "writable_schema" || !isOn(argument)) return SQLITE_IGNORE;
    }
    traits.rejection = pragmaRejected(name);
    return SQLITE_DENY;
  }
}

function noteChangedTable(action: Pick<Action, "code" | "first" | "second">, traits: Traits): void {
  const table = changedTableOf(action);
  if (table === null) return;
  traits.changedTables ??= new Set();
  traits.changedTables.add(table);
}

function changedTableOf(action: Pick<Action, "code" | "first" | "second">): string | null {
  switch (action.code) {
    case SQLITE_INSERT:
    case SQLITE_UPDATE:
    case SQLITE_DELETE:
    case SQLITE_DROP_TABLE:
      return action.first;
    case SQLITE_ALTER_TABLE:
    case SQLITE_DROP_INDEX:
      return action.second;
    default:
      return null;
  }
}

function pointerRejected(): QuorateError {
  return rejected(
    `${POINTER_FUNCTION}() is not supported, because it gives access to the memory of the process`,
    "register tokenizers in the option setup",
    "setup",
  );
}

function pragmaRejected(name: string): QuorateError {
  if (!isKnown(name)) {
    return rejected(
      `PRAGMA ${name} is unknown`,
      "correct the name; PRAGMA pragma_list has all names",
    );
  }
  if (reservedPragmas.has(name)) {
    const message = `PRAGMA ${name} cannot be set, because replication depends on its value`;
    const hint =
      "remove the statement; change the schema with ALTER TABLE or migrate. Load a dump with " +
      "FTS5 into a file, and begin a new cluster with that file (in openDatabase: the option from)";
    return rejected(message, hint);
  }
  return rejected(
    `PRAGMA ${name} cannot be set, because it would change only one connection of one node`,
    "set it in the option setup, which runs for every connection",
    "setup",
  );
}
