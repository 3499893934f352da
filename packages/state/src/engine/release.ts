// Validates the user's state and indexes its functions by path. We call the result a release
// because, during a rolling upgrade, other nodes may be running different versions of the same
// functions.

import { QuorateError } from "@quorate/contracts";
import { interned } from "../data/name-cache.ts";
import type { Data } from "../data/plain-data.ts";
import {
  checkState,
  type Context,
  type Definition,
  type Migration,
  type State,
} from "../definition/definition.ts";
import { isBorrowed } from "../definition/private-tables.ts";
import { isReservedName } from "../definition/reserved-names.ts";
import type { Tables, WritableTable } from "../definition/table.ts";

/**
 * The table handles for one run of a function, keyed by the names that the function uses for them.
 */
export type OpenTables = Record<string, WritableTable<Data>>;

/** A command, query or `onRestore` hook, along with the tables to pass to it. */
export type UserFunction = {
  readonly run: (tables: OpenTables, input: unknown, context: Context) => unknown;
  readonly kind: Definition["kind"];
  readonly tables: readonly {
    readonly alias: string;
    readonly name: string;
    readonly isBorrowed: boolean;
  }[];
};

export type Step = {
  /**
   * The step name, prefixed with the table's stored name and a dot. The definition's name is left
   * out so that renaming a variable doesn't cause the step to run again.
   */
  readonly name: string;
  /** The table's stored name. */
  readonly table: string;
  readonly isBreaking: boolean;
  /** Undefined if the step drops the table. */
  readonly each: ((value: Data, key: string) => unknown) | undefined;
};

export type Release = {
  readonly commands: ReadonlyMap<string, UserFunction>;
  readonly queries: ReadonlyMap<string, UserFunction>;
  /** Maps the table names that readers use, such as `shop.orders`, to their stored names. */
  readonly tables: ReadonlyMap<string, string>;
  /** The stored names of all the tables that this release declares or drops. */
  readonly knownTables: ReadonlySet<string>;
  /** Sorted by definition name. */
  readonly restoreHooks: readonly UserFunction[];
  /** The migration steps, in declaration order. */
  readonly steps: ReadonlyMap<string, Step>;
};

/** The namespace for Quorate's built-in tables and commands, whose names start with `quorate.`. */
const RESERVED_NAME = "quorate";

/**
 * Throws `QUORATE_STATE_INVALID` if a definition is malformed or a name is invalid or ambiguous.
 */
export function releaseOf(state: State): Release {
  checkState(state);
  const definitions = Object.entries(state);
  for (const [name, definition] of definitions) {
    checkNames(name, definition);
  }
  const steps = stepsOf(state);
  const declared = definitions.flatMap(([, { tables }]) => Object.values(tables));
  checkTables(declared, steps);
  const restoreHooks = definitions
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([, definition]) => restoreHookOf(definition));
  return {
    commands: functionsOf(state, "commands"),
    queries: functionsOf(state, "queries"),
    tables: storedNamesOf(state),
    knownTables: new Set([...declared.map(({ name }) => name), ...steps.map(({ table }) => table)]),
    restoreHooks,
    steps: new Map(steps.map((step) => [step.name, step])),
  };
}

function functionsOf(state: State, kind: "commands" | "queries"): Map<string, UserFunction> {
  const functions = new Map<string, UserFunction>();
  for (const [definitionName, definition] of Object.entries(state)) {
    for (const [name, run] of Object.entries(definition[kind])) {
      functions.set(interned(`${definitionName}.${name}`), bind(run, definition));
    }
  }
  return functions;
}

/** Builds the `Release.tables` map, which excludes private tables. */
export function storedNamesOf(state: State): Map<string, string> {
  const names = new Map<string, string>();
  for (const [definitionName, { tables }] of Object.entries(state)) {
    for (const [alias, table] of Object.entries(tables)) {
      if (table.isPrivate !== true) names.set(`${definitionName}.${alias}`, table.name);
    }
  }
  return names;
}

function restoreHookOf(definition: Definition): UserFunction[] {
  if (definition.onRestore === undefined) return [];
  return [bind(definition.onRestore.bind(definition), definition)];
}

function bind(run: unknown, definition: Definition): UserFunction {
  return {
    run: run as UserFunction["run"], // type-checked against these tables by `defineState`
    kind: definition.kind,
    tables: Object.entries(definition.tables).map(([alias, { name }]) => ({
      alias,
      name,
      isBorrowed: isBorrowed(alias, definition),
    })),
  };
}

function stepsOf(state: State): Step[] {
  const steps = new Map<string, Step>();
  for (const { tables, migrations } of Object.values(state)) {
    for (const [key, migration] of Object.entries<Migration>(migrations)) {
      const step = stepOf(key, migration, tables);
      // The same definition can appear in a state under two names, but its steps should still only
      // run once.
      const earlier = steps.get(step.name) ?? step;
      if (earlier.each !== step.each || earlier.isBreaking !== step.isBreaking) {
        throw invalid(`table "${step.table}" has two different migrations named "${key}"`);
      }
      steps.set(step.name, step);
    }
  }
  return [...steps.values()];
}

function stepOf(key: string, step: Migration, tables: Tables): Step {
  const isBreaking = step.breaking ?? false;
  if (step.drop !== undefined) {
    return { name: `${step.drop}.${key}`, table: step.drop, isBreaking, each: undefined };
  }
  const table = Object.hasOwn(tables, step.table) ? tables[step.table] : undefined;
  if (table === undefined) {
    const problem = `migration "${key}" refers to table "${step.table}", which isn't in its definition`;
    throw invalid(
      problem,
      "set the step's `table` to one of the keys in the definition's `tables`",
    );
  }
  if (table.isPrivate === true) {
    throw invalid(
      `table "${table.name}" is internal and can't be migrated`,
      `remove migration "${key}"`,
    );
  }
  return { name: `${table.name}.${key}`, table: table.name, isBreaking, each: step.each };
}

function checkNames(name: string, { tables, commands, queries, migrations }: Definition): void {
  if (name === RESERVED_NAME) throw invalid(`the definition name "${name}" is reserved`);
  const functionNames = [commands, queries, migrations].flatMap(Object.keys);
  for (const each of [name, ...functionNames]) {
    if (each === "" || each.includes(".") || !each.isWellFormed()) {
      throw invalid(
        `the name "${each}" in definition "${name}" must be a non-empty, well-formed string ` +
          "without dots",
      );
    }
  }
  const stepNames = Object.keys(migrations);
  const numbers = stepNames.filter((each) => /^(?:0|[1-9]\d{0,8})$/.test(each));
  if (numbers.length > 0 && numbers.length < stepNames.length) {
    const problem =
      `migration "${numbers[0]}" has a numeric name, so JavaScript would order it before steps ` +
      "with non-numeric names";
    throw invalid(
      problem,
      "use numeric names for either all of a definition's steps or none of them",
    );
  }
  const callerNames = [tables, commands, queries].flatMap(Object.keys);
  const reserved = [name, ...callerNames].find(isReservedName);
  if (reserved !== undefined) {
    const hint =
      "choose another name, because loggers, test runners or frameworks look for this property " +
      "on every object";
    throw invalid(`the name "${reserved}" in definition "${name}" is reserved`, hint);
  }
}

function checkTables(tables: readonly Tables[string][], steps: readonly Step[]): void {
  const declared = new Map<string, Tables[string]>();
  for (const table of tables) {
    checkTableName(table.name);
    const earlier = declared.get(table.name);
    if (earlier !== undefined && earlier !== table) {
      throw invalid(`two different tables are named "${table.name}"`);
    }
    declared.set(table.name, table);
  }
  for (const { name, table, each } of steps) {
    checkTableName(table);
    if (each === undefined && declared.has(table)) {
      const problem = `migration "${name}" drops table "${table}", which is still declared`;
      throw invalid(problem, "remove the table from all definitions, or remove the step");
    }
  }
}

function checkTableName(name: string): void {
  if (name.startsWith(`${RESERVED_NAME}.`)) {
    throw invalid(`table name "${name}" uses the reserved prefix "${RESERVED_NAME}."`);
  }
  // A lone surrogate can't be encoded as UTF-8, so followers would end up writing to a different
  // table than the leader.
  if (!name.isWellFormed()) throw invalid(`table name "${name}" contains a lone surrogate`);
}

const NAMES_HINT = "give each table, command, query and migration a valid, unique name";

function invalid(problem: string, hint = NAMES_HINT): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message: `invalid state definition: ${problem}`,
    hint,
  });
}
