// A log storage that is one text file, with a line for each call. It is simple, durable, and not
// fast. The adapter kit keeps the log in memory, and adds the order of calls, validation and
// errors. This file adds the disk.

import { type FileHandle, open } from "node:fs/promises";
import { type LogStorage, QuorateError } from "@quorate/contracts";
import { changeLog, createLogStorage, emptyLog } from "@quorate/contracts/adapter-kit";
import type { LogChange, LogContent } from "@quorate/contracts/adapter-kit";
import { checksumOf, readIfPresent, replaceFile, sync } from "./disk.ts";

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

/** Removes compacted entries, and a line that a crash cut off, at every start. */
async function rewrite(
  path: string,
  { identity, base, hardState, entries, notes }: LogContent,
): Promise<void> {
  const changes: LogChange[] = [{ compact: base }, { write: { hardState, entries } }];
  if (identity !== undefined) changes.push({ initialise: identity });
  if (notes !== undefined) changes.push({ writeNotes: notes });
  await replaceFile(path, lineOf(changes));
}

/** A checksum and the line as JSON, with bytes as text. */
function lineOf(changes: readonly LogChange[]): string {
  const json = JSON.stringify(changes, (_, value: unknown) =>
    value instanceof Uint8Array ? { base64: Buffer.from(value).toString("base64") } : value,
  );
  return `${checksumOf(json)} ${json}\n`;
}

async function readJournal(path: string): Promise<readonly LogChange[]> {
  const text = (await readIfPresent(path))?.toString() ?? "";
  // The last line break is followed by nothing, or by a line that was never acknowledged.
  return text.split("\n").slice(0, -1).flatMap(parse);
}

function parse(text: string, at: number): readonly LogChange[] {
  const json = text.slice(9);
  if (text !== `${checksumOf(json)} ${json}`) {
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
