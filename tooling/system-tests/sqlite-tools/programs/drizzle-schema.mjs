// The schema shared by both Drizzle programs, and a helper that generates migrations for it with
// drizzle-kit.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { integer, sqliteTable, text } from "drizzle-orm/sqlite-core";

export const author = sqliteTable("author", {
  id: integer().primaryKey(),
  name: process.env.NAME_IS_REQUIRED === "true" ? text().notNull() : text(),
});

export const book = sqliteTable("book", {
  id: integer().primaryKey(),
  title: text().unique(),
  authorId: integer().references(() => author.id, { onDelete: "cascade" }),
});

/** Generates the next migration and returns the options to pass to `migrate`. */
export function generate({ nameIsRequired }) {
  const kit = join(import.meta.dirname, "../node_modules/drizzle-kit/bin.cjs");
  const flags = ["--dialect=sqlite", `--schema=${import.meta.filename}`, "--out=drizzle"];
  const env = { ...process.env, NAME_IS_REQUIRED: String(nameIsRequired) };
  execFileSync(process.execPath, [kit, "generate", ...flags], { env });
  return { migrationsFolder: "drizzle" };
}
