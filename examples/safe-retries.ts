// A running total whose commands are safe to retry, based on Raft's client sessions (thesis 6.3).
// "Make retries safe" in the state machine guide explains what clients have to send.
//
// A request can only be applied at a log index after its `since`. So if we haven't forgotten
// anything after that index, a client that we don't know can't be retrying an applied request.

import { json } from "node:stream/consumers";
import type { CommittedCommand, StateMachine } from "@quorate/raft";

export type Command = { type: string; amount: number };
export type Request = { client: string; sequence: number; since: number; command: Command };
type Session = { sequence: number; index: number; result: number };
type Snapshot = { format: number; total: number; forgotten: number; sessions: [string, Session][] };

const MAX_CLIENTS = 10_000; // must be the same in every release

export class Total implements StateMachine<"total", number, number | "expired"> {
  #total = 0;
  #sessions = new Map<string, Session>(); // least recently used first
  #forgotten = 0; // the log index of the last request that we forgot

  apply(commands: readonly CommittedCommand[]) {
    return commands.map(({ index, data }) => {
      const request: Request = JSON.parse(new TextDecoder().decode(data));
      return this.#applyOnce(request, index);
    });
  }
  #applyOnce({ client, sequence, since, command }: Request, index: number) {
    const last = this.#sessions.get(client);
    if (last?.sequence === sequence) return last.result;
    const isTooOld = last === undefined ? since < this.#forgotten : sequence < last.sequence;
    if (isTooOld) return "expired";

    this.#total = this.run(command, this.#total);
    this.#sessions.delete(client);
    this.#sessions.set(client, { sequence, index, result: this.#total });
    for (const [oldest, session] of this.#sessions) {
      if (this.#sessions.size <= MAX_CLIENTS) break;
      this.#sessions.delete(oldest);
      this.#forgotten = session.index;
    }
    return this.#total;
  }
  run({ type, amount }: Command, total: number) {
    if (type === "add") return total + amount;
    throw new Error(`unknown command type "${type}"`);
  }
  query() {
    return this.#total;
  }
  snapshot() {
    const sessions = [...this.#sessions];
    const snapshot = { format: 1, total: this.#total, forgotten: this.#forgotten, sessions };
    return Buffer.from(JSON.stringify(snapshot));
  }
  async restore(chunks: AsyncIterable<Uint8Array>) {
    const { format, total, forgotten, sessions } = (await json(chunks)) as Snapshot;
    if (format !== 1) throw new Error(`unknown snapshot format ${format}`);
    this.#total = total;
    this.#forgotten = forgotten;
    this.#sessions = new Map(sessions);
  }
}

/**
 * Validates a client's request and encodes it for `propose`. Without this check, one bad request
 * would make `apply` throw on every node.
 */
export function encodeRequest({ client, sequence, since, command }: Request): Uint8Array {
  if (typeof client !== "string" || client.length > 64) {
    throw new Error('"client" must be a string of up to 64 characters');
  }
  const { type, amount } = command;
  if (type !== "add") throw new Error(`unknown command type "${type}"`);
  if (![sequence, since, amount].every(Number.isSafeInteger)) {
    throw new Error('"sequence", "since" and "amount" must be integers');
  }
  return Buffer.from(JSON.stringify({ client, sequence, since, command: { type, amount } }));
}
