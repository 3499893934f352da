// The flag pragmas of one shared connection. Each call sets those of its session, and puts back
// those of the previous caller.

import type { SessionState, Value } from "./statement.ts";

type RunOwn = (sql: string) => Value[][];

export class Flags {
  readonly #runOwn: RunOwn;
  /** The values after `setup`. */
  readonly #usual = new Map<string, boolean>();
  readonly #changed = new Set<string>();

  constructor(runOwn: RunOwn) {
    this.#runOwn = runOwn;
  }

  isOn(name: string): boolean {
    const usual = this.#usual.get(name) ?? this.#runOwn(`pragma ${name}`)[0]?.[0] === 1n;
    this.#usual.set(name, usual);
    return usual !== this.#changed.has(name);
  }

  /** Returns true if a flag has changed. */
  adopt(wanted: SessionState["flags"] | undefined, isInTransaction: boolean): boolean {
    if (wanted === undefined && this.#changed.size === 0) return false;
    let hasChanged = false;
    for (const name of new Set([...this.#changed, ...Object.keys(wanted ?? {})])) {
      // SQLite would ignore the pragma.
      if (name === "foreign_keys" && isInTransaction) continue;
      const isOn = this.isOn(name);
      if (isOn === (wanted?.[name] ?? this.#usual.get(name))) continue;
      this.#runOwn(`pragma ${name} = ${Number(!isOn)}`);
      if (!this.#changed.delete(name)) this.#changed.add(name);
      hasChanged = true;
    }
    return hasChanged;
  }
}
