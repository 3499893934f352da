// The table that all benchmarks of SQL use. Each system runs exactly these statements.

/** The rows with which each sample begins, so that a fast system does not get a larger index. */
export const INITIAL_ROWS = 50_000;
const CUSTOMERS = 1_000_000;

export const item: string = "v".repeat(100);
export const anyCustomer = (): number => Math.floor(Math.random() * CUSTOMERS);
export const anyId = (rows: number): number => 1 + Math.floor(Math.random() * rows);

export const orders = {
  createTable: "create table orders (id integer primary key, customer integer, item text)",
  createIndex: "create index orders_by_customer on orders (customer)",
  /** The values are `anyCustomer()` and `item`, so each row changes a random page of the index. */
  insert: "insert into orders (customer, item) values (?, ?)",
  select: "select * from orders where id = ?",
  reset: `delete from orders where id > ${INITIAL_ROWS}`,
} as const;

/** Returns a statement that adds rows whose items are random strings of `itemBytes`. */
export function fillOrders(rows: number, itemBytes: number): string {
  return `
    with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < ${rows})
    insert into orders (customer, item)
    select abs(random() % ${CUSTOMERS}), ${randomItem(itemBytes)} from numbers`;
}

export function randomItem(bytes: number): string {
  return `hex(randomblob(${bytes / 2}))`;
}

/** The statements that prepare an empty database. */
export const preparation: readonly string[] = [
  orders.createTable,
  fillOrders(INITIAL_ROWS, item.length),
  orders.createIndex,
];
