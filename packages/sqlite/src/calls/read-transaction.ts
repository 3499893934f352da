// A read-only transaction. It runs on this node's file and takes no lock, so writes continue.
// All its statements see one version, with every write that ended before its first statement.

import type { ReadView } from "../engine/read-views.ts";
import type { KillableView } from "../killable/killable-reads.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { SqlSpans } from "./sql-spans.ts";

type View = ReadView | KillableView;

/** Has the methods of `OpenTransaction`. Do not call `execute` after the end. */
export class ReadTransaction {
  /** The hash of the version that it reads, after its first statement. */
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
    // The first statement has already reported why the view did not open.
    const view = await this.#view?.catch(() => undefined);
    view?.close();
  }
}
