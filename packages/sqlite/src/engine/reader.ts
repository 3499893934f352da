// Runs read-only SQL on any node. Reads see the committed version and never see pending writes.

import { PAGE_BYTES } from "../pages/page.ts";
import type { Versions } from "../replication/versions.ts";
import { Connection, type Hooks } from "../sql/connection.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { WalHeader } from "../wal/wal-index.ts";

/**
 * The byte range in the database header (page 1) from the schema cookie through the text encoding.
 */
const SCHEMA_FIELDS = [40, 60] as const;

const firstPage = Buffer.alloc(PAGE_BYTES);

export class Reader {
  readonly #versions: Versions;
  readonly #hooks: Hooks;
  #connection: Connection | undefined;
  /** The version seen by the most recent read. */
  #header: WalHeader | undefined;
  #schema = "";

  constructor(versions: Versions, hooks: Hooks) {
    this.#versions = versions;
    this.#hooks = hooks;
  }

  /**
   * Runs all the statements against the same version. Throws `SQLITE_READONLY` if one of them tries
   * to write.
   */
  read(statements: readonly Statement[]): Result[] {
    const { files, committed } = this.#versions;
    if (committed.header !== this.#header) this.#closeIfSchemaChanged();
    this.#header = committed.header;
    files.index.show(committed.header);
    this.#connection ??= new Connection(files, "reader", this.#hooks);
    return this.#connection.runAll(statements, "read");
  }

  close(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }

  /**
   * Closes the connection after a schema change, because its cached statements would keep returning
   * the old columns.
   */
  #closeIfSchemaChanged(): void {
    const schema = schemaOf(this.#versions);
    if (schema !== this.#schema) this.close();
    this.#schema = schema;
  }
}

/** Returns a fingerprint that changes whenever a schema change commits. */
export function schemaOf(versions: Versions): string {
  const version = versions.findCommitted(1);
  if (version !== undefined) versions.files.read(version, firstPage);
  return firstPage.toString("hex", ...SCHEMA_FIELDS);
}
