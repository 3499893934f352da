// Runs reading SQL on any node. It sees the committed version, and never a pending write.

import { PAGE_BYTES } from "../pages/page.ts";
import type { Versions } from "../replication/versions.ts";
import { Connection, type Hooks } from "../sql/connection.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { WalHeader } from "../wal/wal-index.ts";

/** The bytes of page 1 from the number of the schema up to the encoding of strings. */
const SCHEMA_FIELDS = [40, 60] as const;

const firstPage = Buffer.alloc(PAGE_BYTES);

export class Reader {
  readonly #versions: Versions;
  readonly #hooks: Hooks;
  #connection: Connection | undefined;
  /** The version that the last read has seen. */
  #header: WalHeader | undefined;
  #schema = "";

  constructor(versions: Versions, hooks: Hooks) {
    this.#versions = versions;
    this.#hooks = hooks;
  }

  /** All statements see the same version. Throws `SQLITE_READONLY` for a statement that writes. */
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

  /** The cached statements of the connection would keep the columns of the old schema. */
  #closeIfSchemaChanged(): void {
    const schema = schemaOf(this.#versions);
    if (schema !== this.#schema) this.close();
    this.#schema = schema;
  }
}

/** Returns a string that changes with every committed change of the schema. */
export function schemaOf(versions: Versions): string {
  const version = versions.findCommitted(1);
  if (version !== undefined) versions.files.read(version, firstPage);
  return firstPage.toString("hex", ...SCHEMA_FIELDS);
}
