// Wraps a function in a transaction, or in a savepoint if a transaction is already open.

import type { Connection } from "./connection.ts";

export type Body = (...args: never[]) => unknown;

type Mode = "default" | "deferred" | "immediate" | "exclusive";
type Wrapped<Run extends Body> = (...args: Parameters<Run>) => ReturnType<Run>;

/**
 * A function that runs inside a plain `BEGIN`. Its properties are variants that use the other
 * forms, such as `BEGIN IMMEDIATE`.
 */
export type Transaction<Run extends Body = Body> = Wrapped<Run> &
  Readonly<Record<Mode, Wrapped<Run>>>;

type Statements = { readonly begin: string; readonly commit: string; readonly undo: string[] };

const SAVEPOINT = "`\t_bs3.\t`";
const nested: Statements = {
  begin: `SAVEPOINT ${SAVEPOINT}`,
  commit: `RELEASE ${SAVEPOINT}`,
  undo: [`ROLLBACK TO ${SAVEPOINT}`, `RELEASE ${SAVEPOINT}`],
};

export function transactionOf<Run extends Body>(
  database: object,
  connection: Connection,
  body: Run,
): Transaction<Run> {
  const beginningWith = (begin: string) =>
    function (this: unknown, ...args: unknown[]): unknown {
      const outermost = { begin, commit: "COMMIT", undo: ["ROLLBACK"] };
      const statements = connection.isInTransaction ? nested : outermost;
      return runBetween(connection, statements, () => Reflect.apply(body, this, args));
    };
  const modes = {
    default: beginningWith("BEGIN"),
    deferred: beginningWith("BEGIN DEFERRED"),
    immediate: beginningWith("BEGIN IMMEDIATE"),
    exclusive: beginningWith("BEGIN EXCLUSIVE"),
  };
  for (const wrapped of Object.values(modes)) Object.assign(wrapped, modes, { database });
  // The cast is safe because the loop above attached every mode to the function.
  return modes.default as unknown as Transaction<Run>;
}

function runBetween(connection: Connection, statements: Statements, body: () => unknown): unknown {
  const run = (sql: string) => connection.executeScript(sql);
  run(statements.begin);
  try {
    const result = body();
    // Reject async functions, since anything after the first `await` would run outside the
    // transaction.
    if (typeof Object(result).then === "function") {
      throw new TypeError("Transaction function cannot return a promise");
    }
    run(statements.commit);
    return result;
  } catch (error) {
    if (connection.isInTransaction) statements.undo.forEach(run);
    throw error;
  }
}
