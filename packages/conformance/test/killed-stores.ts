// Stores for the tests with child processes. The suite cannot see the file operations of the log,
// which is in a native database. A location selects a mistake.

import { appendFileSync, existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { deserialize, serialize } from "node:v8";
import type { ChecksummedSnapshot, DurableStateMachine, LogStorage } from "@quorate/contracts";
import { concatBytes, createLogStorage, createSnapshotStore } from "@quorate/contracts/adapter-kit";

export type Mistake =
  | "none"
  | "uses no transaction"
  | "ignores the errors of its database"
  | "persists later"
  | "overwrites its file"
  | "never syncs"
  | "syncs before its last write"
  | Habit;

/** Correct ways to write that look like a missing sync. */
export type Habit =
  | "leaves a hint and a pid file unsynced"
  | "writes with O_SYNC"
  | "syncs through another descriptor"
  | "lets a database sync a file";

export type Place = { readonly directory: string; readonly mistake: Mistake };

export const module = import.meta.url;

/** A log that writes its content as one row, and each entry as a further row. */
export function openNativeLog({ directory, mistake }: Place): LogStorage {
  let database: DatabaseSync;
  return createLogStorage({
    async load() {
      database = new DatabaseSync(join(directory, "log"));
      database.exec("pragma synchronous = off; create table if not exists parts (value)");
      const rows = database.prepare("select value from parts order by rowid").all();
      const [head, ...entries] = rows.map(({ value }) => deserialize(value as Uint8Array));
      return head && { ...head, entries };
    },
    async store(_changes, { entries, ...head }) {
      try {
        if (mistake !== "uses no transaction") database.exec("begin");
        database.exec("delete from parts");
        const insert = database.prepare("insert into parts values (?)");
        for (const part of [head, ...entries]) insert.run(serialize(part));
        if (database.isTransaction) database.exec("commit");
      } catch (error) {
        if (mistake !== "ignores the errors of its database") throw error;
      }
    },
    close: async () => database.close(),
  });
}

type Saved = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

/** A machine that counts how often each of four keys was applied, and persists that in a file. */
export function openFileMachine(place: Place): DurableStateMachine<number, number, number> {
  const path = join(place.directory, "counts");
  let counts = new Uint8Array(4);
  let saved: Saved | undefined;
  const snapshots = createSnapshotStore(path, async () => {
    loadOtherFiles(place);
    saved = existsSync(path) ? deserialize(readFileSync(path)) : undefined;
    return {
      found: saved?.stored,
      async begin() {
        const blocks: Uint8Array[] = [];
        return {
          append: async (block) => void blocks.push(block),
          async install(stored) {
            saved = { stored, content: concatBytes(blocks) };
            save(path, serialize(saved), place.mistake);
          },
          discard: async () => {},
        };
      },
      open: async () => saved && readerOf(saved),
    };
  });
  return {
    snapshots,
    apply: (commands) =>
      commands.map(({ data: [key = 0] }) => (counts[key] = (counts[key] ?? 0) + 1)),
    query: (key) => counts[key] ?? 0,
    async persist(position) {
      const writer = await snapshots.create(position);
      await writer.write(counts.slice());
      return writer.commit();
    },
    install: async () => void (counts = Uint8Array.from(saved?.content ?? counts)),
  };
}

function readerOf({ stored, content }: Saved) {
  const read = async (offset: number, length: number) => content.slice(offset, offset + length);
  return { snapshot: stored, read, close: async () => {} };
}

function save(path: string, bytes: Uint8Array, mistake: Mistake): void {
  if (mistake === "persists later") {
    setImmediate(() => save(path, bytes, "none"));
    return;
  }
  const target = mistake === "overwrites its file" ? path : `${path}.new`;
  write(target, bytes, mistake);
  renameSync(target, path);
}

function write(path: string, bytes: Uint8Array, mistake: Mistake): void {
  if (mistake === "syncs before its last write") {
    writeFileSync(path, bytes.subarray(0, -1), { flush: true });
    appendFileSync(path, bytes.subarray(-1));
  } else if (mistake === "writes with O_SYNC") {
    writeFileSync(path, "", { flush: true });
    appendFileSync(path, bytes, { flag: "as" });
  } else if (mistake === "syncs through another descriptor") {
    writeFileSync(path, bytes);
    appendFileSync(path, "", { flush: true });
  } else {
    writeFileSync(path, bytes, { flush: mistake !== "never syncs" });
  }
}

/** Throws if the suite has emptied a file that it must leave alone. */
function loadOtherFiles({ directory, mistake }: Place): void {
  const path = join(directory, mistake === "lets a database sync a file" ? "database" : "pid");
  if (existsSync(path) && readFileSync(path).length === 0) throw new Error(`${path} is empty`);
  if (mistake === "leaves a hint and a pid file unsynced") {
    writeFileSync(path, String(process.pid));
    writeFileSync(join(directory, "hint"), "loaded");
  } else if (mistake === "lets a database sync a file") {
    writeFileSync(path, "");
    const database = new DatabaseSync(path);
    database.exec("create table parts (value)");
    database.close();
  }
}
