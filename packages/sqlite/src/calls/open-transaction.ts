// An interactive transaction, whose statements run one at a time on the leader while holding the
// write lock. The rows they return are provisional, because they may reflect writes that haven't
// committed yet.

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
/**
 * Holds back a statement if its transaction might be nested inside another one. See
 * stray-writes.ts.
 */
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
  /**
   * Releases the lock as soon as the signal fires. Otherwise a callback that ignores the signal
   * would hold the lock until its next statement.
   */
  readonly #onAbort = (): void => {
    this.#previous = this.#previous.then(() => this.#session.abort(this.#options.signal?.reason));
  };

  /** `options` applies separately to each statement and to the commit. */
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

  /** True until `commit` or `rollback` is called. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Runs statements in order, stopping at the first failure. The first call acquires the write
   * lock. The transaction can continue after a SQLite error, but not after
   * `QUORATE_TRANSACTION_LOST`.
   */
  execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    return this.#spans.around(statements, async (traceparent) => {
      this.#checkOpen();
      const payload = encodePayload(statements);
      const send: Send = (options) => this.#session.execute(payload, { ...options, traceparent });
      const completion = await this.#inOrder(() => this.#admit(send));
      // The cast is safe because the engine answers `execute` with the statements' results.
      return unwrap(decodeCompletion(completion)) as Result[];
    });
  }

  /**
   * Resolves once the writes have been replicated to a majority. The transaction ends even if the
   * commit fails.
   */
  commit(): Promise<void> {
    return this.#end("commit", this.#options);
  }

  /**
   * Rolls back, and resolves once all the data that the transaction read has committed. If this
   * rejects, the transaction may have seen rows that never commit.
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
      hint: "await every statement before ending the transaction",
      outcome: "none",
    });
  }
}
