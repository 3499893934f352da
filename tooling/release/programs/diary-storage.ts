// A log storage as a third party would write it from the published documentation. It keeps
// everything in one file, and rewrites that file for every group of writes. It is slow but correct,
// unless its caller selects a mistake.
import { mkdirSync } from "node:fs";
import { open, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { type LogStorage, QuorateError } from "@quorate/contracts";
import { crc32, createLogStorage, type LogContent } from "@quorate/contracts/adapter-kit";

/** Deliberate mistakes that the suite must detect. */
export type Mistake = "none" | "loses the hard state" | "acknowledges before storing";

export function diaryStorage(directory: string, mistake: Mistake = "none"): LogStorage {
  const path = join(directory, "diary");
  let stored: Promise<void> = Promise.resolve();
  return createLogStorage({
    load: async () => {
      mkdirSync(directory, { recursive: true });
      return readDiary(path);
    },
    async store(_changes, content) {
      const hardState =
        mistake === "loses the hard state" ? { term: 0, votedFor: undefined } : content.hardState;
      const bytes = serialize({ ...content, hardState });
      if (mistake !== "acknowledges before storing") return writeDiary(path, bytes);
      stored = stored.then(() => writeDiary(path, bytes));
    },
    close: () => stored,
  });
}

async function writeDiary(path: string, bytes: Uint8Array): Promise<void> {
  await writeFile(`${path}.tmp`, [checksumOf(bytes), bytes], { flush: true });
  await rename(`${path}.tmp`, path);
  const folder = await open(dirname(path), "r");
  await folder.sync();
  await folder.close();
}

async function readDiary(path: string): Promise<LogContent | undefined> {
  const file = await readFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });
  if (file === undefined) return undefined;
  const bytes = file.subarray(8);
  if (file.toString("latin1", 0, 8) === checksumOf(bytes)) return deserialize(bytes);
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message: `${path} is corrupt: its checksum does not match its content.`,
  });
}

function checksumOf(bytes: Uint8Array): string {
  return crc32(bytes).toString(16).padStart(8, "0");
}
