// Decides whether a write could be part of a migration, such as a backfill.
//
// A backfill's SQL looks like any other write, so we go by where it comes from. A migration tool
// inspects the schema before it does anything else, so a write could be part of a migration if it
// has the same origin as that inspection. This rules out a server's requests, and anything that it
// only begins once it's listening. A worker's writes can't be ruled out.

import { categoryOf } from "@quorate/sqlite/internal";
import type { CallOrigin } from "../protocol.ts";
import { changesSchema, concernsSchema, isReadonly } from "../sql-text.ts";

export class BackfillDetector {
  /** The origin of the statements that are running now. */
  origin: CallOrigin = { id: 0, isRequest: false };
  readonly #migratingIds = new Set<number>();
  #lastWrite: string | undefined;

  /** Records that the current origin has started a migration turn or changed the schema. */
  onMigrating(): void {
    this.#migratingIds.add(this.origin.id);
  }

  /** Records a statement, and returns true if it's a write that could be part of a migration. */
  onStatement(sql: string): boolean {
    if (changesSchema(sql) || categoryOf(sql) === "transaction") return false;
    // A backfill that's already under way keeps repeating itself after the server starts listening.
    const isSign = concernsSchema(sql) || sql === this.#lastWrite;
    if (isSign && !this.origin.isRequest) this.onMigrating();
    if (isReadonly(sql) || !this.#migratingIds.has(this.origin.id)) return false;
    this.#lastWrite = sql;
    return true;
  }
}
