// A log storage that is one text file, with one line for each call of `store`. It is simple and
// durable, but not fast.
//
// This file only reads and writes the disk. `createLogStorage` keeps the log in memory, orders the
// calls, validates them and creates the errors.

import { statSync } from "node:fs";
import { type FileHandle, mkdir, open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { type LogStorage, QuorateError } from "@quorate/contracts";
import {
  changeLog,
  checkStorageKind,
  createLogStorage,
  emptyLog,
  logCorrupt,
  markerFileName,
  StoreFiles,
} from "@quorate/contracts/adapter-kit";
import type { LogChange, LogContent } from "@quorate/contracts/adapter-kit";
import { checksumOf, readIfPresent, replaceFile, sync } from "./disk.ts";
import { type Lock, lockFile } from "./lock.ts";

/** Other storages recognise the directory by this name, and do not take it for empty. */
const kind = "journal";

/** Keeps one node's log in a file in `directory`. */
export function journalLogStorage(directory: string): LogStorage {
  const path = join(directory, markerFileName(kind));
  // Without this count, a file that was cut off later would look like an interrupted write.
  const countPath = join(directory, "lines-at-close");
  const files = new StoreFiles(statSync);
  let lock: Lock | undefined;
  let file: FileHandle | undefined;
  let lineCount = 1;
  return createLogStorage({
    async load() {
      await mkdir(directory, { recursive: true, mode: 0o700 });
      checkStorageKind({ directory, names: await readdir(directory), kind });
      lock = lockFile(join(directory, "log.lock"));
      const minLines = Number((await readIfPresent(countPath)) ?? 0);
      const content = emptyLog();
      for (const change of await readJournal(path, minLines)) changeLog(content, change);
      await replaceFile(countPath, "0");
      await rewrite(path, content);
      file = await open(path, "a", 0o600);
      files.add(path);
      return content;
    },
    async store(changes) {
      if (file === undefined) return;
      // All changes share one line. If a crash cuts the line off, none of them takes effect.
      await file.appendFile(lineOf(changes));
      await sync(file.fd);
      lineCount += 1;
    },
    // Writes to a deleted file succeed, so the node must ask.
    findLostFile: () => files.findLost(),
    async close() {
      try {
        await file?.close();
        if (file !== undefined) await replaceFile(countPath, String(lineCount));
      } finally {
        lock?.close();
      }
    },
  });
}

/**
 * Rewrites the file at every start. This removes compacted entries, and a last line that a crash
 * has cut off.
 */
async function rewrite(
  path: string,
  { identity, base, hardState, entries, metadata }: LogContent,
): Promise<void> {
  const changes: LogChange[] = [{ compact: base }, { write: { hardState, entries } }];
  if (identity !== undefined) changes.push({ initialise: identity });
  if (metadata !== undefined) changes.push({ writeMetadata: metadata });
  await replaceFile(path, lineOf(changes));
}

/**
 * Returns one line of the file: a checksum, a space, and the changes as JSON with bytes as base64.
 */
function lineOf(changes: readonly LogChange[]): string {
  const json = JSON.stringify(changes, (_, value: unknown) =>
    value instanceof Uint8Array ? { base64: Buffer.from(value).toString("base64") } : value,
  );
  return `${checksumOf(json)} ${json}\n`;
}

async function readJournal(path: string, minLines: number): Promise<readonly LogChange[]> {
  const text = (await readIfPresent(path))?.toString() ?? "";
  // Ignore the text after the last line break. It is empty, or part of a write that was never
  // acknowledged.
  const lines = text.split("\n").slice(0, -1);
  if (lines.length >= minLines) return lines.flatMap(parseLine);
  throw logCorrupt({ file: path, expected: `${minLines} lines`, found: `${lines.length}` });
}

function parseLine(line: string, position: number): readonly LogChange[] {
  const json = line.slice(line.indexOf(" ") + 1);
  if (line !== `${checksumOf(json)} ${json}`) {
    const message = `Line ${position + 1} of the journal does not match its checksum.`;
    throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
  }
  // The checksum matched, so this is the output of `lineOf`.
  return JSON.parse(json, (_, value: unknown) =>
    typeof value === "object" && value !== null && "base64" in value
      ? new Uint8Array(Buffer.from(String(value.base64), "base64"))
      : value,
  ) as readonly LogChange[];
}
