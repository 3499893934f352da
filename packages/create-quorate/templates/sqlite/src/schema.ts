// The tables: for Drizzle, and as the SQL that creates them.

import { sql } from "drizzle-orm";
import { sqliteTable, text } from "drizzle-orm/sqlite-core";

export const bookings = sqliteTable("bookings", {
  seat: text().primaryKey(),
  guest: text().notNull(),
  bookedAt: text("booked_at").notNull().default(sql`current_timestamp`),
});

/** Add new steps at the end. A step that has run must stay as it is. */
export const migrations = [
  `create table bookings (
     seat text primary key,
     guest text not null,
     booked_at text not null default current_timestamp
   ) strict;
   create index bookings_of_guest on bookings (guest);`,
];
