// Places an order using an ordinary Drizzle transaction, which works on any node.

import { retryIfLost } from "@quorate/sqlite";
import { eq } from "drizzle-orm";
import type { LibSQLDatabase } from "drizzle-orm/libsql";
import { isQuorateError, type QuorateError } from "quorate";
import { orders, stock } from "./schema.ts";

type NewOrder = typeof orders.$inferInsert;
type Order = typeof orders.$inferSelect;

/**
 * Resolves with the order once a majority of nodes have it on disk, or with undefined if the item
 * is sold out.
 */
export function placeOrder(orm: LibSQLDatabase, order: NewOrder): Promise<Order | undefined> {
  // A leader change rolls back any open transactions. They haven't had any effect, so they're safe
  // to retry.
  return retryIfLost(() => takeFromStock(orm, order), { retries: 4 });
}

function takeFromStock(orm: LibSQLDatabase, order: NewOrder): Promise<Order | undefined> {
  const isOrdered = eq(stock.item, order.item);
  return orm.transaction(async (tx) => {
    // No other node can write between this read and the commit, so an item can't be sold twice.
    const shelf = await tx.select().from(stock).where(isOrdered).get();
    if (shelf === undefined || shelf.remaining < order.quantity) return undefined;
    const remaining = shelf.remaining - order.quantity;
    await tx.update(stock).set({ remaining }).where(isOrdered);
    return tx.insert(orders).values(order).returning().get();
  });
}

/** Finds the underlying database error, which Drizzle wraps in one of its own. */
export function quorateErrorOf(error: unknown): QuorateError | undefined {
  if (isQuorateError(error)) return error;
  return error instanceof Error ? quorateErrorOf(error.cause) : undefined;
}
