// Exercises Drizzle through the better-sqlite3 driver, using drizzle-kit migrations that rebuild a
// table.
import Database from "better-sqlite3";
import { eq } from "drizzle-orm";
import { drizzle } from "drizzle-orm/better-sqlite3";
import { migrate } from "drizzle-orm/better-sqlite3/migrator";
import { author, book, generate } from "./drizzle-schema.mjs";

const orm = drizzle({ client: new Database("app.db") });

export function createSchema() {
  migrate(orm, generate({ nameIsRequired: false }));
}

/**
 * On a plain SQLite file, this deletes all the books, because SQLite ignores the `foreign_keys`
 * pragma inside the migrator's transaction.
 */
export function changeColumn() {
  migrate(orm, generate({ nameIsRequired: true }));
}

export function add({ name, title }) {
  orm.transaction((tx) => {
    const { id } = tx.insert(author).values({ name }).returning().get();
    tx.insert(book).values({ title, authorId: id }).run();
  });
}

export function list() {
  const books = orm.select({ name: author.name, title: book.title }).from(book);
  return books.innerJoin(author, eq(author.id, book.authorId)).all();
}
