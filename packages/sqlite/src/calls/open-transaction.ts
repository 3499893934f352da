// An interactive transaction. Its statements run on the leader, one after the other, under the
// write lock. Their rows are provisional: they may rest on writes that are not committed yet.

import { QuorateError } from "@quorate/contracts";
import type { CallOptions } from "@quorate/raft";
import type { Span } from "@quorate/state/internal";
import { decodeCompletion } from "@quorate/state/protocol";
import { unwrap } from "../engine/completions.ts";
import { encodePayload } from "../engine/requests.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { LockSession } from "./lock-session.ts";
import type { SqlSpans } from "./sql-spans.ts";

type Send = (options: CallOptions) => Promise<Uint8Array>;
/** Delays a statement while its transaction may be nested in another one. See stray-writes.ts. */
type Admit = (send: Send) => Promise<Uint8Array>;

type Parts = {
  readonly session: LockSession;
  readonly spans: SqlSpans;
  readonly options: CallOptions;
  readonly admit: Admit;
};

export class OpenTransaction {
  readonly #spans: SqlSpans;
  readonly #session: LockSession;
  readonly #options: CallOptions;
  readonly #admit: Admit;
  #previous: Promise<unknown> = Promise.resolve();
  #isOpen = true;
  /** The callback may ignore the signal, and would keep the lock until its next statement. */
  readonly #onAbort = (): void => {
    this.#previous = this.#previous.then(() => this.#session.abort(this.#options.signal?.reason));
  };

  /** The options apply to each statement, and to the commit. */
  constructor({ session, spans, options, admit }: Parts) {
    this.#spans = spans;
    this.#admit = admit;
    this.#session = session;
    this.#options = options;
    options.signal?.addEventListener("abort", this.#onAbort);
  }

  get span(): Span | undefined {
    return this.#spans.transaction;
  }

  /** See `Step.version`. */
  get version(): string | undefined {
    return this.#session.version;
  }

  /** False from the call of `commit` or `rollback` on. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Runs statements until one fails. The transaction can continue after an error of SQLite, but not
   * after `QUORATE_TRANSACTION_LOST`. The first call takes the write lock.
   */
  execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    return this.#spans.around(statements, async (traceparent) => {
      this.#checkOpen();
      const payload = encodePayload(statements);
      const send: Send = (options) => this.#session.execute(payload, { ...options, traceparent });
      const completion = await this.#inOrder(() => this.#admit(send));
      // The engine responds to these statements with their results.
      return unwrap(decodeCompletion(completion)) as Result[];
    });
  }

  /** Resolves when a majority has the writes. After an error, the transaction is over too. */
  commit(): Promise<void> {
    return this.#end("commit", this.#options);
  }

  /**
   * Resolves when everything that the transaction has read is committed. If it rejects, those rows
   * may never have existed.
   */
  rollback(): Promise<void> {
    const { signal: _signal, ...withoutSignal } = this.#options;
    return this.#end("rollback", withoutSignal);
  }

  async #end(type: "commit" | "rollback", options: CallOptions): Promise<void> {
    this.#checkOpen();
    this.#isOpen = false;
    this.#options.signal?.removeEventListener("abort", this.#onAbort);
    await this.#spans.end(type, (traceparent) =>
      this.#inOrder(async () => {
        if (!this.#session.hasBegun) return;
        await this.#session.send(type, new Uint8Array(0), { ...options, traceparent });
      }),
    );
  }

  #inOrder<Value>(send: () => Promise<Value>): Promise<Value> {
    const sent = this.#previous.then(send);
    this.#previous = sent.catch(() => {});
    return sent;
  }

  #checkOpen(): void {
    if (this.#isOpen) return;
    throw new QuorateError({
      code: "QUORATE_CLOSED",
      message: "the transaction has already ended",
      hint: "await every statement before the transaction ends",
      outcome: "none",
    });
  }
}
