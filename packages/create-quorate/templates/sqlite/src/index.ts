// The service's business logic. It's ordinary Drizzle code, and it works on any node.

import { type Database, retryIfLost } from "@quorate/sqlite";
import { libsql } from "@quorate/sqlite/libsql";
import { eq } from "drizzle-orm";
import { drizzle, type LibSQLDatabase } from "drizzle-orm/libsql";
import { isQuorateError, type QuorateError } from "quorate";
import { bookings, migrations } from "./schema.ts";

type NewBooking = { readonly seat: string; readonly guest: string };
type Result = "BOOKED" | "SEAT_TAKEN" | "TOO_MANY_SEATS";

const MAX_SEATS_OF_GUEST = 4;

/**
 * Migrates the schema and returns a Drizzle client. It's safe for all nodes to call this at the
 * same time, because each migration only runs once.
 */
export async function prepare(db: Database): Promise<LibSQLDatabase> {
  await db.migrate(migrations);
  return drizzle({ client: libsql(db) });
}

/**
 * Looks up a booking. The query runs on this node's own copy of the database, but it's guaranteed
 * to see every booking that any node has confirmed.
 */
export function findBooking(orm: LibSQLDatabase, seat: string) {
  return orm.select().from(bookings).where(eq(bookings.seat, seat)).get();
}

/** Yields the latest bookings, then yields them again whenever a write on any node changes them. */
export function watchBookings(db: Database, signal: AbortSignal) {
  const latest = "select seat, guest from bookings order by rowid desc limit 100";
  return db.watch<NewBooking>(latest, [], { signal });
}

/**
 * Books a seat. A successful booking is on disk on a majority of nodes by the time this resolves.
 */
export function book(orm: LibSQLDatabase, booking: NewBooking): Promise<Result> {
  // A leader change rolls back any open transactions. They haven't had any effect, so it's safe to
  // retry them.
  return retryIfLost(() => takeSeat(orm, booking), { retries: 4 });
}

function takeSeat(orm: LibSQLDatabase, { seat, guest }: NewBooking): Promise<Result> {
  return orm.transaction(async (tx) => {
    // No other node can write until this transaction commits, so the count can't go stale.
    const seatsOfGuest = await tx.$count(bookings, eq(bookings.guest, guest));
    if (seatsOfGuest >= MAX_SEATS_OF_GUEST) return "TOO_MANY_SEATS";
    const inserted = await tx.insert(bookings).values({ seat, guest }).onConflictDoNothing();
    return inserted.rowsAffected === 1 ? "BOOKED" : "SEAT_TAKEN";
  });
}

/**
 * Finds the underlying Quorate error, if any. Drizzle wraps database errors in its own error type.
 */
export function quorateErrorOf(error: unknown): QuorateError | undefined {
  if (isQuorateError(error)) return error;
  return error instanceof Error ? quorateErrorOf(error.cause) : undefined;
}
