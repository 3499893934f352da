// Several releases of an example shop application. Each payment command writes one record and
// returns it.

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
 * Returns a command that stores `payment`. The command also increments a counter, so that tests can
 * detect a call being applied twice.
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

/** Changes `charge`, renames `tip` to `donate`, and adds a `currency` field with a migration. */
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

/** Removes the `gift` command and adds a `reviews` table. */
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

/** Includes a breaking migration. Once that has run, the first release must not use the data. */
const breaking = defineState({
  tables,
  queries,
  commands: { charge: pays({ cents: 9500, currency: "EUR" }) },
  migrations: { currency: { ...currency, breaking: true } },
});

// Includes commands that hang or crash the process.
const faulty = defineState({
  tables,
  queries,
  commands: {
    charge: pays({ cents: 9900 }),
    loop() {
      for (;;);
    },
    block() {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    },
    /**
     * Allocates fast enough to exhaust a small heap well before a retried call hits its time limit.
     */
    exhaust() {
      const list = Array.from({ length: 100_000 }, () => 0.5);
      const copies = [];
      for (;;) copies.push(list.slice());
    },
  },
});

/** The release used by floods. It can store arbitrary values and return results of any size. */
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
