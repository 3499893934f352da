// Sends bounded increments to a cluster over HTTP, retries each one with its idempotency key, and
// records every answer.
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { until } from "../../src/wait.ts";
import { ask } from "./harness.ts";

export type Increment = {
  readonly name: string;
  readonly by: number;
  readonly min?: number;
  readonly max?: number;
  readonly clamp?: boolean;
};

/** What a response says about one increment. A refusal doesn't have `added`. */
type Outcome = Increment & { readonly value: number; readonly added?: number };
type Answer = readonly Outcome[];

type Request = {
  readonly number: number;
  readonly increments: readonly Increment[];
  /** The answers to all of the request's attempts, including those that arrived late. */
  readonly answers: Answer[];
};

/** How long a caller waits for one node before it also tries the next. */
const PATIENCE_MS = 1000;

export class CapCallers {
  retries = 0;
  readonly #urls: readonly string[];
  readonly #requests: Request[] = [];
  readonly #attempts: Promise<unknown>[] = [];
  readonly #sending: Promise<unknown>[] = [];
  readonly #unexpected: string[] = [];

  constructor(urls: readonly string[]) {
    this.#urls = urls;
  }

  /** Resolves once the request has been granted or refused. */
  async send(increments: readonly Increment[]): Promise<void> {
    const request = { number: this.#requests.length, increments, answers: [] };
    this.#requests.push(request);
    const sending = this.#retry(request);
    this.#sending.push(sending);
    await sending;
  }

  /** Resolves once every request that has been sent so far has an answer. */
  async pendingAnswers(): Promise<void> {
    await Promise.all(this.#sending);
  }

  /** Repeats every eleventh request, as if its answer had been lost. */
  async resendSome(): Promise<void> {
    const some = this.#requests.filter(({ number }) => number % 11 === 0);
    await Promise.all(some.map((request) => this.#retry(request)));
  }

  refusedCounters(): readonly string[] {
    const refusals = this.#outcomes().filter(({ added }) => added === undefined);
    return [...new Set(refusals.map(({ name }) => name))].toSorted();
  }

  addGrantsTo(initial: Readonly<Record<string, number>>): Record<string, number> {
    const sums = { ...initial };
    for (const { name, added = 0 } of this.#outcomes()) sums[name] = (sums[name] ?? 0) + added;
    return sums;
  }

  /** Waits for any late answers, and returns everything that contradicts a bound or a key. */
  async violations(): Promise<readonly unknown[]> {
    await Promise.all(this.#attempts);
    const inconsistent = this.#requests.filter(({ answers }) =>
      answers.some((answer) => !isDeepStrictEqual(answer, answers[0])),
    );
    return [...this.#unexpected, ...inconsistent, ...this.#outcomes().filter(breaksBounds)];
  }

  #outcomes(): readonly Outcome[] {
    return this.#requests.flatMap(({ answers }) => answers[0] ?? []);
  }

  /** An attempt isn't cancelled when its caller moves on, so it can race with the next one. */
  async #retry(request: Request): Promise<void> {
    const known = request.answers.length;
    // Spread each kind of request over all of the nodes.
    let node = Math.floor(request.number / 7) + known;
    await until({ what: `an answer to request ${request.number}`, withinMs: 60_000 }, async () => {
      const attempt = this.#attempt(request, this.#urls[node % this.#urls.length] ?? "");
      this.#attempts.push(attempt);
      await Promise.race([attempt, delay(PATIENCE_MS)]);
      if (request.answers.length > known) return true;
      node += 1;
      this.retries += 1;
      return undefined;
    });
  }

  async #attempt({ number, increments, answers }: Request, url: string): Promise<void> {
    const [path, sent] = routeOf(increments);
    const headers = { "idempotency-key": `request-${number}` };
    const response = await ask(url, path, { method: "POST", body: sent, headers }).catch(() => {});
    if (response === undefined || response.status >= 500) return;
    if (response.status !== 200 && response.status !== 412) {
      this.#unexpected.push(JSON.stringify(response.body));
    }
    answers.push(answerOf(increments, response.body));
  }
}

function routeOf(increments: readonly Increment[]): readonly [path: string, body: object] {
  const [first, second] = increments;
  if (first !== undefined && second === undefined) {
    const { name, ...body } = first;
    return [`/v1/counters/${name}/increments`, body];
  }
  const writes = increments.map((increment) => ({ type: "increment", ...increment }));
  return ["/v1/batch", { atomic: true, writes }];
}

function answerOf(increments: readonly Increment[], body: object): Answer {
  type Result = Pick<Outcome, "value" | "added">;
  // These are the documented fields of an increment, a batch and a refusal.
  const fields = body as Result & { readonly results?: readonly Result[]; readonly step?: number };
  const { results = [fields], step = 0 } = fields;
  return results.flatMap(({ value, added }, position) => {
    const increment = increments[step + position];
    if (increment === undefined) return [];
    return { ...increment, value, ...(added !== undefined && { added }) };
  });
}

/** Returns true if a grant crossed a bound, or if a caller got less although there was room. */
function breaksBounds({ by, min = -Infinity, max = Infinity, value, added }: Outcome): boolean {
  const fits = (wanted: number) => wanted >= min && wanted <= max;
  if (added === undefined) return !fits(value) || fits(value + by);
  return !fits(value) || (added !== by && value !== max);
}
