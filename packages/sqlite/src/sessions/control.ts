// Recognizes statements that change connection state, so that the session can handle them itself.
// This isn't a security check: any that we fail to recognize here are rejected by SQLite's
// authorizer.

import { categoryOf, mayBeChange } from "../sql/categories.ts";
import { flagPragmas, isOn, mayWrite, type Pragma, returnsRows } from "../sql/pragmas.ts";
import { keywordOf, type Statement } from "../sql/statement.ts";
import { tokensOf } from "../sql/tokens.ts";

type Boundary = "begin" | "beginWrite" | "beginRead" | "commit" | "rollback";

export type Savepoint = {
  readonly verb: "savepoint" | "release" | "rollback";
  readonly name: string;
};

/** A statement that can change the session's state. */
export type Command =
  | { readonly type: Boundary }
  | ({ readonly type: "savepoint" } & Savepoint)
  | ({ readonly type: "pragma" } & Pragma);

const forms: readonly (readonly [Boundary, RegExp])[] = [
  // `BEGIN READONLY` is a libsql extension.
  ["beginRead", /^begin(?: transaction)? readonly(?: transaction)?$/],
  // SQLite accepts a transaction name but ignores it.
  ["begin", /^begin(?: deferred)?(?: transaction(?: \w+)?)?$/],
  ["beginWrite", /^begin (?:immediate|exclusive)(?: transaction(?: \w+)?)?$/],
  ["commit", /^(?:commit|end)(?: transaction(?: \w+)?)?$/],
  ["rollback", /^rollback(?: transaction(?: (?!to$)\w+)?)?$/],
];
const SAVEPOINT = /^(?:savepoint|(?:release|rollback(?: transaction)? to)(?: savepoint)?) (.+)$/s;
const PRAGMA = /^pragma (?:(\S+) \. )?(\S+)(?: (.+))?$/s;
const ARGUMENT = /^(?:= ([+-] )?(\S+)|\( ([+-] )?(\S+) \))$/;

/** Parses a statement as a command, or returns undefined if it's an ordinary statement. */
export function commandOf(sql: string): Command | undefined {
  const category = categoryOf(sql);
  if (category === "pragma") return pragmaCommandOf(sql);
  if (category !== "transaction") return undefined;
  const words = wordsIn(sql);
  const type = forms.find(([, form]) => form.test(words))?.[0];
  if (type !== undefined) return { type };
  const name = SAVEPOINT.exec(words)?.[1];
  if (name === undefined) return undefined;
  // The cast is safe because the pattern only matches these three keywords.
  const verb = keywordOf(sql) as Savepoint["verb"];
  return { type: "savepoint", verb, name: unquoted(name) };
}

/**
 * Identifies the control statements that tools wrap around a batch or migration. Returns undefined
 * for any other statement.
 */
export function controlOf(sql: string): Boundary | "foreignKeysOff" | undefined {
  const type = commandOf(sql)?.type;
  if (type === "pragma") return foreignKeysIn(sql) === false ? "foreignKeysOff" : undefined;
  return type === "savepoint" ? undefined : type;
}

export function pragmaOf(sql: string): Pragma | undefined {
  const command = commandOf(sql);
  return command?.type === "pragma" ? command : undefined;
}

/**
 * Reports whether a pragma returns rows and whether it's read-only. Unlike `pragmaOf`, this also
 * handles pragmas on schemas other than `main`.
 */
export function traitsOfPragma(sql: string): { returnsRows: boolean; isReadonly: boolean } {
  const { name, rest } = splitPragma(sql);
  const hasArgument = rest !== undefined;
  return { returnsRows: returnsRows(name, hasArgument), isReadonly: !mayWrite(name, hasArgument) };
}

/** Returns the value that the statement assigns to `PRAGMA foreign_keys`, if any. */
export function foreignKeysIn(sql: string): boolean | undefined {
  const pragma = pragmaOf(sql);
  if (pragma?.name !== "foreign_keys" || pragma.argument === undefined) return undefined;
  return isOn(pragma.argument);
}

/**
 * Returns true if a script disables foreign keys and commits all of its work, as a dump or a table
 * rebuild does. These scripts run atomically as one migration. Otherwise a rebuild would lose any
 * rows that other nodes wrote between copying the old table and dropping it.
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

/**
 * Returns true if any statement changes rows while foreign keys are enabled. Running the script as
 * a migration would then skip cascading actions.
 */
function mayCascade(statements: readonly Statement[], areKeysOnAtFirst: boolean): boolean {
  let areKeysOn = areKeysOnAtFirst;
  for (const { sql } of statements) {
    areKeysOn = foreignKeysIn(sql) ?? areKeysOn;
    const changesRows = mayBeChange(categoryOf(sql)) || keywordOf(sql) === "drop";
    if (areKeysOn && changesRows) return true;
  }
  return false;
}

function pragmaCommandOf(sql: string): Command | undefined {
  const { schema, name, rest } = splitPragma(sql);
  if (schema !== "main") return undefined;
  if (rest === undefined) return { type: "pragma", name, argument: undefined };
  const parts = ARGUMENT.exec(rest)?.slice(1);
  if (parts === undefined) return undefined;
  const argument = parts.join("").replace(/^\+? /, "").replace("- ", "-");
  return { type: "pragma", name, argument: unquoted(argument) };
}

function splitPragma(sql: string) {
  const [, schema = "main", name = "", rest] = PRAGMA.exec(wordsIn(sql)) ?? [];
  return { schema: unquoted(schema), name: unquoted(name), rest };
}

function wordsIn(sql: string): string {
  const tokens = Array.from(tokensOf(sql), ({ text }) => text);
  return tokens
    .slice(tokens.findIndex((token) => token !== ";"))
    .join(" ")
    .replace(/( ;)+$/, "");
}

/**
 * Strips the quotes from a name. The tokenizer splits a name in two at an escaped (doubled) quote,
 * so the halves also have to be rejoined.
 */
function unquoted(word: string): string {
  const quote = /^["'`[]/.exec(word)?.[0];
  return quote === undefined ? word : word.slice(1, -1).replaceAll(`${quote} ${quote}`, quote);
}
