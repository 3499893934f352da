// The main module of a `Program`. It loads better-sqlite3, and runs the functions of its test.

import { createRequire } from "node:module";
import { resolve } from "node:path";
import { runInThisContext } from "node:vm";
import type Database from "../../src/index.ts";

/** `db` is a connection to shop.db, which is opened at its first use. */
export type Scope = { readonly Database: typeof Database; readonly db: Database };

let connection: Database | undefined;
const scope: Scope = {
  Database: createRequire(resolve("app.js"))("better-sqlite3"),
  get db() {
    connection ??= new scope.Database("shop.db");
    return connection;
  },
};

process.on("message", (message) => void respond(Object(message)));

async function respond({ source, args }: { source: string; args: unknown[] }): Promise<void> {
  try {
    process.send?.({ result: await runInThisContext(source)(scope, ...args) });
  } catch (error) {
    process.send?.({ failure: { ...Object(error), message: String(error) } });
  }
}
