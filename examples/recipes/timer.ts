// Cancel orders that aren't paid in time. Timers are stored in a table, so they survive restarts
// and failovers. A single command both deletes the timer and cancels the order, so each timer fires
// exactly once without needing a lock.

import { setTimeout as pause } from "node:timers/promises";
import { defineState, type ReadableTable, rejection, start, type StateNode, table } from "quorate";

/** Keys sort as strings, so pad timestamps to a fixed width to keep them in chronological order. */
const sortable = (timeMs: number) => String(Math.ceil(timeMs)).padStart(16, "0");

/** Returns up to 100 due timers. The limit stops a large backlog from blocking other calls. */
function dueTimers(timers: ReadableTable<string>, nowMs: number) {
  return timers.page({ limit: 100 }).entries.filter(([key]) => key < sortable(nowMs + 1));
}

export const shop = defineState({
  tables: {
    orders: table<"open" | "paid" | "cancelled">("orders"),
    /** Maps `TIME/ORDER` to the order ID. */
    timers: table<string>("timers"),
  },
  commands: {
    order({ orders, timers }, { id, payWithinMs }: { id: string; payWithinMs: number }, { now }) {
      if (orders.has(id)) return rejection("ORDER_EXISTS");
      orders.set(id, "open");
      timers.set(`${sortable(now + payWithinMs)}/${id}`, id);
      return id;
    },
    pay({ orders }, id: string) {
      if (orders.get(id) !== "open") return rejection("ORDER_NOT_OPEN");
      orders.set(id, "paid");
      return id;
    },
    /** Commands run on the leader, so only the leader's clock determines when a timer is due. */
    fire({ orders, timers }, _input: undefined, { now }) {
      const due = dueTimers(timers, now);
      for (const [key, id] of due) {
        timers.delete(key);
        if (orders.get(id) === "open") orders.set(id, "cancelled");
      }
      return due.length;
    },
  },
  queries: {
    status: ({ orders }, id: string) => orders.get(id),
    isDue: ({ timers }, _input: undefined, { now }) => dueTimers(timers, now).length > 0,
  },
});

/** Fires timers as they become due, until the node stops. Run this on every node. */
export async function runTimers(node: StateNode<{ shop: typeof shop }>): Promise<void> {
  while (!node.signal.aborted) {
    try {
      // Poll with a stale read, which is served locally, to avoid network traffic and writes while
      // no timers are due.
      const isDue = await node.read.shop.isDue({ consistency: "stale" });
      const fired = isDue ? await node.call.shop.fire(undefined) : 0;
      if (fired > 0) continue;
    } catch (error) {
      if (!node.signal.aborted) console.error("Couldn't fire timers, will retry:", error);
    }
    await pause(100);
  }
}

if (import.meta.main) {
  const node = await start({ state: { shop }, data: ":memory:" });
  void runTimers(node);
  await node.call.shop.order({ id: "17", payWithinMs: 300 });
  for await (const status of node.watch.shop.status("17")) {
    if (status === "cancelled") break;
  }
  console.log("order 17 was cancelled");
  await node.close();
}
