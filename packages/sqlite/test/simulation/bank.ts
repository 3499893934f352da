// The database of the simulation. Every transaction adds one row to a ledger, and all other tables
// follow from that ledger. So the final ledger says what every read should have seen.

import type { StateNode } from "@quorate/node";
import { defineState, table } from "@quorate/state";
import type { Database } from "../../src/database.ts";

export const ACCOUNTS = 4;
const OPENING_BALANCE = 100;

export type Entry = {
  /** The position in the order of all transactions, from 1. */
  readonly position: number;
  /** Names the call. It is no key, so that a call that takes effect twice leaves two rows. */
  readonly id: number;
  /** Differs between the runs of one call. A run that was undone is never in the ledger. */
  readonly nonce: number;
  readonly kind: "statement" | "steps" | "documents" | "schema";
  readonly payer: number;
  readonly payee: number;
  readonly amount: number;
  /** For an interactive transaction, the last nonce that it has read before its writes. */
  readonly basis: number | null;
};

/** A row of `VIEW`. The only column of the table `extra` is named after the call that made it. */
export type View = {
  readonly position: number;
  readonly nonce: number;
  readonly entries: number;
  readonly balances: string;
  /** The calls that have written the present documents. */
  readonly authors: string;
} & Readonly<Record<`made_by_${number}`, number>>;

export const VIEW = `select position, nonce,
  (select count(*) from ledger) as entries,
  (select group_concat(balance order by id) from accounts) as balances,
  (select group_concat(distinct author) from documents) as authors,
  extra.*
  from extra, (select * from ledger order by position desc limit 1)`;

export const schema = `
  create table accounts (id integer primary key, balance);
  create table ledger (
    position integer primary key, id, nonce, kind, payer, payee, amount, basis, memo);
  create index by_id on ledger (id);
  create table documents (author, content);
  create table extra (made_by_0);
  insert into accounts values (0, 100), (1, 100), (2, 100), (3, 100);
  insert into ledger values (1, 0, 0, 'steps', 0, 1, 0, null, '');
  insert into documents values (0, '');
  insert into extra values (0);
  create trigger pay before insert on ledger when new.kind <> 'steps' begin
    select raise(abort, 'overdrawn after ' ||
      (select position || '/' || nonce from ledger order by position desc limit 1))
      from accounts where id = new.payer and balance < new.amount;
    update accounts set balance = balance - new.amount where id = new.payer;
    update accounts set balance = balance + new.amount where id = new.payee;
  end;`;

/** Returns what `VIEW` must show after each entry of a ledger. */
export function viewsOf(ledger: readonly Entry[]): View[] {
  const balances = Array<number>(ACCOUNTS).fill(OPENING_BALANCE);
  let author = 0;
  let maker = 0;
  return ledger.map(({ position, id, nonce, kind, payer, payee, amount }) => {
    balances[payer] = (balances[payer] ?? 0) - amount;
    balances[payee] = (balances[payee] ?? 0) + amount;
    if (kind === "documents") author = id;
    if (kind === "schema") maker = id;
    const contents = { balances: balances.join(), authors: String(author) };
    return { position, nonce, entries: position, ...contents, [`made_by_${maker}`]: maker };
  });
}

/** A table in the same cluster. Its calls share the batches of the database. */
const visits = defineState({
  tables: { visits: table<number>("visits") },
  commands: {
    add(tables, _input: undefined) {
      const count = (tables.visits.get("count") ?? 0) + 1;
      tables.visits.set("count", count);
      return count;
    },
  },
  queries: { count: (tables) => tables.visits.get("count") ?? 0 },
});

export const state = { visits };
export type Bank = Database<typeof state>;
export type Node = StateNode<typeof state>;
