// Cancel an order that is not paid in time. The timer is a record, so it survives restarts and
// failovers. One command deletes it and cancels the order, so it fires once, without a lock.

import { setTimeout as pause } from "node:timers/promises";
import { defineState, type ReadableTable, rejection, start, type StateNode, table } from "quorate";

/** Keys are sorted as strings. With equal lengths, the earliest time comes first. */
const sortable = (timeMs: number) => String(Math.ceil(timeMs)).padStart(16, "0");

/** Returns at most 100 timers, so that a backlog does not block other calls. */
function dueTimers(timers: ReadableTable<string>, nowMs: number) {
  return timers.page({ limit: 100 }).entries.filter(([key]) => key < sortable(nowMs + 1));
}

export const shop = defineState({
  tables: {
    orders: table<"open" | "paid" | "cancelled">("orders"),
    /** The key is `TIME/ORDER`, and the value is the id of the order. */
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
    /** Runs on the leader, so only the leader's clock decides that a timer is due. */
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

/** Fires due timers until the node stops. Every node runs it. */
export async function runTimers(node: StateNode<{ shop: typeof shop }>): Promise<void> {
  while (!node.signal.aborted) {
    try {
      // A stale read is local: while no timer is due, nothing is sent or written.
      const isDue = await node.read.shop.isDue({ consistency: "stale" });
      const fired = isDue ? await node.call.shop.fire(undefined) : 0;
      if (fired > 0) continue;
    } catch (error) {
      if (!node.signal.aborted) console.error("The timers wait:", error);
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
