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
  whenDescriptorIsFree,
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
  // Even `close` waits for a write that lacks a file descriptor.
  const neverAborted = new AbortController().signal;
  let lock: Lock | undefined;
  let file: FileHandle | undefined;
  let lineCount = 1;

  /** Removes compacted entries from the file, and a last line that a crash has cut off. */
  async function rewrite(content: LogContent): Promise<void> {
    // One line for the whole log could exceed the maximum length of a string.
    const lines = changesOf(content).map((change) => Buffer.from(lineOf([change])));
    await file?.close();
    // After a failure below, `close` must not store the count of the old file.
    file = undefined;
    files.forget(path);
    await whenDescriptorIsFree(() => replaceFile(path, Buffer.concat(lines)), neverAborted);
    files.add(path);
    lineCount = lines.length;
    file = await whenDescriptorIsFree(() => open(path, "a", 0o600), neverAborted);
  }

  return createLogStorage({
    async load() {
      await mkdir(directory, { recursive: true, mode: 0o700 });
      checkStorageKind({ directory, names: await readdir(directory), kind });
      lock = lockFile(join(directory, "log.lock"));
      const minLines = Number((await readIfPresent(countPath)) ?? 0);
      const content = emptyLog();
      for (const change of await readJournal(path, minLines)) changeLog(content, change);
      await replaceFile(countPath, "0");
      await rewrite(content);
      return content;
    },
    async store(changes, content) {
      if (file === undefined) return;
      // A rewrite would hide that the file is lost.
      if (changes.some((change) => "compact" in change) && files.findLost() === undefined) {
        await rewrite(content);
        return;
      }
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

/** Returns changes that turn an empty log into this content. */
function changesOf({ identity, base, hardState, entries, metadata }: LogContent): LogChange[] {
  const changes: LogChange[] = [{ compact: base }, { write: { hardState, entries: [] } }];
  for (const entry of entries) changes.push({ write: { entries: [entry] } });
  if (identity !== undefined) changes.push({ initialise: identity });
  if (metadata !== undefined) changes.push({ writeMetadata: metadata });
  return changes;
}

/**
 * Returns one line of the file: a checksum, a space, and the changes as JSON with bytes as base64.
 */
function lineOf(changes: readonly LogChange[]): string {
  const json = JSON.stringify(changes, writeBytes);
  return `${checksumOf(json)} ${json}\n`;
}

/** Reads `this[key]`, because `JSON.stringify` has already converted a Buffer with its `toJSON`. */
function writeBytes(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Uint8Array
    ? { base64: Buffer.from(original).toString("base64") }
    : value;
}

async function readJournal(path: string, minLines: number): Promise<readonly LogChange[]> {
  // The whole file could exceed the maximum length of a string.
  let rest = (await readIfPresent(path)) ?? Buffer.alloc(0);
  const lines: Buffer[] = [];
  // Ignore the bytes after the last line break. They belong to a write that was never acknowledged.
  for (let end = rest.indexOf("\n"); end !== -1; end = rest.indexOf("\n")) {
    lines.push(rest.subarray(0, end));
    rest = rest.subarray(end + 1);
  }
  if (lines.length >= minLines) return lines.flatMap(parseLine);
  throw logCorrupt({ file: path, expected: `${minLines} lines`, found: `${lines.length}` });
}

function parseLine(bytes: Buffer, position: number): readonly LogChange[] {
  const line = bytes.toString();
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
