// Defines the schema twice: as Drizzle tables for queries, and as the SQL migrations that create
// them.

import { sql } from "drizzle-orm";
import { sqliteTable, text } from "drizzle-orm/sqlite-core";

export const bookings = sqliteTable("bookings", {
  seat: text().primaryKey(),
  guest: text().notNull(),
  bookedAt: text("booked_at").notNull().default(sql`current_timestamp`),
});

/** To change the schema, append a new migration. Never edit one that has already run. */
export const migrations = [
  `create table bookings (
     seat text primary key,
     guest text not null,
     booked_at text not null default current_timestamp
   ) strict;
   create index bookings_of_guest on bookings (guest);`,
];
