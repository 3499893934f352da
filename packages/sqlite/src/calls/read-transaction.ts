// A read-only transaction. It runs against the local database file without taking a lock, so it
// doesn't block writes. All of its statements see the same version, which includes every write that
// completed before the first statement.

import type { ReadView } from "../engine/read-views.ts";
import type { KillableView } from "../killable/killable-reads.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { SqlSpans } from "./sql-spans.ts";

type View = ReadView | KillableView;

/**
 * Provides the same methods as `OpenTransaction`. Don't call `execute` after the transaction has
 * ended.
 */
export class ReadTransaction {
  /** The hash of the database version being read. Set by the first statement. */
  version: string | undefined;
  readonly #spans: SqlSpans;
  readonly #openView: () => Promise<View>;
  #view: Promise<View> | undefined;

  constructor(spans: SqlSpans, openView: () => Promise<View>) {
    this.#spans = spans;
    this.#openView = openView;
  }

  execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    return this.#spans.around(statements, async () => {
      this.#view ??= this.#openView();
      const view = await this.#view;
      this.version = view.version;
      return view.read(statements);
    });
  }

  commit(): Promise<void> {
    return this.#spans.end("commit", () => this.#close());
  }

  rollback(): Promise<void> {
    return this.#spans.end("rollback", () => this.#close());
  }

  async #close(): Promise<void> {
    // If the view failed to open, the first statement has already reported the error.
    const view = await this.#view?.catch(() => undefined);
    view?.close();
  }
}
