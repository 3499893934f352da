// Handles `describe` requests, which return a statement's parameters and columns without running
// it.

import { controlOf, pragmaOf } from "../sessions/control.ts";
import { parameterNamesOf } from "../parameter-check.ts";
import type { Session } from "../sessions/session.ts";
import { flagPragmas } from "../sql/pragmas.ts";
import { isBlank, keywordOf, noResult, type Value } from "../sql/statement.ts";
import { encodeColumns } from "./responses.ts";

export async function describe(session: Session, sql: string): Promise<object> {
  const isExplain = keywordOf(sql) === "explain";
  // The session handles these statements itself, and the SQLite connection would refuse to
  // `explain` them.
  const isOfSession = controlOf(sql) !== undefined || flagPragmas.has(pragmaOf(sql)?.name ?? "");
  const hasProgram = !isExplain && !isBlank(sql) && !isOfSession;
  const explain = hasProgram ? [{ sql: `explain ${sql}` }] : [];
  const [compiled, program] = await session.run([{ sql, isOnlyCompiled: true }, ...explain]);
  return {
    params: parameterNamesOf(sql).map((name) => ({ name })),
    cols: encodeColumns(compiled ?? noResult),
    is_explain: isExplain,
    // `node:sqlite` doesn't expose `sqlite3_stmt_readonly`, so inspect the bytecode instead. The
    // result isn't used for access control.
    is_readonly: program?.rows.some(isWritingInstruction) !== true,
  };
}

function isWritingInstruction([_address, opcode, _database, writes]: readonly Value[]): boolean {
  return opcode === "Vacuum" || (opcode === "Transaction" && writes !== 0n);
}
