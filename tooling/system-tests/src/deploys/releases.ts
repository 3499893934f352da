// The releases of an application. Each command of the shop writes one record and returns it.

import {
  type Data,
  defineState,
  type State,
  table,
  type ReadableTable,
  type WritableTable,
} from "@quorate/state";

export type Payment = { readonly cents: number; readonly currency?: string };

const tables = { payments: table<Payment>("payments"), counts: table<number>("counts") };
type Writable = { payments: WritableTable<Payment>; counts: WritableTable<number> };
type Readable = { payments: ReadableTable<Payment>; counts: ReadableTable<number> };

/**
 * Returns a command that stores `payment`. The command also counts its calls, which reveals a call
 * that has taken effect twice.
 */
const pays = (payment: Payment) => (shop: Writable, id: string) => {
  shop.payments.set(id, payment);
  shop.counts.set("calls", (shop.counts.get("calls") ?? 0) + 1);
  return payment;
};

const queries = {
  all: ({ payments, counts }: Readable) => ({
    payments: Object.fromEntries(payments.entries()),
    calls: counts.get("calls") ?? 0,
  }),
};

const currency = {
  table: "payments",
  each: (payment: Payment) => ({ currency: "EUR", ...payment }),
} as const;

const first = defineState({
  tables,
  queries,
  commands: { charge: pays({ cents: 9900 }), tip: pays({ cents: 100 }), gift: pays({ cents: 0 }) },
});

/** Edits `charge`, renames `tip` to `donate`, and adds a field with its migration. */
const second = defineState({
  tables,
  queries,
  commands: {
    charge: pays({ cents: 9500, currency: "EUR" }),
    donate: pays({ cents: 100, currency: "EUR" }),
    gift: pays({ cents: 0, currency: "EUR" }),
  },
  migrations: { currency },
});

/** Removes `gift`, and adds a table. */
const third = defineState({
  tables: { ...tables, reviews: table<string>("reviews") },
  queries: { ...queries, review: ({ reviews }, id: string) => reviews.get(id) },
  commands: {
    charge: pays({ cents: 9000, currency: "EUR" }),
    donate: pays({ cents: 100, currency: "EUR" }),
    review: ({ reviews }, id: string) => reviews.set(id, "good"),
  },
  migrations: { currency },
});

/** Has a breaking migration. After it has run, the first release must not use the records. */
const breaking = defineState({
  tables,
  queries,
  commands: { charge: pays({ cents: 9500, currency: "EUR" }) },
  migrations: { currency: { ...currency, breaking: true } },
});

// Has commands that stop their process.
const faulty = defineState({
  tables,
  queries,
  commands: {
    charge: pays({ cents: 9900 }),
    loop() {
      console.error("looping");
      for (;;);
    },
    /** Fills a small heap well within the time limit of a retried call. */
    exhaust() {
      const list = Array.from({ length: 100_000 }, () => 0.5);
      const copies = [];
      for (;;) copies.push(list.slice());
    },
  },
});

/** Stores any value, and returns a result of any length. The floods use it. */
export const store = defineState({
  tables: { values: table<Data>("values") },
  commands: {
    put({ values }, input: { keys: readonly string[]; value: Data; ttlMs?: number | undefined }) {
      for (const key of input.keys) values.set(key, input.value, { ttlMs: input.ttlMs });
    },
    text: (_tables, length: number) => "x".repeat(length),
  },
});

export const releases = { first, second, third, breaking, faulty, store } satisfies State;
export type Release = keyof typeof releases;
