// Records the responses that clients received, and checks them against the history in the final
// database.

import { ACCOUNTS, OPENING_BALANCE, type Transfer, type View } from "./bank.ts";

export type Read = {
  readonly member: string;
  readonly consistency: "linearizable" | "lease" | "stale";
  /**
   * The minimum history length that this read must see, based on what was known when it started.
   */
  readonly minLength: number;
  readonly view: View;
};

export class Checker {
  /** The longest history that any client has observed so far. */
  knownLength = 0;
  reads: Read[] = [];
  /** The history position returned for each acknowledged transfer, keyed by transfer ID. */
  readonly acknowledged: Map<number, number> = new Map();
  readonly #sent = new Map<number, Transfer>();
  /** The value of `knownLength` when each transfer was sent. */
  readonly #sentAfter = new Map<number, number>();
  /** Transfers that failed with an error guaranteeing that they had no effect. */
  readonly #rejected = new Set<number>();

  onSent(transfer: Transfer): void {
    this.#sent.set(transfer.id, transfer);
    this.#sentAfter.set(transfer.id, this.knownLength);
  }

  onAcknowledged(id: number, position: number): void {
    this.acknowledged.set(id, position);
    this.knownLength = Math.max(this.knownLength, position);
  }

  onRejected(id: number): void {
    this.#rejected.add(id);
  }

  onRead(read: Read): void {
    this.reads.push(read);
    this.knownLength = Math.max(this.knownLength, read.view.length);
  }

  /**
   * Discards results beyond the first `length` transfers, since a restore is allowed to lose them.
   */
  cutAt(length: number): void {
    for (const [id, position] of this.acknowledged) {
      if (position > length) this.acknowledged.delete(id);
    }
    this.reads = this.reads.filter(({ view }) => view.length <= length);
  }

  /** Yields each violation. `history` lists the transfer IDs in the final database, in order. */
  *problems(history: readonly number[]): Generator<string> {
    const seen = new Set<number>();
    for (const [before, id] of history.entries()) {
      if (before < (this.#sentAfter.get(id) ?? 0)) {
        yield `transfer ${id} is ordered before a result that was seen before it was sent`;
      }
      if (seen.has(id)) yield `transfer ${id} was applied twice`;
      if (this.#rejected.has(id)) yield `transfer ${id} was applied even though it was rejected`;
      if (!this.#sent.has(id)) yield `transfer ${id} was never sent`;
      seen.add(id);
    }
    for (const [id, position] of this.acknowledged) {
      if (history[position - 1] !== id) yield `transfer ${id} was acknowledged but has been lost`;
    }
    const views = this.#replay(history);
    for (const read of this.reads) {
      const problem = problemOf(read, views[read.view.length]);
      if (problem === undefined) continue;
      yield `a ${read.consistency} read on ${read.member} ${problem}: ${JSON.stringify(read.view)}`;
    }
  }

  /** Returns the expected view for every prefix of the history, indexed by length. */
  #replay(history: readonly number[]): View[] {
    const balances = Array.from({ length: ACCOUNTS }, () => OPENING_BALANCE);
    let stamps = "0";
    const views = [{ length: 0, lastId: 0, balances: balances.join(), stamps }];
    for (const id of history) {
      const { kind, source = 0, target = 0, amount = 0 } = this.#sent.get(id) ?? {};
      balances[source] = (balances[source] ?? 0) - amount;
      balances[target] = (balances[target] ?? 0) + amount;
      if (kind === "large") stamps = String(id);
      views.push({ length: views.length, lastId: id, balances: balances.join(), stamps });
    }
    return views;
  }
}

function problemOf({ view, minLength }: Read, correct: View | undefined): string | undefined {
  const sum = view.balances.split(",").reduce((total, balance) => total + Number(balance), 0);
  if (sum !== ACCOUNTS * OPENING_BALANCE) return `saw an incorrect total balance of ${sum}`;
  if (view.lastId !== correct?.lastId) return "saw a transfer that was later lost";
  if (view.balances !== correct.balances) {
    return `didn't see the expected balances ${correct.balances}`;
  }
  if (view.stamps !== correct.stamps) return "saw a partially applied large transfer";
  if (view.length < minLength) return `missed transfers up to position ${minLength}`;
  return undefined;
}
