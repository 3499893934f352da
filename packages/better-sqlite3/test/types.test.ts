// A program that compiles with `@types/better-sqlite3` compiles with this package too.

import { expectTypeOf, test } from "vitest";
import type Database from "../src/index.ts";
import type * as named from "../src/index.ts";

test("each type has its name in the namespace, and as an import", () => {
  expectTypeOf<Database.AggregateOptions>().toEqualTypeOf<named.AggregateOptions>();
  expectTypeOf<Database.BackupMetadata>().toEqualTypeOf<named.BackupMetadata>();
  expectTypeOf<Database.BackupOptions>().toEqualTypeOf<named.BackupOptions>();
  expectTypeOf<Database.ColumnDefinition>().toEqualTypeOf<named.ColumnDefinition>();
  expectTypeOf<Database.Database>().toEqualTypeOf<named.Database>();
  expectTypeOf<Database.Options>().toEqualTypeOf<named.Options>();
  expectTypeOf<Database.PragmaOptions>().toEqualTypeOf<named.PragmaOptions>();
  expectTypeOf<Database.RegistrationOptions>().toEqualTypeOf<named.RegistrationOptions>();
  expectTypeOf<Database.RunResult>().toEqualTypeOf<named.RunResult>();
  expectTypeOf<Database.SerializeOptions>().toEqualTypeOf<named.SerializeOptions>();
  expectTypeOf<Database.SqliteError>().toEqualTypeOf<named.SqliteError>();
  expectTypeOf<Database.Statement>().toEqualTypeOf<named.Statement>();
  expectTypeOf<Database.Transaction>().toEqualTypeOf<named.Transaction>();
});

test("options can be assigned, and the parameters of a function need no types", () => {
  const program = (db: Database, options: Database.Options, pragma: Database.PragmaOptions) => {
    options.readonly = true;
    db.pragma("user_version", pragma);
    db.function("shout", (text) => text.toUpperCase());
    db.aggregate("letters", { start: 0, step: (total, text) => total + text.length });
    return db.backup("copy.db", { progress: ({ totalPages }) => totalPages });
  };

  expectTypeOf(program).returns.resolves.toEqualTypeOf<Database.BackupMetadata>();
});
