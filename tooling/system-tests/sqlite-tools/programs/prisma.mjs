// Exercises Prisma Client, either through the driver or over Hrana. `prisma migrate` opens the
// database file from a native binary and so can't reach a cluster, which is why the migration
// statements are run through the client instead.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3";
import { PrismaLibSql } from "@prisma/adapter-libsql";

// The project also has Prisma 8, whose `prisma` command can't generate this client.
const command = join(import.meta.dirname, "../node_modules/.bin/prisma7");
execFileSync(command, ["generate", "--schema=schema.prisma"], {
  cwd: import.meta.dirname,
  // Use a dummy schema engine path. Otherwise `generate` downloads the engine despite never using
  // it.
  env: { ...process.env, PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, CHECKPOINT_DISABLE: "1" },
});
const { PrismaClient } = await import("./prisma-client/client.ts");

const url = process.env.HRANA_URL;
const prisma = new PrismaClient({
  adapter: url ? new PrismaLibSql({ url }) : new PrismaBetterSqlite3({ url: "file:app.db" }),
  // Use long timeouts, because a transaction may have to wait for an election.
  transactionOptions: { maxWait: 120_000, timeout: 120_000 },
});
await prisma.$connect();

async function runAll(statements) {
  for (const statement of statements) await prisma.$executeRawUnsafe(statement);
}

export function createSchema() {
  return runAll([
    "create table author (id integer not null primary key autoincrement, name text)",
    `create table book (
      id integer not null primary key autoincrement,
      title text not null unique,
      authorId integer not null references author (id) on delete cascade
    )`,
  ]);
}

export function changeColumn() {
  return runAll([
    "pragma defer_foreign_keys = on",
    "pragma foreign_keys = off",
    "create table new_author (id integer not null primary key autoincrement, name text not null)",
    "insert into new_author (id, name) select id, name from author",
    "drop table author",
    "alter table new_author rename to author",
    "pragma foreign_keys = on",
    "pragma defer_foreign_keys = off",
  ]);
}

export async function add({ name, title }) {
  await prisma.author.create({ data: { name, books: { create: { title } } } });
}

export async function list() {
  const books = await prisma.book.findMany({ include: { author: true } });
  return books.map(({ author, title }) => ({ name: author.name, title }));
}
