// Runs the same code on this driver and on the real better-sqlite3.
//
// The tests call the default export `Database`, as applications do. An exported type has that name
// too, so `.oxlintrc.json` disables `no-named-as-default` for this folder.

import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import Database from "../../src/index.ts";

const require = createRequire(import.meta.url);
const Original: typeof Database = require("better-sqlite3");

/** A driver, and the file of its database. */
export type Side = { readonly Driver: typeof Database; readonly file: string };

/** Returns both drivers. A connection stays open, so that the node starts only once. */
export function newPair(): { readonly ours: Side; readonly real: Side; readonly folder: string } {
  const folder = mkdtempSync(join(tmpdir(), "quorate-driver-"));
  const ours = { Driver: Database, file: join(folder, "ours.db") };
  const real = { Driver: Original, file: join(folder, "real.db") };
  const lasting = [ours, real].map((side) => connect(side));
  for (const db of lasting) db.pragma("journal_mode = wal");
  afterAll(() => {
    for (const db of lasting) db.close();
    rmSync(folder, { recursive: true });
  });
  return { ours, real, folder };
}

/** The real driver would block for its timeout before it reports a locked database. */
export function connect({ Driver, file }: Side, options: Database.Options = {}): Database {
  return new Driver(file, { timeout: 0, ...options });
}

/** Returns the result of `run`, or the class, the code and the message of its error. */
export function completionOf(run: () => unknown): { result?: unknown; error?: string } {
  try {
    return { result: run() };
  } catch (error) {
    const { name, code = "", message } = Object(error);
    return { error: `${name} ${code} ${message}` };
  }
}
