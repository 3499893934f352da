// The rules of the service, in ordinary Drizzle. They work on every node.

import { type Database, retryIfLost } from "@quorate/sqlite";
import { libsql } from "@quorate/sqlite/libsql";
import { eq } from "drizzle-orm";
import { drizzle, type LibSQLDatabase } from "drizzle-orm/libsql";
import { isQuorateError, type QuorateError } from "quorate";
import { bookings, migrations } from "./schema.ts";

type NewBooking = { readonly seat: string; readonly guest: string };
type Result = "BOOKED" | "SEAT_TAKEN" | "TOO_MANY_SEATS";

const MAX_SEATS_OF_GUEST = 4;

/** Updates the schema. All nodes may do that at the same moment: each step runs once. */
export async function prepare(db: Database): Promise<LibSQLDatabase> {
  await db.migrate(migrations);
  return drizzle({ client: libsql(db) });
}

/** Reads this node's own file, and sees every booking that any node has acknowledged. */
export function findBooking(orm: LibSQLDatabase, seat: string) {
  return orm.select().from(bookings).where(eq(bookings.seat, seat)).get();
}

/** Yields the latest bookings, and again whenever a write on any node has changed them. */
export function watchBookings(db: Database, signal: AbortSignal) {
  const latest = "select seat, guest from bookings order by rowid desc limit 100";
  return db.watch<NewBooking>(latest, [], { signal });
}

/** Resolves when a majority of the nodes has the booking on disk. */
export function book(orm: LibSQLDatabase, booking: NewBooking): Promise<Result> {
  // A new leader rolls back the open transactions. They had no effect, so they can run again.
  return retryIfLost(() => takeSeat(orm, booking), { retries: 4 });
}

function takeSeat(orm: LibSQLDatabase, { seat, guest }: NewBooking): Promise<Result> {
  return orm.transaction(async (tx) => {
    // No node can write between this read and the commit.
    const seatsOfGuest = await tx.$count(bookings, eq(bookings.guest, guest));
    if (seatsOfGuest >= MAX_SEATS_OF_GUEST) return "TOO_MANY_SEATS";
    const inserted = await tx.insert(bookings).values({ seat, guest }).onConflictDoNothing();
    return inserted.rowsAffected === 1 ? "BOOKED" : "SEAT_TAKEN";
  });
}

/** Finds the error of the database. Drizzle wraps it in an error of its own. */
export function quorateErrorOf(error: unknown): QuorateError | undefined {
  if (isQuorateError(error)) return error;
  return error instanceof Error ? quorateErrorOf(error.cause) : undefined;
}
