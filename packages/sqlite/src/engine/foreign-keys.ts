// Checks only the foreign keys that a migration could have broken. Checking all of them would scan
// the entire database after every step, blocking writes in the meantime.

import { QuorateError } from "@quorate/contracts";
import type { Connection } from "../sql/connection.ts";

const SQLITE_CONSTRAINT_FOREIGNKEY = 787;
const TABLES = "select name from main.sqlite_schema where type = 'table'";
const KEYS =
  'select child.name, reference."table" from main.sqlite_schema as child, ' +
  "pragma_foreign_key_list(child.name, 'main') as reference where child.type = 'table'";
const VIOLATION = "select * from pragma_foreign_key_check(?, 'main') limit 1";

/** Calls `change`, then checks every foreign key whose child or parent table was modified. */
export function checkingForeignKeys<Value>(connection: Connection, change: () => Value): Value {
  const before = tablesOf(connection);
  const changed = new Set<string>();
  const value = connection.observeChanges(change, (table) => changed.add(table.toLowerCase()));
  // SQLite only reports a renamed table under its old name, so treat every new name as changed too.
  for (const table of tablesOf(connection)) {
    if (!before.has(table)) changed.add(table);
  }
  const affected = connection
    .runInternal(KEYS)
    .filter((tables) => tables.some((table) => changed.has(String(table).toLowerCase())))
    .map(([child]) => String(child));
  for (const child of new Set(affected)) checkTable(connection, child);
  return value;
}

function tablesOf(connection: Connection): Set<string> {
  return new Set(connection.runInternal(TABLES).map(([name]) => String(name).toLowerCase()));
}

function checkTable(connection: Connection, child: string): void {
  const [violation] = connection.runInternal(VIOLATION, [child]);
  if (violation !== undefined) throw missingParent(violation);
}

/** Builds the error for a foreign key violation, given a row from `PRAGMA foreign_key_check`. */
export function missingParent(violation: readonly unknown[]): QuorateError {
  const [table, rowid, parent] = violation.map(String);
  return new QuorateError({
    code: "SQLITE_CONSTRAINT_FOREIGNKEY",
    message:
      `the migration would leave row ${rowid} of table "${table}" without a parent row in ` +
      `"${parent}"`,
    hint:
      "update or delete the orphaned rows in the same step. They may predate this migration; " +
      "run `PRAGMA foreign_key_check` to list them",
    details: { errcode: SQLITE_CONSTRAINT_FOREIGNKEY },
    outcome: "none",
  });
}
