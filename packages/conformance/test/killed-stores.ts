// Stores for the tests with child processes. The suite cannot see the file operations of the log,
// which is in a native database. A location selects a mistake.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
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
  | "never syncs";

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
  writeFileSync(target, bytes, { flush: mistake !== "never syncs" });
  renameSync(target, path);
}
