// The test application that the members run, which transfers money between bank accounts.
//
// Each transfer appends a row to the `history` table. The transfer ID deliberately has no unique
// index, so a transfer that's applied twice shows up as two rows. Large transfers also rewrite
// every row of the `ballast` table.

import { QuorateError } from "@quorate/contracts";
import type { CallOptions } from "@quorate/raft";
import type { BatchStatement, Database } from "@quorate/sqlite";

export const ACCOUNTS = 8;
export const OPENING_BALANCE = 1000;

/** The prefix of the data in every row of the `archive` table. */
export const ARCHIVE_MARK = "archived row";

export type Transfer = {
  readonly id: number;
  /**
   * A `sliced` transfer is too large for one message, an `undone` transfer is rolled back, and a
   * `keyed` transfer has an idempotency key and may be sent twice.
   */
  readonly kind: "batch" | "interactive" | "large" | "sliced" | "undone" | "keyed";
  /** Whether the client gives up by timing out or by aborting, and after how long. */
  readonly limit?: { readonly by: "timeout" | "abort"; readonly ms: number } | undefined;
  readonly source: number;
  readonly target: number;
  readonly amount: number;
};

/** The state of the bank as seen by a single read. */
export type View = {
  /** The number of rows in the `history` table. */
  readonly length: number;
  /** The ID of the latest transfer, or 0 if there hasn't been one. */
  readonly lastId: number;
  /** A comma-separated list of all account balances. */
  readonly balances: string;
  /** A comma-separated list of the distinct transfer IDs stamped on the `ballast` rows. */
  readonly stamps: string;
};

/**
 * Each account is padded to fill a page, so that mixing pages from two versions of the database
 * produces the wrong total balance.
 */
export const schema: string = `
  create table accounts (id integer primary key, balance integer, padding blob);
  create table history (position integer primary key, id integer);
  create table ballast (stamp integer, data blob);
  create table archive (version integer, data blob);
  ${numbers(ACCOUNTS)}
  insert into accounts select n - 1, ${OPENING_BALANCE}, zeroblob(3000) from numbers;
  ${numbers(48)} insert into ballast select 0, randomblob(3000) from numbers;`;

export const VIEW_QUERY = `select
  (select count(*) from history) as length,
  coalesce((select id from history order by position desc limit 1), 0) as lastId,
  (select group_concat(balance order by id) from accounts) as balances,
  (select group_concat(distinct stamp) from ballast) as stamps`;

/**
 * Returns a statement that adds `pages` pages to the `archive` table, which transfers never touch.
 */
export function growArchive(pages: number): string {
  const data = `'${ARCHIVE_MARK}' || hex(zeroblob(1500))`;
  return `${numbers(pages)} insert into archive select 2, ${data} from numbers`;
}

/** Runs a transfer and returns its 1-based position in the history. */
export async function runTransfer(db: Database, transfer: Transfer): Promise<number | undefined> {
  const { id, kind, source, target, amount } = transfer;
  if (kind === "interactive" || kind === "undone") return runInteractive(db, transfer);
  const options = { ...boundsOf(transfer), ...(kind === "keyed" && { idempotencyKey: `${id}` }) };
  const [added] = await db.batch<{ position: number }>(
    (sql): BatchStatement[] => [
      sql`insert into history (id) values (${id}) returning position`,
      sql`update accounts set balance = balance - ${amount} where id = ${source}`,
      ...(kind === "large" ? [sql`update ballast set stamp = ${id}, data = randomblob(3000)`] : []),
      ...(kind === "sliced" ? [sql`select length(${new Uint8Array(600_000)})`] : []),
      sql`update accounts set balance = balance + ${amount} where id = ${target}`,
    ],
    options,
  );
  return added?.rows[0]?.position;
}

/** Computes the new balance in JavaScript, so that an isolation bug shows up as a lost update. */
function runInteractive(db: Database, transfer: Transfer) {
  const { id, kind, source, target, amount } = transfer;
  return db.transaction(async (tx) => {
    const [account] = await tx.sql`select balance from accounts where id = ${source}`;
    const balance = Number(account?.["balance"]) - amount;
    await tx.sql`update accounts set balance = ${balance} where id = ${source}`;
    await tx.sql`update accounts set balance = balance + ${amount} where id = ${target}`;
    const [added] = await tx.sql`insert into history (id) values (${id}) returning position`;
    if (kind === "undone") throw new QuorateError({ code: "undone", message: "rolled back" });
    return Number(added?.["position"]);
  }, boundsOf(transfer));
}

function boundsOf({ limit }: Transfer): CallOptions {
  if (limit === undefined) return {};
  return limit.by === "abort" ? { signal: AbortSignal.timeout(limit.ms) } : { timeoutMs: limit.ms };
}

function numbers(count: number): string {
  const rows = `select 1 union all select n + 1 from numbers limit ${count}`;
  return `with recursive numbers(n) as (${rows})`;
}
