// The application that the members run: transfers between accounts.
//
// Each transfer adds a row to a history. Its id has no unique index, so a transfer that takes
// effect twice leaves two rows. A large transfer also rewrites every row of the table `ballast`.

import { QuorateError } from "@quorate/contracts";
import type { CallOptions } from "@quorate/raft";
import type { BatchStatement, Database } from "@quorate/sqlite";

export const ACCOUNTS = 8;
export const OPENING_BALANCE = 1000;

/** The start of the data in each row of the table `archive`. */
export const ARCHIVE_MARK = "archived row";

export type Transfer = {
  readonly id: number;
  /** `sliced` is larger than a message. `undone` rolls back. `keyed` may be sent twice. */
  readonly kind: "batch" | "interactive" | "large" | "sliced" | "undone" | "keyed";
  /** How and when the caller gives up. */
  readonly limit?: { readonly by: "timeout" | "abort"; readonly ms: number } | undefined;
  readonly source: number;
  readonly target: number;
  readonly amount: number;
};

/** The result of one read. */
export type View = {
  /** The number of rows in the history. */
  readonly length: number;
  /** The id of the last transfer, or 0 before the first. */
  readonly lastId: number;
  /** The balances of all accounts, with commas. */
  readonly balances: string;
  /** The distinct ids of the large transfers that have written the ballast, with commas. */
  readonly stamps: string;
};

/** Every account has a page of its own, so a mix of two versions has a wrong sum. */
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

/** Returns a statement that adds this many pages to a table that no transfer uses. */
export function growArchive(pages: number): string {
  const data = `'${ARCHIVE_MARK}' || hex(zeroblob(1500))`;
  return `${numbers(pages)} insert into archive select 2, ${data} from numbers`;
}

/** Resolves with the position of the transfer in the history, counted from 1. */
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

/** Computes a balance outside of SQL, so that a missing isolation loses an update. */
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
