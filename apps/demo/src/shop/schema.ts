// The shop's tables, defined both as a Drizzle schema and as the SQL migrations that create them.

import { integer, sqliteTable, text } from "drizzle-orm/sqlite-core";

export const stock = sqliteTable("stock", {
  item: text().primaryKey(),
  delivered: integer().notNull(),
  remaining: integer().notNull(),
});

export const orders = sqliteTable("orders", {
  // Autoincrement never reuses an ID, so restored orders can't collide with new ones.
  id: integer().primaryKey({ autoIncrement: true }),
  customer: text().notNull(),
  item: text()
    .notNull()
    .references(() => stock.item),
  quantity: integer().notNull(),
});

/** Add new migrations at the end, and never change one that has already run. */
export const migrations = [
  `create table stock (
     item text primary key,
     delivered integer not null,
     remaining integer not null
   ) strict;
   create table orders (
     id integer primary key autoincrement,
     customer text not null,
     item text not null references stock (item),
     quantity integer not null
   ) strict;`,
  `insert into stock (item, delivered, remaining)
   values ('cake', 20, 20), ('coffee', 100000, 100000), ('tea', 100000, 100000);`,
];
