// The application on one member. Several callers run random operations until their process ends.

import { QuorateError } from "@quorate/contracts";
import type { Transaction } from "../../src/database.ts";
import { ACCOUNTS, type Bank, type Entry, type View, VIEW } from "./bank.ts";
import type { History, Seen } from "./history.ts";
import type { Process } from "./process.ts";
import type { World } from "./world.ts";

export const operationWeights = {
  statement: 20,
  batch: 10,
  transaction: 20,
  documents: 6,
  schema: 3,
  vacuum: 1,
  read: 10,
  polling: 8,
  staleRead: 25,
  visit: 8,
};
export type Operation = keyof typeof operationWeights;

const POLLING_READS = 12;

type Parts = {
  readonly world: World;
  readonly history: History;
  readonly process: Process;
  readonly db: Bank;
};
/** `floor` is the position that had been seen anywhere when the call began. */
type Call = { readonly id: number; readonly by: string; readonly floor: number };
type Transfer = Pick<Entry, "payer" | "payee" | "amount">;

/** The codes that faults may cause. Any other code reveals a defect. */
const expectedCodes = new Set(
  (
    "NO_LEADER NOT_LEADER PROPOSAL_TIMEOUT PROPOSAL_DROPPED BUSY CLOSED STORAGE_FULL ABORTED " +
    "TRANSACTION_LOST READ_TIMEOUT MEMBER_BEHIND STALE_TOO_OLD LEADERSHIP_LOST"
  )
    .split(" ")
    .map((name) => `QUORATE_${name}`),
);

/** Thrown by a callback because of what it has read. */
class ChangeOfMind extends Error {}

export class Callers {
  readonly #parts: Parts;
  /** The highest position that this process has seen. Its stale reads must not see less. */
  #position: number;

  /** `position` had been seen when the process started. */
  constructor(parts: Parts, position: number) {
    this.#parts = parts;
    this.#position = position;
  }

  /** Runs one operation, and records its outcome. Resolves with false if a fault has ended it. */
  async run(operation: Operation): Promise<boolean> {
    const { world, history, db } = this.#parts;
    const id = world.unique();
    const call = { id, by: `${operation} ${id} on ${db.node.id}`, floor: history.position };
    try {
      await this.#perform(operation, call);
      world.count(operation);
      return true;
    } catch (error) {
      return this.#onError(error, call);
    }
  }

  #perform(operation: Operation, call: Call): Promise<unknown> {
    const { db } = this.#parts;
    switch (operation) {
      case "statement":
        return this.#statement(call);
      case "batch":
        return this.#batch(call, "steps", []);
      case "transaction":
        return this.#transaction(call);
      case "documents":
        return this.#batch(call, "documents", this.#newDocuments(call));
      case "schema":
        return this.#batch(call, "schema", newSchema(call));
      case "vacuum":
        return db.execute("vacuum", [], this.#bounds());
      case "read":
        return this.#read(call);
      case "polling":
        return this.#poll(call);
      case "staleRead":
        return this.#staleRead({ ...call, floor: this.#position });
      case "visit":
        return this.#visit();
    }
  }

  async #statement(call: Call): Promise<void> {
    const sql = this.#insertion(call, { ...this.#transfer(), kind: "statement", basis: null });
    const { rows } = await this.#parts.db.execute<Seen>(sql, [], this.#bounds());
    this.#wrote(rows, call);
  }

  /** The ledger comes last, so that an overdrawn account rolls the other statements back. */
  async #batch(call: Call, kind: Entry["kind"], before: readonly string[]): Promise<void> {
    const transfer = this.#transfer();
    const { payer, payee, amount } = transfer;
    const steps = [
      `update accounts set balance = balance - ${amount} where id = ${payer}`,
      `update accounts set balance = balance + ${amount} where id = ${payee}`,
    ];
    const insertion = this.#insertion(call, { ...transfer, kind, basis: null });
    const statements = [...(kind === "steps" ? steps : before), insertion, VIEW];
    const build = () => statements.map((sql) => ({ sql }));
    const results = await this.#parts.db.batch<View>(build, this.#bounds());
    this.#wrote(results.at(-2)?.rows ?? [], call);
    this.#sawView(results.at(-1)?.rows ?? [], call);
  }

  async #transaction(call: Call): Promise<void> {
    const { world, history, db } = this.#parts;
    let read: readonly View[] = [];
    const callback = async (tx: Transaction) => {
      ({ rows: read } = await tx.execute<View>(VIEW));
      await this.#think();
      const written = world.chance.happens(0.85) ? await this.#modify(tx, read, call) : undefined;
      await this.#think();
      if (world.chance.happens(0.25)) throw new ChangeOfMind();
      return written;
    };
    try {
      const written = await db.transaction(callback, this.#bounds());
      if (written !== undefined) this.#wrote(written, call);
    } catch (error) {
      if (!(error instanceof ChangeOfMind)) throw error;
      history.ended(call.id, "none");
      world.count("rollbacks");
    }
    this.#sawView(read, call);
  }

  /** Writes balances that are computed from `read`. They are wrong unless that is still true. */
  async #modify(tx: Transaction, [read]: readonly View[], call: Call): Promise<readonly Seen[]> {
    const { chance } = this.#parts.world;
    const transfer = this.#transfer();
    const { payer, payee, amount } = transfer;
    const balances = read?.balances.split(",").map(Number) ?? [];
    const basis = read?.nonce ?? null;
    if (chance.happens(0.15)) {
      for (const sql of this.#newDocuments(call)) await tx.execute(sql);
      await this.#think();
      // These rows need several responses.
      await tx.execute("select content from documents limit 12");
      const entry = { ...transfer, kind: "documents", basis } as const;
      return (await tx.execute<Seen>(this.#insertion(call, entry))).rows;
    }
    const change = (id: number, by: number) =>
      tx.sql`update accounts set balance = ${(balances[id] ?? 0) + by} where id = ${id}`;
    await change(payer, -amount);
    await this.#think();
    await change(payee, amount);
    const entry = { ...transfer, kind: "steps", basis } as const;
    return (await tx.execute<Seen>(this.#insertion(call, entry))).rows;
  }

  async #read(call: Call): Promise<void> {
    const { rows } = await this.#parts.db.execute<View>(VIEW);
    this.#sawView(rows, call);
  }

  /** Single reads are too far apart to find the lease of an earlier read. */
  async #poll(call: Call): Promise<void> {
    const { world, history, process } = this.#parts;
    for (let count = 0; count < POLLING_READS && process.isAlive; count += 1) {
      await this.#read({ ...call, floor: history.position });
      await process.sleep(world.chance.between(1, 8));
    }
  }

  async #staleRead(call: Call): Promise<void> {
    const { rows } = await this.#parts.db.stale.execute<View>(VIEW);
    this.#sawView(rows, call);
  }

  async #visit(): Promise<void> {
    const { world, history, db } = this.#parts;
    history.visits.unknown += 1;
    const count = await db.node.call.visits.add(undefined);
    history.visits.unknown -= 1;
    if (history.visits.results.has(count)) world.report(`table: two visits are number ${count}`);
    history.visits.results.add(count);
  }

  #onError(error: unknown, call: Call): boolean {
    const { world, history, db } = this.#parts;
    world.note(`${call.by}: ${String(error)}`);
    if (!(error instanceof QuorateError)) {
      world.report(`unexpected error: ${call.by}: ${String(error)}`);
      return false;
    }
    if (error.outcome === "none") history.ended(call.id, "none");
    world.count(`${error.code} (${error.outcome})`);
    const overdrawn = /^overdrawn after (\d+)\/(\d+)/.exec(error.message);
    if (overdrawn !== null) {
      this.#saw({ position: Number(overdrawn[1]), nonce: Number(overdrawn[2]) }, call);
    } else if (!db.node.signal.aborted && !expectedCodes.has(error.code)) {
      world.report(`unexpected error: ${call.by}: ${error.code} ${error.message}`);
    }
    return overdrawn !== null;
  }

  #wrote([row]: readonly Seen[], call: Call): void {
    const { world, history } = this.#parts;
    history.ended(call.id, "acknowledged");
    if (world.isFaulty) world.count("writes during faults");
    this.#saw(row ?? { position: 0, nonce: 0 }, { ...call, floor: call.floor + 1 });
  }

  #sawView([view]: readonly View[], call: Call): void {
    if (view === undefined) throw new Error("the view has no row");
    this.#saw(view, { ...call, view });
  }

  #saw(seen: Seen, context: Call & { readonly view?: View }): void {
    this.#position = Math.max(this.#position, seen.position);
    this.#parts.history.saw(seen, context);
  }

  #transfer(): Transfer {
    const { chance } = this.#parts.world;
    const payer = chance.between(0, ACCOUNTS - 1);
    const payee = (payer + chance.between(1, ACCOUNTS - 1)) % ACCOUNTS;
    return { payer, payee, amount: chance.between(1, 60) };
  }

  /** A long comment makes some requests larger than a message. */
  #insertion({ id }: Call, entry: Transfer & Pick<Entry, "kind" | "basis">): string {
    const { kind, payer, payee, amount, basis } = entry;
    const comment = "-".repeat(this.#parts.world.chance.happens(0.03) ? 40_000 : 2);
    const values = `${id}, nonce(), '${kind}', ${payer}, ${payee}, ${amount}, ${basis}`;
    return `insert into ledger ${comment}
      values (null, ${values}, printf('%.50c', 'm')) returning position, nonce`;
  }

  #newDocuments({ id }: Call): string[] {
    const count = this.#parts.world.chance.between(4, 40);
    const numbers = `with n(i) as (select 1 union all select i + 1 from n where i < ${count})`;
    const content = "substr(replace(hex(zeroblob(1500)), '00', nonce()), 1, 3000)";
    return [
      "delete from documents",
      `insert into documents ${numbers} select ${id}, ${content} from n`,
    ];
  }

  /** Some callers give up early, so that their calls end in every phase. */
  #bounds(): { readonly timeoutMs?: number } {
    const { chance, isFaulty } = this.#parts.world;
    return isFaulty && chance.happens(0.1) ? { timeoutMs: chance.between(1, 300) } : {};
  }

  /** Rarely, a callback waits for so long that it loses the write lock. */
  async #think(): Promise<void> {
    const { world, process } = this.#parts;
    if (world.isFaulty && world.chance.happens(0.001)) await process.sleep(5500);
    else if (world.chance.happens(0.3)) await process.sleep(world.chance.between(1, 20));
  }
}

function newSchema({ id }: Call): string[] {
  return [
    "drop table extra",
    `create table extra (made_by_${id})`,
    `insert into extra (made_by_${id}) values (${id})`,
  ];
}
