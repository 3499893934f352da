// Lets reads call the functions that the application registered with `function` or `aggregate`.
//
// A read runs on the local node while the application waits, so it can call back into the
// application thread. A write runs on the leader, which may be another process. We never give the
// writer these proxies, even when this node is the leader, because the application would then
// appear to work until the first failover.

import { randomInt } from "node:crypto";
import type { DatabaseSync, SQLOutputValue } from "node:sqlite";
import { isDeepStrictEqual } from "node:util";
import { messageOf } from "@quorate/contracts";
import { RecordedSetup, type Setup, type SetupStep } from "@quorate/sqlite/internal";
import { rejection } from "../failures.ts";
import type { FunctionTraits } from "../protocol.ts";
import { Callbacks } from "./callbacks.ts";
import { functionsOfTrigger } from "./trigger-calls.ts";

type Inventory = {
  /** The names of all the functions that writes can call. */
  readonly onLeader: ReadonlySet<string>;
  readonly builtIn: ReadonlySet<string>;
  /**
   * The functions and extensions added by the user's `setup`, which are available on every node.
   */
  readonly functions: ReadonlySet<string>;
  readonly extensions: ReadonlySet<string>;
};

const SETUP_HINT = "register it in the `setup` option, in your QUORATE_OPTIONS_FILE module";

export class FunctionProxies {
  readonly #usersSetup: Setup | undefined;
  readonly #proxies = new Map<string, FunctionTraits>();
  readonly #readers = new Set<DatabaseSync>();
  #inventory: Inventory | undefined;
  #recorded: { readonly steps: readonly SetupStep[] | undefined } | undefined;
  /**
   * Start from a random accumulator ID, so that a read that's retried after a takeover doesn't add
   * to the totals from its first attempt.
   */
  #lastGroup = randomInt(2 ** 47);

  constructor(usersSetup: Setup | undefined) {
    this.#usersSetup = usersSetup;
  }

  /** The `setup` option to pass to the node. It adds the proxies, then runs the user's `setup`. */
  readonly setup: Setup = (connection, role) => {
    if (role === "reader") {
      this.#forgetClosedReaders();
      this.#readers.add(connection);
      for (const [name, traits] of this.#proxies) this.#register(connection, name, traits);
    }
    return this.#usersSetup?.(connection);
  };

  /**
   * A recording of the calls that `setup` makes, for local reads to replay. Undefined if they can't
   * be recorded.
   */
  get steps(): readonly SetupStep[] | undefined {
    this.#recorded ??= { steps: this.#record() };
    return this.#recorded.steps;
  }

  /** Registers a proxy for an application function. Returns true if this changed `steps`. */
  add(name: string, traits: FunctionTraits): boolean {
    const { builtIn, functions } = this.#takeInventory();
    if (functions.has(name)) return false;
    if (builtIn.has(name)) {
      const message = `can't override ${name}(), because writes would still use SQLite's built-in version`;
      throw rejection("QUORATE_SQL_REJECTED", message, SETUP_HINT);
    }
    const isNew = !isDeepStrictEqual(this.#proxies.get(name), traits);
    if (isNew) this.#recorded = undefined;
    this.#proxies.set(name, traits);
    this.#forgetClosedReaders();
    for (const reader of this.#readers) this.#register(reader, name, traits);
    return isNew;
  }

  /**
   * Rejects a new trigger that calls a function the leader doesn't have, since every write to its
   * table would fail. We reject any unknown function, not just registered ones, because an
   * application may register its functions after running its migrations.
   */
  checkTrigger(sql: string): void {
    for (const name of functionsOfTrigger(sql)) {
      if (this.#takeInventory().onLeader.has(name)) continue;
      const message = `a trigger can't call ${name}(), because that function isn't defined on the leader`;
      throw rejection("QUORATE_SQL_REJECTED", message, SETUP_HINT);
    }
  }

  hasExtension(path: string): boolean {
    return this.#takeInventory().extensions.has(path);
  }

  #record(): readonly SetupStep[] | undefined {
    try {
      const { steps } = new RecordedSetup((connection) => {
        for (const [name, traits] of this.#proxies) this.#register(connection, name, traits);
        this.#usersSetup?.(connection);
      });
      return steps;
    } catch {
      return undefined;
    }
  }

  #register(reader: DatabaseSync, name: string, { kind, isDirectOnly }: FunctionTraits): void {
    const options = { varargs: true, useBigIntArguments: true, directOnly: isDirectOnly };
    if (kind === "scalar") {
      reader.function(name, options, (...args) =>
        Callbacks.call({ name, step: "call", group: 0, args }),
      );
      return;
    }
    // The accumulator stays on the application thread, and SQLite only holds its ID.
    const stepOf =
      (step: "step" | "inverse") =>
      (group: number, ...args: SQLOutputValue[]) => {
        Callbacks.call({ name, step, group, args });
        return group;
      };
    reader.aggregate<number>(name, {
      ...options,
      start: () => ++this.#lastGroup,
      step: stepOf("step"),
      ...(kind === "window" && { inverse: stepOf("inverse") }),
      result: (group) => Callbacks.call({ name, step: "result", group, args: [] }),
    });
  }

  #forgetClosedReaders(): void {
    for (const reader of this.#readers) {
      if (!reader.isOpen) this.#readers.delete(reader);
    }
  }

  #takeInventory(): Inventory {
    this.#inventory ??= inventoryOf(this.#usersSetup);
    return this.#inventory;
  }
}

/**
 * Replaces a "no such function" error with a more helpful one if the function is in `names`. We
 * have to match on the message because SQLite has no specific code for this error.
 */
export function explainMissing(error: unknown, names: ReadonlySet<string>): unknown {
  const name = /(?:no such|unknown) function: (\w+)/.exec(messageOf(error))?.[1] ?? "";
  const isMissing = names.has(name.toLowerCase()) && Object(error).outcome === "none";
  return isMissing ? functionInTransaction(`${name}()`) : error;
}

export function functionInTransaction(name = "a user-defined function"): Error {
  const message = `${name} can only be used in reads, not in a write or immediate transaction`;
  return rejection("QUORATE_SQL_REJECTED", message, SETUP_HINT);
}

/** Runs `setup` against an empty database to find out which functions and extensions it adds. */
function inventoryOf(setup: Setup | undefined): Inventory {
  const sqlite = process.getBuiltinModule("node:sqlite");
  using scratch = new sqlite.DatabaseSync(":memory:", { allowExtension: true });
  const list = () => scratch.prepare("pragma function_list").all();
  const before = list();
  const extensions = new Set<string>();
  const load = scratch.loadExtension.bind(scratch);
  scratch.loadExtension = (path, ...rest) => {
    extensions.add(path);
    load(path, ...rest);
  };
  setup?.(scratch);
  const known = new Set(before.map((row) => JSON.stringify(row)));
  const added = list().filter((row) => !known.has(JSON.stringify(row)));
  const namesOf = (rows: typeof before) => new Set(rows.map((row) => String(row["name"])));
  const builtIn = namesOf(before.filter((row) => row["builtin"] === 1));
  return { onLeader: namesOf(list()), builtIn, functions: namesOf(added), extensions };
}
