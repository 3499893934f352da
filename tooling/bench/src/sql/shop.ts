// The tables and operations of the SQL benchmarks. Every system runs these statements.
import assert from "node:assert";

export type Row = Readonly<Record<string, unknown>>;
/** Each `?` in `sql` stands for one of the `values`. */
export type Statement = { readonly sql: string; readonly values?: readonly (string | number)[] };
export type Query = (statement: Statement) => Promise<readonly Row[]>;

/** The connection of one application process to its database. */
export interface SqlClient {
  readonly dialect: "sqlite" | "postgres";
  /** Runs a statement in a transaction of its own. It sees every acknowledged write. */
  readonly query: Query;
  /** The fastest read of the system, which may miss the latest writes. */
  readonly staleQuery: Query;
  /** Runs one transaction, and awaits each statement before it sends the next. */
  readonly transaction: (statements: readonly Statement[]) => Promise<unknown>;
  /** Runs one transaction in one round trip. */
  readonly batch: (statements: readonly Statement[]) => Promise<unknown>;
  /** Only Quorate has snapshots. */
  readonly takeSnapshot?: () => Promise<unknown>;
  /** Rejects until the database is ready. */
  readonly status: () => Promise<{ readonly isLeader: boolean; readonly term: number }>;
}

/** The numbers of acknowledged writes. */
export type Written = { orders: number; transfers: number };
export type OperationName = keyof Shop["operations"];

const ORDERS = 50_000;
const CUSTOMERS = 10_000;
/** The tables of TPC-B that hold a balance, with their numbers of rows. */
const bank = { branches: 10, tellers: 100, accounts: 100_000 };
const READS_PER_PAGE = 30;
const item = "v".repeat(100);
const filler = "v".repeat(84);

export class Shop {
  readonly written: Written = { orders: 0, transfers: 0 };
  readonly operations = {
    insert: () => this.#insertOrder(),
    read: () => readOrder(this.#client.query),
    web: () => this.#webRequest(this.#client.query),
    staleWeb: () => this.#webRequest(this.#client.staleQuery),
    view: () => readPage(this.#client.query),
    page: () => this.#page(),
    transaction: () => this.#transfer(this.#client.transaction),
    batch: () => this.#transfer(this.#client.batch),
  };
  readonly #client: SqlClient;
  #pages = 0;

  constructor(client: SqlClient) {
    this.#client = client;
  }

  async createTables(): Promise<void> {
    for (const sql of schemaFor(this.#client.dialect)) await this.#client.query({ sql });
  }

  /** Inserts orders in one transaction, with one statement for each. */
  async importOrders(rows: number): Promise<void> {
    await this.#client.transaction(Array.from({ length: rows }, newOrder));
    this.written.orders += rows;
  }

  /** Rejects unless each write of all processes took effect exactly once, and completely. */
  async audit(written: Written): Promise<void> {
    const { query, dialect } = this.#client;
    const numberOf = async (expression: string, table: string): Promise<number> => {
      const [row] = await query({ sql: `select ${expression} as value from ${table}` });
      return Number(row?.["value"]);
    };
    const check = async (expression: string, table: string, expected: number): Promise<void> => {
      const actual = await numberOf(expression, table);
      assert(actual === expected, `${expression} of ${table} is ${actual}, not ${expected}`);
    };
    await check("count(*)", "orders", ORDERS + written.orders);
    await check("count(*)", "history", written.transfers);
    const total = await numberOf("coalesce(sum(delta), 0)", "history");
    for (const table of Object.keys(bank)) await check("sum(balance)", table, total);
    if (dialect === "sqlite") {
      const [row] = await query({ sql: "pragma integrity_check" });
      assert.equal(row?.["integrity_check"], "ok");
    }
  }

  async #insertOrder(): Promise<void> {
    await this.#client.query(newOrder());
    this.written.orders += 1;
  }

  /** Every tenth page ends with an insert. */
  async #page(): Promise<void> {
    await readPage(this.#client.query);
    this.#pages += 1;
    if (this.#pages % 10 === 0) await this.#insertOrder();
  }

  /** The web mix: 70 % reads by key, 20 % short lists and 10 % inserts. */
  #webRequest(query: Query): Promise<unknown> {
    const choice = Math.random();
    if (choice < 0.7) return readOrder(query);
    if (choice < 0.9) return listOrders(query);
    return this.#insertOrder();
  }

  /** The five statements of TPC-B. */
  async #transfer(commit: SqlClient["transaction"]): Promise<void> {
    const account = anyUpTo(bank.accounts);
    const teller = anyUpTo(bank.tellers);
    const branch = anyUpTo(bank.branches);
    const delta = anyUpTo(2000) - 1000;
    await commit([
      { sql: "update accounts set balance = balance + ? where id = ?", values: [delta, account] },
      { sql: "select balance from accounts where id = ?", values: [account] },
      { sql: "update tellers set balance = balance + ? where id = ?", values: [delta, teller] },
      { sql: "update branches set balance = balance + ? where id = ?", values: [delta, branch] },
      { sql: "insert into history values (?, ?, ?, ?)", values: [account, teller, branch, delta] },
    ]);
    this.written.transfers += 1;
  }
}

function newOrder(): Statement {
  const sql = "insert into orders (customer, item) values (?, ?)";
  return { sql, values: [anyUpTo(CUSTOMERS), item] };
}

/** Each read waits for the previous one. Every fifth read is a list. */
async function readPage(query: Query): Promise<void> {
  for (let read = 1; read <= READS_PER_PAGE; read += 1) {
    await (read % 5 === 0 ? listOrders(query) : readOrder(query));
  }
}

async function readOrder(query: Query): Promise<void> {
  const rows = await query({ sql: "select * from orders where id = ?", values: [anyUpTo(ORDERS)] });
  assert(rows.length === 1, "an order is missing");
}

function listOrders(query: Query): Promise<unknown> {
  const sql = "select * from orders where customer = ? order by id desc limit 5";
  return query({ sql, values: [anyUpTo(CUSTOMERS)] });
}

function schemaFor(dialect: SqlClient["dialect"]): readonly string[] {
  const idType = dialect === "postgres" ? "serial" : "integer";
  return [
    `create table orders (id ${idType} primary key, customer integer, item text)`,
    `${numbersUpTo(ORDERS)}
     insert into orders (customer, item) select 1 + n % ${CUSTOMERS}, '${item}' from numbers`,
    "create index orders_by_customer on orders (customer, id)",
    ...Object.entries(bank).flatMap(([table, rows]) => [
      `create table ${table} (id integer primary key, balance integer, filler text)`,
      `${numbersUpTo(rows)} insert into ${table} select n, 0, '${filler}' from numbers`,
    ]),
    "create table history (account integer, teller integer, branch integer, delta integer)",
    // Without statistics, PostgreSQL might prepare slow plans.
    ...(dialect === "postgres" ? ["vacuum analyze"] : []),
  ];
}

function numbersUpTo(last: number): string {
  const numbers = `select 1 union all select n + 1 from numbers where n < ${last}`;
  return `with recursive numbers (n) as (${numbers})`;
}

function anyUpTo(last: number): number {
  return 1 + Math.floor(Math.random() * last);
}
