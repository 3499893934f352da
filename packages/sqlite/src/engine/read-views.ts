// The views of a node's read-only transactions. Each view is a connection with an open read
// transaction of SQLite, so it keeps seeing the version that was committed when it opened.
//
// A view depends on the database file and on the numbers of its frames in the WAL. So the engine
// drops no frames while a view is open, and ends all views before a checkpoint changes the file.
//
// A pin is a view whose connection is in another process: see killable/.
// A shared view is one whose connection is in another thread: see lending/.

import type { Versions } from "../replication/versions.ts";
import { Connection, type Hooks } from "../sql/connection.ts";
import { transactionLost } from "../sql/errors.ts";
import type { Result, Statement } from "../sql/statement.ts";
import type { DatabaseFiles } from "../wal/database-files.ts";
import type { SharedView } from "../wal/shared-view.ts";
import type { WalHeader } from "../wal/wal-index.ts";
import { schemaOf } from "./reader.ts";

export type ReadView = {
  /** The hash of the version that the view sees. */
  readonly version: string;
  /** Throws `SQLITE_READONLY` for a statement that writes, or `QUORATE_TRANSACTION_LOST`. */
  readonly read: (statements: readonly Statement[]) => Result[];
  /** Idempotent. */
  readonly close: () => void;
};

/** A version that stays readable in the files until it is released or lost. */
export type Pin = {
  readonly files: DatabaseFiles;
  readonly header: WalHeader;
  /** A connection can serve two pins of the same files only if this string is equal. */
  readonly era: string;
  /** Aborted with `QUORATE_TRANSACTION_LOST` before the files change. */
  readonly lost: AbortSignal;
  /** Idempotent. */
  readonly release: () => void;
};

/** Each view has its own page cache, and one client may hold more than a hundred views. */
const CACHE_KIB = 256;

export class ReadViews {
  readonly #versions: Versions;
  readonly #hooks: Hooks;
  readonly #connections = new Set<Connection>();
  readonly #pins = new Set<AbortController>();
  /** How often `closeAll` was called. */
  #closings = 0;
  /** The committed schema, once a view is shared. */
  #sharedSchema: string | undefined;

  constructor(versions: Versions, hooks: Hooks) {
    this.#versions = versions;
    this.#hooks = hooks;
  }

  /** A shared view counts only during a read, because it stays open while its thread is idle. */
  get isEmpty(): boolean {
    if (this.#versions.files.index.sharedView?.isReading === true) return false;
    return this.#connections.size === 0 && this.#pins.size === 0;
  }

  open(): ReadView {
    const { files, committed } = this.#versions;
    files.index.show(committed.header);
    const connection = new Connection(files, "reader", this.#hooks);
    this.#connections.add(connection);
    try {
      // This comes after `setup`, whose cache size is meant for the two lasting connections.
      connection.runOwn(`pragma cache_size = -${CACHE_KIB}`);
      connection.runOwn("begin");
      // SQLite chooses the version at the first read, not at `begin`.
      connection.runOwn("pragma schema_version");
    } catch (error) {
      this.#close(connection);
      throw error;
    }
    return {
      version: committed.summary.hash,
      read: (statements) => this.#read(connection, statements),
      close: () => this.#close(connection),
    };
  }

  /** Pins the committed version. */
  pin(): Pin {
    const versions = this.#versions;
    // After a repair, a page cache may have corrupted bytes. After a drop, the frames have moved.
    const era = `${this.#closings} ${versions.dropCount} ${schemaOf(versions)}`;
    const loss = new AbortController();
    this.#pins.add(loss);
    const release = () => void this.#pins.delete(loss);
    const { files, committed } = versions;
    return { files, header: committed.header, era, lost: loss.signal, release };
  }

  share(view: SharedView): void {
    this.#versions.files.index.sharedView = view;
    this.#sharedSchema ??= schemaOf(this.#versions);
  }

  /** Another thread would compile for the old schema, and keep the columns of its statements. */
  onCommit(pages: ReadonlyMap<number, unknown>): void {
    if (this.#sharedSchema === undefined || !pages.has(1)) return;
    const schema = schemaOf(this.#versions);
    if (schema !== this.#sharedSchema) this.#versions.files.index.sharedView?.revoke();
    this.#sharedSchema = schema;
  }

  closeAll(): void {
    this.#versions.files.index.sharedView?.revoke();
    this.#closings += 1;
    for (const loss of this.#pins) loss.abort(fileChanged());
    this.#pins.clear();
    for (const connection of this.#connections) this.#close(connection);
  }

  #read(connection: Connection, statements: readonly Statement[]): Result[] {
    if (!this.#connections.has(connection)) throw fileChanged();
    // SQLite ends a transaction after some errors. The next read would see any version.
    if (!connection.isInTransaction) throw transactionLost("an earlier statement has failed");
    return connection.runAll(statements, "read");
  }

  #close(connection: Connection): void {
    if (this.#connections.delete(connection)) connection.close();
  }
}

function fileChanged(): Error {
  return transactionLost("a checkpoint or a repair has changed the file that it was reading");
}
