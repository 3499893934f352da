// The applications that wrote the samples. You can adapt them to a change in the API, but don't
// change what they store, because the samples can't follow.

import { text } from "node:stream/consumers";
import type { CommittedCommand } from "@quorate/raft";
import { callersOf, Hono } from "@quorate/server/http";
import { defineState, locks, rejection, table } from "quorate";

export type Order = { readonly item: string; readonly count: number; readonly currency?: string };

export const shop = defineState({
  tables: {
    orders: table<Order>("orders"),
    values: table<{ readonly value: unknown }>("values"),
    carts: table<string>("carts"),
    /** Had records once, but is empty now. */
    outbox: table<string>("outbox"),
    /** Has never had any records. */
    refunds: table<number>("refunds"),
  },
  commands: {
    order({ orders }, { id, ...order }: Order & { readonly id: string }, { revision }) {
      if (orders.has(id)) return rejection("DUPLICATE_ORDER", { id });
      orders.set(id, order);
      return { id, revision };
    },
    cancel: ({ orders }, id: string) => orders.delete(id),
    put({ values }, { key, value }: { key: string; value: unknown }) {
      values.set(key, { value });
    },
    reserve({ carts }, { id, item, ttlMs }: { id: string; item: string; ttlMs: number }) {
      carts.set(id, item, { ttlMs });
    },
    enqueue: ({ outbox }, id: string) => outbox.set(id, "receipt"),
    dequeue: ({ outbox }, id: string) => outbox.delete(id),
  },
  queries: {
    all: (tables, _: undefined, { revision }) => ({
      revision,
      orders: [...tables.orders.entries()],
      values: [...tables.values.entries()],
      carts: [...tables.carts.entries()],
      outbox: [...tables.outbox.entries()],
      refunds: [...tables.refunds.entries()],
    }),
    orders: ({ orders }, prefix: string) => orders.page({ prefix }).entries,
    cartMs: ({ carts }, id: string) => carts.remainingMs(id),
  },
  migrations: {
    addCurrency: { table: "orders", each: (order) => ({ ...order, currency: "EUR" }) },
  },
});

export const shopState = { shop, locks: locks.state };

const { call } = callersOf({ shop });

/** Orders each item in a JSON body or form with its own call. */
export const shopRoutes = new Hono().post("/orders/:id", async (c) => {
  const isJson = c.req.header("content-type") === "application/json";
  const reading = isJson ? c.req.json() : c.req.parseBody({ all: true });
  const { items } = (await reading) as { readonly items: readonly string[] };
  const ordered = [];
  for (const item of items) {
    ordered.push(await call.shop.order({ id: `${c.req.param("id")}/${item}`, item, count: 1 }, c));
  }
  return c.json(ordered);
});

/** Tables that an earlier release of the shop declared. Their records are still in the samples. */
export const retired = defineState({
  tables: { coupons: table<number>("coupons"), banners: table<string>("banners") },
  commands: {
    addCoupon: ({ coupons }, code: string) => coupons.set(code, 10),
    addBanner: ({ banners }, id: string) => banners.set(id, "Sale"),
  },
  queries: { all: ({ coupons, banners }) => [...coupons.entries(), ...banners.entries()] },
});

/** A value of each kind that tables encode differently. */
export const values: Readonly<Record<string, unknown>> = {
  "": null,
  booleans: [true, false],
  integers: [0, 127, 128, 255, 256, 65_536, 2 ** 31, 2 ** 32, 2 ** 53 - 1],
  negatives: [-1, -32, -33, -129, -32_769, -(2 ** 31) - 1],
  fractions: [0.1, 1.5, 1e300, Infinity, -Infinity],
  bigints: [0n, 2n ** 63n - 1n, -(2n ** 63n)],
  strings: ["", "a".repeat(31), "b".repeat(32), "c".repeat(300), "Zoë", "\uFEFF订单 🛒\0"],
  bytes: [new Uint8Array(0), Uint8Array.from({ length: 300 }, (_, at) => at)],
  longArray: Array.from({ length: 20 }, (_, at) => at),
  wideObject: Object.fromEntries(Array.from({ length: 20 }, (_, at) => [`p${19 - at}`, at])),
  nested: JSON.parse('{"z":{"__proto__":[{}]},"a":[[]]}'),
  "ключ/🔑": "a key that isn't ASCII",
};

/** The cluster's time only passes while it runs, so nothing that lasts a day expires in a test. */
export const DAY_MS = 86_400_000;
export const stateLimits = { keyWindowMs: DAY_MS, sessionTimeoutMs: DAY_MS };

/** Byte order marks, comments and line endings are here because they affect the checksums. */
export const migrations: readonly string[] = [
  "create table customers (id integer primary key autoincrement, name text not null unique)",
  "\uFEFFcreate table orders (\r\n  id integer primary key, -- the order's number\r\n" +
    "  customer integer references customers, item text default 'two  spaces', price real,\r\n" +
    "  label blob\r\n);\r\n/* For the account page. */ CREATE INDEX by_customer ON orders (customer);",
  'create view "Übersicht" as select name, count(*) as orders from customers ' +
    "join orders on customer = customers.id group by name",
  "\uFEFF-- Added after the checkpoint.\nalter table customers add column city text;\n",
];

/** A state machine for `RaftNode` that keeps every command. */
export class Journal {
  #lines: string[] = [];

  apply(commands: readonly CommittedCommand[]): number[] {
    return commands.map(({ data }) => this.#lines.push(new TextDecoder().decode(data)));
  }

  query(): readonly string[] {
    return [...this.#lines];
  }

  snapshot(): Uint8Array {
    return Buffer.from(JSON.stringify(this.#lines));
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#lines = JSON.parse(await text(chunks));
  }
}

/** Only keeps the first line of each command, so that a large log has a small snapshot. */
export class Headlines extends Journal {
  override apply(commands: readonly CommittedCommand[]): number[] {
    const firstLineOf = (data: Uint8Array) => data.subarray(0, data.indexOf(0x0a));
    return super.apply(commands.map((each) => ({ ...each, data: firstLineOf(each.data) })));
  }
}

/** A release of an application that declares the `names` tables, and has a step for each drop. */
export function ledgerWith(names: readonly string[], drops: readonly string[] = []) {
  const ledger = defineState({
    tables: Object.fromEntries(names.map((name) => [name, table<number>(name)])),
    commands: {
      fill: (tables, name: string) => tables[name]?.set("balance", 100),
      empty: (tables, name: string) => tables[name]?.delete("balance"),
    },
    queries: { balance: (tables, name: string) => tables[name]?.get("balance") },
    migrations: Object.fromEntries(drops.map((name) => [name, { drop: name }])),
  });
  return { ledger };
}
