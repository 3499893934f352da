// The tables of the shop: for Drizzle, and as the SQL that creates them.

import { integer, sqliteTable, text } from "drizzle-orm/sqlite-core";

export const stock = sqliteTable("stock", {
  item: text().primaryKey(),
  delivered: integer().notNull(),
  remaining: integer().notNull(),
});

export const orders = sqliteTable("orders", {
  // No id is given twice, so restored orders do not collide with new orders.
  id: integer().primaryKey({ autoIncrement: true }),
  customer: text().notNull(),
  item: text()
    .notNull()
    .references(() => stock.item),
  quantity: integer().notNull(),
});

/** Add new steps at the end. A step that has run must stay as it is. */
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
