// Implements the `@libsql/client` API for an in-process database, so that it can be used as a
// drop-in replacement with Drizzle, Kysely and other tools.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { State } from "@quorate/state";
import { type Database, databaseSchema } from "../database.ts";
import { LibsqlClient } from "./client.ts";
import type { Client, IntMode } from "./types.ts";

export type { LibsqlError } from "./errors.ts";
export type {
  Client,
  InArgs,
  InStatement,
  IntMode,
  InValue,
  ResultSet,
  Row,
  Transaction,
  TransactionMode,
  Value,
} from "./types.ts";

export type LibsqlOptions = {
  /** The JavaScript type used for INTEGER values in results. Defaults to `number`. */
  readonly intMode?: IntMode | undefined;
};

const optionsSchema = schema.exactObject<LibsqlOptions>({
  intMode: schema.optional(schema.oneOf("number", "bigint", "string")),
});

/**
 * Returns a client that's compatible with `@libsql/client`. It works on any node and has the same
 * guarantees as the underlying database. Closing the client doesn't close the database.
 *
 * @example
 * const orm = drizzle({ client: libsql(db) });
 */
export function libsql<S extends State>(db: Database<S>, options: LibsqlOptions = {}): Client {
  checkArgument(databaseSchema, "db", db);
  checkArgument(optionsSchema, "options", options);
  return new LibsqlClient(db.router, options.intMode ?? "number");
}
