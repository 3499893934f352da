// Places an order, in an ordinary transaction of Drizzle. It works on every node.

import { retryIfLost } from "@quorate/sqlite";
import { eq } from "drizzle-orm";
import type { LibSQLDatabase } from "drizzle-orm/libsql";
import { isQuorateError, type QuorateError } from "quorate";
import { orders, stock } from "./schema.ts";

type NewOrder = typeof orders.$inferInsert;
type Order = typeof orders.$inferSelect;

/** Resolves with the order when a majority has it on disk, or with undefined if it is sold out. */
export function placeOrder(orm: LibSQLDatabase, order: NewOrder): Promise<Order | undefined> {
  // A new leader rolls back the open transactions. They had no effect, so they can run again.
  return retryIfLost(() => takeFromStock(orm, order), { retries: 4 });
}

function takeFromStock(orm: LibSQLDatabase, order: NewOrder): Promise<Order | undefined> {
  const isOrdered = eq(stock.item, order.item);
  return orm.transaction(async (tx) => {
    // No node can write between this read and the commit, so nothing is sold twice.
    const shelf = await tx.select().from(stock).where(isOrdered).get();
    if (shelf === undefined || shelf.remaining < order.quantity) return undefined;
    const remaining = shelf.remaining - order.quantity;
    await tx.update(stock).set({ remaining }).where(isOrdered);
    return tx.insert(orders).values(order).returning().get();
  });
}

/** Finds the error of the database. Drizzle wraps it in an error of its own. */
export function quorateErrorOf(error: unknown): QuorateError | undefined {
  if (isQuorateError(error)) return error;
  return error instanceof Error ? quorateErrorOf(error.cause) : undefined;
}
