// The contents of a state on one server, all derived from the log: tables, stored answers, time, rules and hash. A snapshot
// is restored to a new `Contents`, so a damaged one does not affect the old contents.

import { QuorateError } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/adapter-kit";
import type { Data } from "./data.ts";
import { HashHistory } from "./data-hash.ts";
import { type Context, definitionShape, type State } from "./definition.ts";
import { interned } from "./encoding.ts";
import { Journal } from "./journal.ts";
import { KeptAnswers } from "./kept-answers.ts";
import type { Rules } from "./rules.ts";
import type { Tables } from "./table.ts";
import { TableStore } from "./table-store.ts";

type Stores = Readonly<Record<string, TableStore>>;

/** A command or query, with the tables that it gets. */
export type BoundFunction = {
  readonly run: (tables: Stores, input: unknown, context: Context) => unknown;
  readonly tables: Stores;
  /** The name of its definition. */
  readonly definition: string;
};

/** The contents of one server's state. */
export class Contents {
  readonly journal: Journal = new Journal();
  readonly answers: KeptAnswers = new KeptAnswers();
  readonly hashes: HashHistory = new HashHistory();
  readonly commands: ReadonlyMap<string, BoundFunction>;
  readonly queries: ReadonlyMap<string, BoundFunction>;
  /** The time of the log, in ms since 1970; 0 until the log has one. */
  now = 0;
  /** The entry that was applied last. */
  index = 0;
  /** The term of that entry. */
  term = 0;
  /** How long the leader of that term had led when it last wrote the time, in ms. */
  termMs = 0;
  readonly #state: State;
  #rules: Rules | undefined;
  #inForce: ReadonlySet<string> | undefined;
  readonly #tables = new Map<string, TableStore>();

  constructor(state: State) {
    this.#state = state;
    this.commands = this.#bind("commands");
    this.queries = this.#bind("queries");
  }

  /** All tables in the order of their names, which no program changes by moving its definitions. */
  get tables(): readonly TableStore[] {
    return [...this.#tables.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
  }

  table(name: string): TableStore | undefined {
    return this.#tables.get(name);
  }

  get rules(): Rules | undefined {
    return this.#rules;
  }

  /** Puts the rules of an entry or a snapshot in force. Throws `QUORATE_VERSION_UNKNOWN` if this program is too old for them. */
  enforce(data: Data): void {
    const rules = data as unknown as Rules; // written by `rulesOf` on the leader; callers cannot propose them
    const inForce = new Set<string>();
    for (const [name, { version, commands }] of Object.entries(rules.definitions)) {
      for (const path of commands.map((command) => interned(`${name}.${command}`))) {
        if (!this.commands.has(path)) throw versionUnknown(`the command ${path}`);
        inForce.add(path);
      }
      const known = this.#state[name]?.version ?? version;
      if (version > known)
        throw versionUnknown(`version ${version} of "${name}" (this program has version ${known})`);
    }
    this.#rules = rules;
    this.#inForce = inForce;
    this.answers.limits = rules.limits;
    this.journal.maxSizeBytes = rules.limits.maxStateBytes;
  }

  /** Returns true if callers may use a command. Before the first rules, all are. */
  isInForce(path: string): boolean {
    return this.#inForce?.has(path) ?? true;
  }

  /** The facts that a command or query of a definition gets. */
  contextOf(definition: string): Context {
    const version = this.#rules?.definitions[definition]?.version ?? 1;
    return { now: this.now, term: this.term, termMs: this.termMs, index: this.index, version };
  }

  /** Runs `onRestore` of the definitions in force. If one throws, the server stops: it must not continue as if nothing was lost. */
  runRestoreHooks(restoredAt: number): void {
    const { journal } = this;
    const { maxSizeBytes } = journal;
    journal.maxSizeBytes = Number.POSITIVE_INFINITY;
    journal.begin();
    for (const name of Object.keys(this.#rules?.definitions ?? {}).toSorted()) {
      const definition = this.#state[name];
      definition?.onRestore?.(this.#open(definition.tables), restoredAt, this.contextOf(name));
    }
    journal.commit();
    journal.maxSizeBytes = maxSizeBytes;
  }

  #bind(kind: "commands" | "queries"): ReadonlyMap<string, BoundFunction> {
    const bound = new Map<string, BoundFunction>();
    for (const [definition, { tables: declared, [kind]: functions }] of Object.entries(
      this.#state,
    )) {
      const tables = this.#open(declared);
      // The definition has checked these types: its functions get the tables that it names, and the input that callers give.
      for (const [name, run] of Object.entries(
        functions as Readonly<Record<string, BoundFunction["run"]>>,
      )) {
        bound.set(interned(`${definition}.${name}`), { run, tables, definition });
      }
    }
    return bound;
  }

  #open(tables: Tables): Stores {
    const opened = Object.entries(tables).map(([name, table]) => {
      const store = this.#tables.get(table.name) ?? new TableStore(table.name, this.journal);
      this.#tables.set(table.name, store);
      return [name, store] as const;
    });
    return Object.fromEntries(opened);
  }
}

/** Throws `QUORATE_STATE_INVALID` unless the state consists of definitions, and the names of tables, commands and queries are unambiguous. */
export function checkState(state: State): void {
  const hint = "name each definition, as in { counters: defineState(…) }";
  check(shape.recordOf(definitionShape), {
    name: "state",
    value: state,
    hint,
    code: "QUORATE_STATE_INVALID",
  });
  const owners = new Map<string, Tables[string]>();
  for (const [name, { tables, commands, queries }] of Object.entries(state)) {
    for (const each of [name, ...Object.keys(commands), ...Object.keys(queries)]) {
      if (each === "" || each.includes("."))
        throw invalid(`"${each}" in definition "${name}" is empty or has a dot`);
    }
    for (const table of Object.values(tables)) {
      const owner = owners.get(table.name) ?? table;
      if (owner !== table) throw invalid(`two different tables are called "${table.name}"`);
      owners.set(table.name, table);
    }
  }
}

/** The error that stops a server which is too old for the log or a snapshot. */
export function versionUnknown(missing: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_VERSION_UNKNOWN",
    message: `the replicated state needs ${missing}, which this program does not have`,
    hint: "start the latest version of the program on this server; it continues where it stopped",
  });
}

function invalid(problem: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message: `the state cannot be used: ${problem}`,
    hint: "names identify tables, commands and queries in the log and in snapshots: give each one of its own",
  });
}
