// The real Drizzle on a follower: with the client in the process, and with libsql's own over Hrana.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { eq, relations } from "drizzle-orm";
import { drizzle } from "drizzle-orm/libsql";
import { migrate } from "drizzle-orm/libsql/migrator";
import { blob, integer, sqliteTable, text } from "drizzle-orm/sqlite-core";
import { describe, expect, it } from "vitest";
import type { Database } from "../../src/database.ts";
import { libsql } from "../../src/libsql/index.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const users = sqliteTable("users", {
  id: integer().primaryKey(),
  name: text().notNull(),
  isAdmin: integer({ mode: "boolean" }),
  seen: integer({ mode: "timestamp_ms" }),
  photo: blob({ mode: "buffer" }),
});
const posts = sqliteTable("posts", { user: integer(), title: text() });
const schema = {
  users,
  posts,
  ofUsers: relations(users, ({ many }) => ({ posts: many(posts) })),
  ofPosts: relations(posts, ({ one }) => ({
    author: one(users, { fields: [posts.user], references: [users.id] }),
  })),
};

const columns = "id integer primary key, name text, isAdmin integer, seen integer, photo blob";
const create = [
  `CREATE TABLE users (${columns});`,
  "CREATE TABLE posts (user integer REFERENCES users ON DELETE cascade, title text);",
  "INSERT INTO users (name) VALUES ('ada');",
  "INSERT INTO posts VALUES (1, 'first');",
];
/** In the form of drizzle-kit. The last statement shows whether the migration runs twice. */
const rebuild = [
  "PRAGMA foreign_keys=OFF;",
  `CREATE TABLE __new_users (${columns}, check (name <> ''));`,
  "INSERT INTO __new_users SELECT * FROM users;",
  "DROP TABLE users;",
  "ALTER TABLE __new_users RENAME TO users;",
  "PRAGMA foreign_keys=ON;",
  "UPDATE posts SET title = title || '!';",
];

describe.each(["in the process", "over Hrana"])("Drizzle %s", (way) => {
  async function ormOf(db: Database) {
    const client =
      way === "over Hrana" ? (await HranaService.start(db)).client("write") : libsql(db);
    return drizzle({ client, schema });
  }

  async function start() {
    const cluster = await VirtualCluster.start();
    const orm = await ormOf(cluster.follower);
    await cluster.settle(migrate(orm, folderWith(create)));
    return { cluster, orm };
  }

  it("runs queries, relational queries and batches", async () => {
    const { cluster, orm } = await start();
    const bob = { name: "bob", isAdmin: true, seen: new Date(1e12), photo: Buffer.of(1, 2) };

    const inserted = await cluster.settle(orm.insert(users).values(bob).returning().execute());
    const [, found] = await cluster.settle(
      orm.batch([
        orm.insert(posts).values({ user: 2, title: "second" }),
        orm.query.users.findFirst({ where: eq(users.name, "bob"), with: { posts: true } }),
      ]),
    );

    expect(inserted).toEqual([{ id: 2, ...bob }]);
    expect(found).toEqual({ id: 2, ...bob, posts: [{ user: 2, title: "second" }] });
  });

  it("rolls back a nested transaction, and commits the outer one", async () => {
    const { cluster, orm } = await start();

    const committing = orm.transaction(async (tx) => {
      await tx.insert(users).values({ name: "bob" });
      const nested = tx.transaction(async (inner) => {
        await inner.insert(users).values({ name: "eve" });
        inner.rollback();
      });
      await expect(nested).rejects.toThrow("Rollback");
      await tx.transaction((inner) => inner.insert(users).values({ name: "joe" }));
    });
    await cluster.settle(committing);

    const names = await cluster.settle(cluster.leader.sql`select name from users`);
    expect(names).toEqual([{ name: "ada" }, { name: "bob" }, { name: "joe" }]);
  });

  it("keeps the child rows of a table that its migrator rebuilds, and cascades later", async () => {
    const { cluster, orm } = await start();

    await cluster.settle(migrate(orm, folderWith(create, rebuild)));

    expect(await cluster.settle(orm.$count(posts).then(Number))).toBe(1);
    await cluster.settle(orm.delete(users).execute());
    expect(await cluster.settle(orm.$count(posts).then(Number))).toBe(0);
  });

  it.each([
    ["the same release", [2, 2, 2]],
    ["different releases", [1, 2, 2]],
  ])("applies each migration once if three nodes of %s start together", async (_name, counts) => {
    const cluster = await VirtualCluster.start();
    const { leader } = cluster;
    const others = [...cluster.running.values()].filter((db) => db !== leader);
    const orms = await Promise.all([leader, ...others].map(ormOf));
    const folders = counts.map((count) => folderWith(...[create, rebuild].slice(0, count)));

    await cluster.settle(Promise.all(orms.map((orm, at) => migrate(orm, folders[at] as never))));

    const state = leader.sql`select title, (select count(*) from __drizzle_migrations) n from posts`;
    expect(await cluster.settle(state)).toEqual([{ title: "first!", n: 2 }]);
    await expectEqualFiles(cluster);
  });
});

function folderWith(...migrations: readonly (readonly string[])[]): { migrationsFolder: string } {
  const migrationsFolder = temporaryDirectory();
  const entries = migrations.map((statements, idx) => {
    writeFileSync(
      join(migrationsFolder, `${idx}.sql`),
      statements.join("--> statement-breakpoint\n"),
    );
    return { idx, tag: String(idx), when: 1_700_000_000_000 + idx, breakpoints: true };
  });
  mkdirSync(join(migrationsFolder, "meta"));
  writeFileSync(join(migrationsFolder, "meta", "_journal.json"), JSON.stringify({ entries }));
  return { migrationsFolder };
}
