// Recognizes the statements that change the state of a connection. A session carries them out
// itself. This is no check of access: SQLite's authorizer rejects every such statement that is not
// recognized here.

import { keywordOf, type Statement } from "../sql/statement.ts";
import { tokensOf } from "./script.ts";

export type Control = "begin" | "beginRead" | "commit" | "rollback" | "foreignKeysOff";

const keywords = new Set(["begin", "commit", "end", "rollback", "pragma"]);
const forms: readonly (readonly [Control, RegExp])[] = [
  ["begin", /^begin(?: deferred| immediate| exclusive)?(?: transaction)?$/],
  // An extension of libsql.
  ["beginRead", /^begin(?: transaction)? readonly(?: transaction)?$/],
  ["commit", /^(?:commit|end)(?: transaction)?$/],
  ["rollback", /^rollback(?: transaction)?$/],
  ["foreignKeysOff", /^pragma foreign_keys [=(] ['"]?(?:off|0|false|no)['"]?(?: \))?$/],
];

/** Returns undefined for an ordinary statement, which includes `ROLLBACK TO`. */
export function controlOf(sql: string): Control | undefined {
  if (!keywords.has(keywordOf(sql))) return undefined;
  const tokens = Array.from(tokensOf(sql), ({ text }) => text);
  while (tokens.at(-1) === ";") tokens.pop();
  const words = tokens.join(" ");
  return forms.find(([, form]) => form.test(words))?.[0];
}

/**
 * True for a script that switches foreign keys off and commits all its work, like a dump or the
 * rebuild of a table. Only a migration can switch them off.
 */
export function isMigrationScript(statements: readonly Statement[]): boolean {
  const controls = statements.map(({ sql }) => controlOf(sql));
  if (controls.includes("rollback") || controls.includes("beginRead")) return false;
  const leavesOpen = controls.lastIndexOf("begin") > controls.lastIndexOf("commit");
  return controls.includes("foreignKeysOff") && !leavesOpen;
}
