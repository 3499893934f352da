// A log storage that is one text file, a line for each call. Simple, durable, and not fast. The adapter kit
// keeps the log in memory, and adds the order of calls, validation and errors; this file adds the disk.

import { fdatasync } from "node:fs";
import { type FileHandle, open, readFile, rename } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { type LogStorage, QuorateError } from "@quorate/contracts";
import { changeLog, crc32, createLogStorage, emptyLog } from "@quorate/contracts/adapter-kit";
import type { LogChange, LogContent } from "@quorate/contracts/adapter-kit";

// Unlike `FileHandle.datasync`, this also works with Yarn's Plug'n'Play.
const sync = promisify(fdatasync);

/** Keeps one server's log in the file at `path`. */
export function journalLogStorage(path: string): LogStorage {
  let file: FileHandle | undefined;
  return createLogStorage({
    async load() {
      const content = emptyLog();
      for (const change of await readJournal(path)) changeLog(content, change);
      await rewrite(path, content);
      file = await open(path, "a", 0o600);
      return content;
    },
    async store(changes) {
      // One line for all of them: a line that a crash cut off does not count.
      await file?.appendFile(lineOf(changes));
      if (file !== undefined) await sync(file.fd);
    },
    close: async () => file?.close(),
  });
}

/** At every start the journal becomes as short as the log: half a line at its end, or what was compacted, goes. */
async function rewrite(
  path: string,
  { identity, base, hardState, entries, notes }: LogContent,
): Promise<void> {
  const changes: LogChange[] = [{ compact: base }, { write: { hardState, entries } }];
  if (identity !== undefined) changes.push({ initialise: identity });
  if (notes !== undefined) changes.push({ writeNotes: notes });
  const file = await open(`${path}.new`, "w", 0o600);
  await file.writeFile(lineOf(changes));
  await sync(file.fd);
  await file.close();
  await rename(`${path}.new`, path);
  const directory = await open(dirname(path));
  await sync(directory.fd);
  await directory.close();
}

/** A checksum and the line as JSON, with bytes as text. */
function lineOf(changes: readonly LogChange[]): string {
  const json = JSON.stringify(changes, (_, value: unknown) =>
    value instanceof Uint8Array ? { base64: Buffer.from(value).toString("base64") } : value,
  );
  return `${checksum(json)} ${json}\n`;
}

async function readJournal(path: string): Promise<readonly LogChange[]> {
  const text = await readFile(path, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return "";
    throw error;
  });
  // After the last line break is nothing, or a line that a crash cut off and that was never acknowledged.
  return text.split("\n").slice(0, -1).flatMap(parse);
}

function parse(text: string, at: number): readonly LogChange[] {
  const json = text.slice(9);
  if (text !== `${checksum(json)} ${json}`) {
    const message = `Line ${at + 1} of the journal is not what was written.`;
    throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
  }
  // The checksum matched, so this is the output of `lineOf`.
  return JSON.parse(json, (_, value: unknown) =>
    typeof value === "object" && value !== null && "base64" in value
      ? new Uint8Array(Buffer.from(String(value.base64), "base64"))
      : value,
  ) as readonly LogChange[];
}

function checksum(json: string): string {
  return crc32(new TextEncoder().encode(json)).toString(16).padStart(8, "0");
}
