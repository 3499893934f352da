// Exercises Drizzle through `libsql(db)`, using drizzle-kit migrations that rebuild a table.
import { openDatabase } from "@quorate/sqlite";
import { libsql } from "@quorate/sqlite/libsql";
import { eq } from "drizzle-orm";
import { drizzle } from "drizzle-orm/libsql";
import { migrate } from "drizzle-orm/libsql/migrator";
import { author, book, generate } from "./drizzle-schema.mjs";

const orm = drizzle({ client: libsql(await openDatabase()) });

export async function createSchema() {
  await migrate(orm, generate({ nameIsRequired: false }));
}

export async function changeColumn() {
  await migrate(orm, generate({ nameIsRequired: true }));
}

export async function add({ name, title }) {
  await orm.transaction(async (tx) => {
    const [{ id }] = await tx.insert(author).values({ name }).returning();
    await tx.insert(book).values({ title, authorId: id });
  });
}

export function list() {
  const books = orm.select({ name: author.name, title: book.title }).from(book);
  return books.innerJoin(author, eq(author.id, book.authorId));
}
