// Stores the Raft log in a single text file, appending one line for each call to `store`. It's
// simple and durable, but not fast.
//
// This file only has to handle disk I/O. `createLogStorage` keeps the log in memory, serializes and
// validates calls, and takes care of error reporting.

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

/**
 * Identifies this adapter's data directories, so that other storage adapters don't mistake them for
 * empty ones.
 */
const kind = "journal";

/** Returns a log storage that keeps a node's log in a file in `directory`. */
export function journalLogStorage(directory: string): LogStorage {
  const path = join(directory, markerFileName(kind));
  // We record the line count on close so that we can detect truncation. Without it, a truncated
  // file would look the same as one whose last write was interrupted by a crash.
  const countPath = join(directory, "lines-at-close");
  const files = new StoreFiles(statSync);
  // A write that's waiting for a free file descriptor is never cancelled, even by `close`.
  const neverAborted = new AbortController().signal;
  let lock: Lock | undefined;
  let file: FileHandle | undefined;
  let lineCount = 1;

  /**
   * Rewrites the file from scratch, which drops compacted entries and any partial line left by a
   * crash.
   */
  async function rewrite(content: LogContent): Promise<void> {
    // Write one line per change, because the whole log could exceed the maximum string length.
    const lines = changesOf(content).map((change) => Buffer.from(lineOf([change])));
    await file?.close();
    // Clear the handle so that, if the rewrite fails, `close` doesn't save the old file's line
    // count.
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
      // Don't rewrite the file if it has been lost, because recreating it would hide the problem
      // from the node.
      if (changes.some((change) => "compact" in change) && files.findLost() === undefined) {
        await rewrite(content);
        return;
      }
      // Put all the changes on one line to make them atomic. If a crash truncates the line, none of
      // them take effect.
      await file.appendFile(lineOf(changes));
      await sync(file.fd);
      lineCount += 1;
    },
    // Writes to an open file still succeed after it's deleted, so the node has to check explicitly.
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

/** Returns the changes needed to rebuild this log, starting from an empty one. */
function changesOf({ identity, base, hardState, entries, metadata }: LogContent): LogChange[] {
  const changes: LogChange[] = [{ compact: base }, { write: { hardState, entries: [] } }];
  for (const entry of entries) changes.push({ write: { entries: [entry] } });
  if (identity !== undefined) changes.push({ initialise: identity });
  if (metadata !== undefined) changes.push({ writeMetadata: metadata });
  return changes;
}

/** Formats changes as one line: a checksum, a space, and then JSON with binary data in base64. */
function lineOf(changes: readonly LogChange[]): string {
  const json = JSON.stringify(changes, writeBytes);
  return `${checksumOf(json)} ${json}\n`;
}

/**
 * A JSON replacer that encodes bytes as base64. It reads `this[key]` because `JSON.stringify` calls
 * a Buffer's `toJSON` method before passing it in as `value`.
 */
function writeBytes(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Uint8Array ? { base64: original.toBase64() } : value;
}

async function readJournal(path: string, minLines: number): Promise<readonly LogChange[]> {
  // Split the file as bytes, because it could be too large to fit in a single string.
  let rest = (await readIfPresent(path)) ?? Buffer.alloc(0);
  const lines: Buffer[] = [];
  // Ignore anything after the last newline. It's a partial write that was never acknowledged.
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
    const message = `Checksum mismatch on line ${position + 1} of the journal.`;
    throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
  }
  // The cast is safe because the checksum shows that `lineOf` wrote this line.
  return JSON.parse(json, (_, value: unknown) =>
    typeof value === "object" && value !== null && "base64" in value
      ? Uint8Array.fromBase64(String(value.base64))
      : value,
  ) as readonly LogChange[];
}
