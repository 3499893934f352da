// The `orders` table used by the `sqlite-large` benchmark.

const CUSTOMERS = 1_000_000;

export const anyCustomer = (): number => Math.floor(Math.random() * CUSTOMERS);
export const anyId = (rows: number): number => 1 + Math.floor(Math.random() * rows);

export const orders = {
  createTable: "create table orders (id integer primary key, customer integer, item text)",
  createIndex: "create index orders_by_customer on orders (customer)",
} as const;

/**
 * Returns a statement that inserts `rows` orders, each with a random item string that's `itemBytes`
 * long.
 */
export function fillOrders(rows: number, itemBytes: number): string {
  return `
    with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < ${rows})
    insert into orders (customer, item)
    select abs(random() % ${CUSTOMERS}), ${randomItem(itemBytes)} from numbers`;
}

export function randomItem(bytes: number): string {
  return `hex(randomblob(${bytes / 2}))`;
}
