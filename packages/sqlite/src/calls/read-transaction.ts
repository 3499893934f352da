// A read-only transaction. It runs on this member's file and takes no lock, so writes continue.
// All its statements see one version, with every write that ended before its first statement.

import type { ReadView } from "../engine/read-views.ts";
import type { Result, Statement } from "../sql/statement.ts";

/** Has the methods of `OpenTransaction`. Do not call `execute` after the end. */
export class ReadTransaction {
  readonly #openView: () => Promise<ReadView>;
  #view: Promise<ReadView> | undefined;

  constructor(openView: () => Promise<ReadView>) {
    this.#openView = openView;
  }

  async execute(statements: readonly Statement[]): Promise<readonly Result[]> {
    this.#view ??= this.#openView();
    const view = await this.#view;
    return view.read(statements);
  }

  commit(): Promise<void> {
    return this.rollback();
  }

  async rollback(): Promise<void> {
    // The first statement has already reported why the view did not open.
    const view = await this.#view?.catch(() => undefined);
    view?.close();
  }
}
