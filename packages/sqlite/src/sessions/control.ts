// Recognizes the statements that change the state of a connection. A session carries them out
// itself. This is no check of access: SQLite's authorizer rejects every such statement that is not
// recognized here.

import { categoryOf, mayBeChange } from "../sql/categories.ts";
import { flagPragmas, isOn, mayWrite, type Pragma, returnsRows } from "../sql/pragmas.ts";
import { keywordOf, type Statement } from "../sql/statement.ts";
import { tokensOf } from "../sql/tokens.ts";

type Boundary = "begin" | "beginWrite" | "beginRead" | "commit" | "rollback";

export type Savepoint = {
  readonly verb: "savepoint" | "release" | "rollback";
  readonly name: string;
};

/** A statement that may change the state of its session. */
export type Command =
  | { readonly type: Boundary }
  | ({ readonly type: "savepoint" } & Savepoint)
  | ({ readonly type: "pragma" } & Pragma);

const forms: readonly (readonly [Boundary, RegExp])[] = [
  // An extension of libsql.
  ["beginRead", /^begin(?: transaction)? readonly(?: transaction)?$/],
  // SQLite ignores the name of a transaction.
  ["begin", /^begin(?: deferred)?(?: transaction(?: \w+)?)?$/],
  ["beginWrite", /^begin (?:immediate|exclusive)(?: transaction(?: \w+)?)?$/],
  ["commit", /^(?:commit|end)(?: transaction(?: \w+)?)?$/],
  ["rollback", /^rollback(?: transaction(?: (?!to$)\w+)?)?$/],
];
const SAVEPOINT = /^(?:savepoint|(?:release|rollback(?: transaction)? to)(?: savepoint)?) (.+)$/s;
const PRAGMA = /^pragma (?:(\S+) \. )?(\S+)(?: (.+))?$/s;
const ARGUMENT = /^(?:= ([+-] )?(\S+)|\( ([+-] )?(\S+) \))$/;

/** Returns undefined for an ordinary statement. */
export function commandOf(sql: string): Command | undefined {
  const category = categoryOf(sql);
  if (category === "pragma") return pragmaCommandOf(sql);
  if (category !== "transaction") return undefined;
  const words = wordsIn(sql);
  const type = forms.find(([, form]) => form.test(words))?.[0];
  if (type !== undefined) return { type };
  const name = SAVEPOINT.exec(words)?.[1];
  if (name === undefined) return undefined;
  // The pattern allows no other first word.
  const verb = keywordOf(sql) as Savepoint["verb"];
  return { type: "savepoint", verb, name: unquoted(name) };
}

/** Returns the role of a statement in the frame that tools put around a batch or a migration. */
export function controlOf(sql: string): Boundary | "foreignKeysOff" | undefined {
  const type = commandOf(sql)?.type;
  if (type === "pragma") return foreignKeysIn(sql) === false ? "foreignKeysOff" : undefined;
  return type === "savepoint" ? undefined : type;
}

export function pragmaOf(sql: string): Pragma | undefined {
  const command = commandOf(sql);
  return command?.type === "pragma" ? command : undefined;
}

/** Accepts every pragma, even one of another schema, for which `pragmaOf` returns undefined. */
export function traitsOfPragma(sql: string): { returnsRows: boolean; isReadonly: boolean } {
  const { name, rest } = splitPragma(sql);
  const hasArgument = rest !== undefined;
  return { returnsRows: returnsRows(name, hasArgument), isReadonly: !mayWrite(name, hasArgument) };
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

/** A doubled quote has split the name into two tokens. */
function unquoted(word: string): string {
  const quote = /^["'`[]/.exec(word)?.[0];
  return quote === undefined ? word : word.slice(1, -1).replaceAll(`${quote} ${quote}`, quote);
}
