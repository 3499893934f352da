// Defines the schema and operations for the SQL benchmarks. Every system runs the same statements.
import assert from "node:assert";

/** Options for a replicated database. Leave out `consistency` to measure the default. */
export type ReadOptions = { readonly consistency?: "lease" };

export type Row = Readonly<Record<string, unknown>>;
/** A SQL statement, with one entry in `values` for each `?` placeholder. */
export type Statement = { readonly sql: string; readonly values?: readonly (string | number)[] };
export type Query = (statement: Statement) => Promise<readonly Row[]>;

/** An application process's connection to its database. */
export interface SqlClient {
  readonly dialect: "sqlite" | "postgres";
  /** Runs a statement in its own transaction. The statement sees every acknowledged write. */
  readonly query: Query;
  /** Runs a query using the system's fastest read path, which may miss recent writes. */
  readonly staleQuery: Query;
  /**
   * Runs an interactive transaction, waiting for each statement to finish before sending the next.
   */
  readonly transaction: (statements: readonly Statement[]) => Promise<unknown>;
  /** Runs a transaction in a single round trip. */
  readonly batch: (statements: readonly Statement[]) => Promise<unknown>;
  /** Forces a snapshot. Only the Quorate clients implement this. */
  readonly takeSnapshot?: () => Promise<unknown>;
  /** Returns the node's role and term. Rejects if the database isn't ready yet. */
  readonly status: () => Promise<{ readonly isLeader: boolean; readonly term: number }>;
}

/** How many writes of each kind have been acknowledged. */
export type Written = { orders: number; transfers: number };
export type OperationName = keyof Shop["operations"];

const ORDERS = 50_000;
const CUSTOMERS = 10_000;
/** The row count for each TPC-B table that holds balances. */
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

  /** Inserts `rows` orders in a single transaction, using one statement per order. */
  async importOrders(rows: number): Promise<void> {
    await this.#client.transaction(Array.from({ length: rows }, newOrder));
    this.written.orders += rows;
  }

  /**
   * Checks that every process's writes were applied atomically and exactly once, and rejects if
   * they weren't.
   */
  async audit(written: Written): Promise<void> {
    const { query, dialect } = this.#client;
    const numberOf = async (expression: string, table: string): Promise<number> => {
      const [row] = await query({ sql: `select ${expression} as value from ${table}` });
      return Number(row?.["value"]);
    };
    const check = async (expression: string, table: string, expected: number): Promise<void> => {
      const actual = await numberOf(expression, table);
      assert(
        actual === expected,
        `expected ${expression} in table "${table}" to be ${expected}, but got ${actual}`,
      );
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

  /** Simulates a page load. Every tenth page load ends with an insert. */
  async #page(): Promise<void> {
    await readPage(this.#client.query);
    this.#pages += 1;
    if (this.#pages % 10 === 0) await this.#insertOrder();
  }

  /**
   * Simulates a web request. The mix is 70% primary key lookups, 20% short list queries and 10%
   * inserts.
   */
  #webRequest(query: Query): Promise<unknown> {
    const choice = Math.random();
    if (choice < 0.7) return readOrder(query);
    if (choice < 0.9) return listOrders(query);
    return this.#insertOrder();
  }

  /** Runs the five statements that make up a TPC-B transaction. */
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

/** Runs a page's reads sequentially. Every fifth read is a list query. */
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
    // Collect table statistics, or PostgreSQL might choose slow plans for the prepared statements.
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
