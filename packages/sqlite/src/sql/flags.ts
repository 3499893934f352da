// Tracks the boolean pragmas on a shared connection. Each call applies the flags from its own
// session and reverts any that the previous caller changed.

import type { SessionState, Value } from "./statement.ts";

type RunOwn = (sql: string) => Value[][];

export class Flags {
  readonly #runInternal: RunOwn;
  /** Each flag's default value, as it was after `setup` ran. */
  readonly #usual = new Map<string, boolean>();
  readonly #changed = new Set<string>();

  constructor(runInternal: RunOwn) {
    this.#runInternal = runInternal;
  }

  isOn(name: string): boolean {
    const usual = this.#usual.getOrInsertComputed(
      name,
      () => this.#runInternal(`pragma ${name}`)[0]?.[0] === 1n,
    );
    return usual !== this.#changed.has(name);
  }

  /** Applies a session's flags to the connection. Returns true if any flag changed. */
  adopt(wanted: SessionState["flags"] | undefined, isInTransaction: boolean): boolean {
    if (wanted === undefined && this.#changed.size === 0) return false;
    let hasChanged = false;
    for (const name of new Set([...this.#changed, ...Object.keys(wanted ?? {})])) {
      // SQLite ignores changes to `foreign_keys` inside a transaction.
      if (name === "foreign_keys" && isInTransaction) continue;
      const isOn = this.isOn(name);
      if (isOn === (wanted?.[name] ?? this.#usual.get(name))) continue;
      this.#runInternal(`pragma ${name} = ${Number(!isOn)}`);
      if (!this.#changed.delete(name)) this.#changed.add(name);
      hasChanged = true;
    }
    return hasChanged;
  }
}
