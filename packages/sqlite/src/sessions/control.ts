// Recognizes the statements that change the state of a connection. A session carries them out
// itself. This is no check of access: SQLite's authorizer rejects every such statement that is not
// recognized here.

import { flagPragmas, isOn, type Pragma } from "../sql/pragmas.ts";
import { keywordOf, type Statement } from "../sql/statement.ts";
import { tokensOf } from "./script.ts";

export type Control =
  | "begin"
  | "beginWrite"
  | "beginRead"
  | "commit"
  | "rollback"
  | "foreignKeysOff";

export type Savepoint = {
  readonly verb: "savepoint" | "release" | "rollback";
  readonly name: string;
};

const keywords = new Set(["begin", "commit", "end", "rollback"]);
const cascadingKeywords = new Set(["insert", "replace", "update", "delete", "with", "drop"]);
const forms: readonly (readonly [Control, RegExp])[] = [
  // An extension of libsql.
  ["beginRead", /^begin(?: transaction)? readonly(?: transaction)?$/],
  // SQLite ignores the name of a transaction.
  ["begin", /^begin(?: deferred)?(?: transaction(?: \w+)?)?$/],
  ["beginWrite", /^begin (?:immediate|exclusive)(?: transaction(?: \w+)?)?$/],
  ["commit", /^(?:commit|end)(?: transaction(?: \w+)?)?$/],
  ["rollback", /^rollback(?: transaction(?: (?!to$)\w+)?)?$/],
];
const PRAGMA =
  /^pragma (?:(?:main|"main") \. )?(\w+|"\w+")(?: = ([+-] )?(\S+)| \( ([+-] )?(\S+) \))?$/;
const SAVEPOINT = /^(?:savepoint|(?:release|rollback(?: transaction)? to)(?: savepoint)?) (.+)$/s;

/** Returns undefined for an ordinary statement, which includes `ROLLBACK TO`. */
export function controlOf(sql: string): Control | undefined {
  const keyword = keywordOf(sql);
  if (keyword === "pragma") return foreignKeysIn(sql) === false ? "foreignKeysOff" : undefined;
  if (!keywords.has(keyword)) return undefined;
  const words = wordsIn(sql);
  return forms.find(([, form]) => form.test(words))?.[0];
}

export function pragmaOf(sql: string): Pragma | undefined {
  const match = keywordOf(sql) === "pragma" ? PRAGMA.exec(wordsIn(sql)) : null;
  if (match === null) return undefined;
  const [, name = "", ...parts] = match;
  const argument = parts.join("").replace(/^\+? /, "").replace("- ", "-");
  return { name: unquoted(name), argument: argument === "" ? undefined : unquoted(argument) };
}

export function savepointOf(sql: string): Savepoint | undefined {
  const verb = keywordOf(sql);
  if (verb !== "savepoint" && verb !== "release" && verb !== "rollback") return undefined;
  const name = SAVEPOINT.exec(wordsIn(sql))?.[1];
  return name === undefined ? undefined : { verb, name: unquoted(name) };
}

/** Returns the value that the statement gives to `PRAGMA foreign_keys`, if any. */
export function foreignKeysIn(sql: string): boolean | undefined {
  const pragma = pragmaOf(sql);
  if (pragma?.name !== "foreign_keys" || pragma.argument === undefined) return undefined;
  return isOn(pragma.argument);
}

/**
 * True for a script that switches foreign keys off and commits all its work, like a dump or the
 * rebuild of a table. It runs as one migration. Otherwise a rebuild would lose the rows that other
 * nodes write between its copy and its drop.
 */
export function isMigrationScript(statements: readonly Statement[], areKeysOn: boolean): boolean {
  const controls = statements.map(({ sql }) => controlOf(sql));
  if (!controls.includes("foreignKeysOff")) return false;
  if (mayCascade(statements, areKeysOn)) return false;
  if (controls.includes("rollback") || controls.includes("beginRead")) return false;
  const lastBegin = controls.findLastIndex((each) => each === "begin" || each === "beginWrite");
  if (lastBegin > controls.lastIndexOf("commit")) return false;
  const pragmas = statements.flatMap(({ sql }) => pragmaOf(sql) ?? []);
  const hasOtherFlag = pragmas.some(({ name }) => name !== "foreign_keys" && flagPragmas.has(name));
  return !hasOtherFlag && pragmas.length < statements.length;
}

/** True if a statement changes rows while foreign keys are on. A migration would skip cascades. */
function mayCascade(statements: readonly Statement[], areKeysOnAtFirst: boolean): boolean {
  let areKeysOn = areKeysOnAtFirst;
  for (const { sql } of statements) {
    areKeysOn = foreignKeysIn(sql) ?? areKeysOn;
    if (areKeysOn && cascadingKeywords.has(keywordOf(sql))) return true;
  }
  return false;
}

function wordsIn(sql: string): string {
  const tokens = Array.from(tokensOf(sql), ({ text }) => text);
  return tokens
    .slice(tokens.findIndex((token) => token !== ";"))
    .join(" ")
    .replace(/( ;)+$/, "");
}

/** A doubled quote has split the name into two tokens. */
function unquoted(word: string): string {
  const quote = /^["'`[]/.exec(word)?.[0];
  return quote === undefined ? word : word.slice(1, -1).replaceAll(`${quote} ${quote}`, quote);
}
