// A `DurableStateMachine` that stores counters in a SQLite file. To adapt it to your own data,
// change `SCHEMA`, `runCommand` and `query`. See state-on-disk.ts for how to run it.
//
// All commands since the last `persist` run in a single open transaction, which `persist` commits
// along with the log position. After a crash, the file therefore holds exactly the state at that
// position, and the node replays the later commands from its log.

import fs from "node:fs";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import {
  type CommittedCommand,
  type DurableStateMachine,
  QuorateError,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
  type StoredSnapshot,
} from "@quorate/contracts";
import { crc32, StoreFiles } from "@quorate/contracts/adapter-kit";

/**
 * This defines the initial state, so it must never change. Use a command for later schema changes.
 * Avoid deferred constraints, because they would fail in `persist`, long after the command that
 * violated them.
 */
const SCHEMA = "create table counters (name text primary key, value integer)";

/**
 * Increments the counter that the command names. Throwing stops the node, so return expected errors
 * as results instead. If you add command types, do throw on a type that you don't know, because
 * skipping a newer release's command would lose the write.
 */
function runCommand(database: DatabaseSync, command: Uint8Array): number {
  const name = new TextDecoder().decode(command);
  const increment = database.prepare(
    "insert into counters values (?, 1) on conflict do update set value = value + 1 returning *",
  );
  return Number(increment.get(name)?.["value"]);
}

export class SqliteMachine implements DurableStateMachine<string, number, number> {
  readonly snapshots: DatabaseStore;

  constructor(directory: string) {
    this.snapshots = new DatabaseStore(directory);
  }

  apply(commands: readonly CommittedCommand[]): number[] {
    const { database } = this.snapshots;
    return commands.map(({ data }) => {
      database.exec("savepoint command");
      const result = runCommand(database, data);
      // This throws if the command ended the transaction, for example with `on conflict rollback`.
      // Otherwise the node would carry on after silently losing the earlier commands.
      database.exec("release command");
      return result;
    });
  }

  query(name: string): number {
    const select = this.snapshots.database.prepare("select value from counters where name = ?");
    return Number(select.get(name)?.["value"] ?? 0);
  }

  async persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    return this.snapshots.commit(position);
  }

  async install(): Promise<void> {
    this.snapshots.switchToLatest();
  }
}

/**
 * A snapshot store that exposes the committed database as a snapshot, and receives copies of the
 * leader's database.
 */
class DatabaseStore implements SnapshotStore {
  readonly #liveFile: string;
  /** Holds a database that has been fully received from the leader but not yet installed. */
  readonly #receivedFile: string;
  readonly #temporaryDirectory: string;
  readonly #files = new StoreFiles(fs.statSync);
  #database: DatabaseSync | undefined;
  #latest: { readonly snapshot: StoredSnapshot; readonly file: string } | undefined;

  constructor(directory: string) {
    this.#liveFile = join(directory, "state.db");
    this.#receivedFile = join(directory, "received.db");
    this.#temporaryDirectory = join(directory, "temporary");
  }

  get database(): DatabaseSync {
    if (this.#database !== undefined) return this.#database;
    throw new QuorateError({ code: "QUORATE_CLOSED", message: "the database is not open" });
  }

  async load(): Promise<StoredSnapshot | undefined> {
    fs.rmSync(this.#temporaryDirectory, { recursive: true, force: true });
    fs.mkdirSync(this.#temporaryDirectory, { recursive: true });
    sync(join(this.#liveFile, "../.."));
    this.#open();
    for (const file of [this.#liveFile, this.#receivedFile]) {
      const snapshot = snapshotIn(file);
      if (snapshot !== undefined && this.#isNewer(snapshot)) this.#latest = { snapshot, file };
    }
    if (this.#latest === undefined) this.database.exec(SCHEMA);
    return this.#latest?.snapshot;
  }

  commit(position: SnapshotPosition): StoredSnapshot {
    this.#checkNewer(position);
    const { database } = this;
    const size = "select page_count * page_size as bytes from pragma_page_count, pragma_page_size";
    const snapshot = { ...position, sizeBytes: Number(database.prepare(size).get()?.["bytes"]) };
    database.prepare("replace into raft values (1, ?)").run(JSON.stringify(snapshot));
    database.exec("commit; begin immediate");
    this.#latest = { snapshot, file: this.#liveFile };
    fs.rmSync(this.#receivedFile, { force: true });
    return snapshot;
  }

  switchToLatest(): void {
    if (this.#latest?.file !== this.#receivedFile) return;
    // Turn off WAL mode first, because a leftover write-ahead log would corrupt the new file.
    this.database.exec("rollback; pragma journal_mode = delete");
    this.#closeDatabase();
    renameDurably(this.#receivedFile, this.#liveFile);
    this.#latest = { ...this.#latest, file: this.#liveFile };
    this.#open();
  }

  /**
   * Serves the snapshot from a copy, because commands keep being applied during the transfer. The
   * node is blocked while the copy is made.
   */
  async openLatest(): Promise<SnapshotReader | undefined> {
    if (this.#latest === undefined) return undefined;
    const copy = join(this.#temporaryDirectory, crypto.randomUUID());
    // Use a second connection, which only sees committed data.
    withDatabase(this.#latest.file, (committed) => committed.prepare("vacuum into ?").run(copy));
    const snapshot = { ...this.#latest.snapshot, sizeBytes: fs.statSync(copy).size };
    const handle = await fs.promises.open(copy);
    return {
      snapshot,
      async read(offsetBytes, lengthBytes) {
        const buffer = new Uint8Array(lengthBytes);
        const { bytesRead } = await handle.read(buffer, 0, lengthBytes, offsetBytes);
        return buffer.subarray(0, bytesRead);
      },
      async close() {
        await handle.close();
        fs.rmSync(copy, { force: true });
      },
    };
  }

  async create(position: SnapshotPosition): Promise<SnapshotWriter> {
    this.#checkNewer(position);
    const draft = join(this.#temporaryDirectory, crypto.randomUUID());
    const abort = async () => fs.rmSync(draft, { force: true });
    let sizeBytes = 0;
    let checksum = 0;
    return {
      get sizeBytes() {
        return sizeBytes;
      },
      async write(chunk) {
        fs.appendFileSync(draft, chunk);
        sizeBytes += chunk.length;
        checksum = crc32(chunk, checksum);
      },
      commit: async (expected = { sizeBytes, checksum }) => {
        try {
          if (expected.sizeBytes !== sizeBytes || expected.checksum !== checksum) throw corrupted();
          return this.#keepReceived(draft, { ...position, sizeBytes });
        } finally {
          await abort();
        }
      },
      abort,
    };
  }

  findLostFile(): string | undefined {
    return this.#files.findLost();
  }

  async close(): Promise<void> {
    this.#closeDatabase();
  }

  #keepReceived(draft: string, snapshot: StoredSnapshot): StoredSnapshot {
    this.#checkNewer(snapshot);
    // Overwrite the stored position, because after a recovery its cluster ID differs from the one
    // in the received file.
    withDatabase(draft, (received) =>
      received.prepare("replace into raft values (1, ?)").run(JSON.stringify(snapshot)),
    );
    sync(draft);
    renameDurably(draft, this.#receivedFile);
    this.#latest = { snapshot, file: this.#receivedFile };
    return snapshot;
  }

  #open(): void {
    this.#database = new DatabaseSync(this.#liveFile);
    this.#database.exec(`
      pragma journal_mode = wal;
      pragma synchronous = full;
      create table if not exists raft (id integer primary key, snapshot text);
      begin immediate`);
    this.#files.add(this.#liveFile);
  }

  /** Closes the database, rolling back the open transaction. */
  #closeDatabase(): void {
    this.#files.forget(this.#liveFile);
    this.#database?.close();
    this.#database = undefined;
  }

  #isNewer({ index }: SnapshotPosition): boolean {
    return index > (this.#latest?.snapshot.index ?? 0);
  }

  #checkNewer(position: SnapshotPosition): void {
    if (this.#isNewer(position)) return;
    const message = `a snapshot at index ${position.index} or later already exists`;
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_STALE", message });
  }
}

function snapshotIn(file: string): StoredSnapshot | undefined {
  if (fs.statSync(file, { throwIfNoEntry: false }) === undefined) return undefined;
  const row = withDatabase(file, (database) => database.prepare("select * from raft").get());
  return row === undefined ? undefined : JSON.parse(String(row["snapshot"]));
}

function withDatabase<Result>(file: string, work: (database: DatabaseSync) => Result): Result {
  const database = new DatabaseSync(file);
  try {
    return work(database);
  } finally {
    database.close();
  }
}

function renameDurably(from: string, to: string): void {
  fs.renameSync(from, to);
  sync(dirname(to));
}

function sync(path: string): void {
  const descriptor = fs.openSync(path, "r");
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

function corrupted(): QuorateError {
  const message = "the received database has the wrong size or checksum";
  return new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
}
