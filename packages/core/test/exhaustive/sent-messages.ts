// Models the network as numbered sets of messages. Once sent, a message can arrive at any later
// time, any number of times, or not at all, so the network's state is simply the set of all
// messages ever sent.

import type { Message } from "../../src/index.ts";
import { serverIds } from "./scope.ts";
import type { MessageNumbers } from "./server-states.ts";

/**
 * The messages addressed to one recipient. Equal lists share a single object, so that their effects
 * only have to be computed once.
 */
export type Mail = { readonly messages: readonly number[] };

type SentSet = {
  readonly all: ReadonlySet<number>;
  /** The messages for each recipient, in `serverIds` order. */
  readonly mails: readonly Mail[];
};

/** Assigns a number to each distinct set of messages that one server can have sent. */
export class SentMessages {
  readonly #messages: MessageNumbers;
  readonly #sets: SentSet[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #mails = new Map<string, Mail>();
  readonly #sums = new Map<string, number>();

  constructor(messages: MessageNumbers) {
    this.#messages = messages;
    // Register the empty set first so that it gets number 0.
    this.#numberOf([]);
  }

  /** Returns a set's messages grouped by recipient, in `serverIds` order. */
  mails(set: number): readonly Mail[] {
    return this.#sets[set]?.mails ?? [];
  }

  all(set: number): ReadonlySet<number> {
    return this.#sets[set]?.all ?? new Set();
  }

  /** Returns the number of the set that results from adding `messages` to `set`. */
  with(set: number, messages: readonly number[]): number {
    if (messages.length === 0) return set;
    const key = `${set}:${messages.join()}`;
    const known = this.#sums.get(key);
    if (known !== undefined) return known;
    const sum = this.#numberOf(
      [...new Set([...this.all(set), ...messages])].toSorted((a, b) => a - b),
    );
    this.#sums.set(key, sum);
    return sum;
  }

  #numberOf(all: readonly number[]): number {
    const key = all.join();
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#oneVotePerTerm(all);
    const byReceiver = Map.groupBy(all, (number) => this.#messages.message(number).to);
    const mails = serverIds.map((receiver) => this.#mailOf(byReceiver.get(receiver) ?? []));
    const number = this.#sets.push({ all: new Set(all), mails }) - 1;
    this.#numbers.set(key, number);
    return number;
  }

  #mailOf(messages: readonly number[]): Mail {
    const key = messages.join();
    const mail = this.#mails.get(key) ?? { messages };
    this.#mails.set(key, mail);
    return mail;
  }

  /** A server votes at most once per term, even if it crashes and restarts (thesis 3.4). */
  #oneVotePerTerm(all: readonly number[]): void {
    const candidates = new Map<number, string>();
    for (const { term, to } of all.map((number) => this.#messages.message(number)).filter(isVote)) {
      const other = candidates.get(term) ?? to;
      if (other !== to) {
        throw new Error(`One vote per term: votes for ${other} and ${to} in term ${term}`);
      }
      candidates.set(term, to);
    }
  }
}

function isVote(message: Message): boolean {
  return message.type === "voteResponse" && message.granted;
}
