// The interface of `@libsql/client` for a database in this process. Drizzle, Kysely and other tools
// accept it in place of that client.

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
  /** The type of an INTEGER in a row. Default: `number`. */
  readonly intMode?: IntMode | undefined;
};

const optionsSchema = schema.exactObject<LibsqlOptions>({
  intMode: schema.optional(schema.oneOf("number", "bigint", "string")),
});

/**
 * Returns a client with the interface of `@libsql/client`. It works on every node, with the
 * guarantees of the database. Closing it does not close the database.
 *
 * @example
 * const orm = drizzle({ client: libsql(db) });
 */
export function libsql<S extends State>(db: Database<S>, options: LibsqlOptions = {}): Client {
  checkArgument(databaseSchema, "db", db);
  checkArgument(optionsSchema, "options", options);
  return new LibsqlClient(db.router, options.intMode ?? "number");
}
