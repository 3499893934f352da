// The state that tools expect of a connection of their own: `BEGIN` opens a transaction, and later
// statements belong to it. A transaction of the libsql client and a stream of Hrana are sessions.

import { codeOf, QuorateError } from "@quorate/contracts";
import type { Driver } from "../calls/driver.ts";
import type { OpenTransaction } from "../calls/open-transaction.ts";
import { noResult, type Result, type Statement } from "../sql/statement.ts";
import { controlOf } from "./control.ts";
import { splitScript } from "./script.ts";

export class Session {
  readonly #driver: Driver;
  #transaction: OpenTransaction | undefined;

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  get isInTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  async execute(statement: Statement): Promise<Result> {
    const control = controlOf(statement.sql);
    if (control === "begin" || control === "beginRead") this.begin();
    else if (control === "commit" || control === "rollback") await this.end(control);
    else return (await this.run([statement]))[0] ?? noResult;
    return noResult;
  }

  async executeScript(script: string): Promise<void> {
    for (const sql of splitScript(script)) await this.execute({ sql, isScript: true });
  }

  async run(statements: readonly Statement[]): Promise<readonly Result[]> {
    try {
      return await (this.#transaction?.execute(statements) ??
        this.#driver.run({ place: "alone", statements }));
    } catch (error) {
      if (codeOf(error) === "QUORATE_TRANSACTION_LOST") this.close();
      throw error;
    }
  }

  begin(): void {
    if (this.isInTransaction) throw misplaced("cannot start a transaction within a transaction");
    this.#transaction = this.#driver.begin();
  }

  async end(type: "commit" | "rollback"): Promise<void> {
    const transaction = this.#transaction;
    if (transaction === undefined) throw misplaced(`cannot ${type} - no transaction is active`);
    this.#transaction = undefined;
    await transaction[type]();
  }

  close(): void {
    if (this.isInTransaction) this.end("rollback").catch(() => {});
  }
}

function misplaced(message: string): QuorateError {
  const hint = "pair each BEGIN with one COMMIT or ROLLBACK";
  return new QuorateError({ code: "SQLITE_ERROR", message, hint, details: { errcode: 1 } });
}
