// A log storage as a third party would write it from the published documentation: everything in one file, rewritten for every
// group of writes. Slow, and correct; unless it is told to make a mistake.
import { mkdirSync } from "node:fs";
import { open, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { type LogStorage, QuorateError } from "@quorate/contracts";
import { crc32, createLogStorage, type LogContent } from "@quorate/contracts/adapter-kit";

/** Deliberate mistakes that the suite must detect. */
export type Mistake = "none" | "loses the hard state" | "acknowledges before storing";

export function diaryStorage(directory: string, mistake: Mistake = "none"): LogStorage {
  const path = join(directory, "diary.json");
  let stored: Promise<void> = Promise.resolve();
  return createLogStorage({
    load: async () => {
      mkdirSync(directory, { recursive: true });
      return readDiary(path);
    },
    async store(_changes, content) {
      const text = textOf(mistake === "loses the hard state" ? { ...content, hardState: undefined } : content);
      if (mistake !== "acknowledges before storing") return storeText(directory, text);
      stored = stored.then(() => storeText(directory, text));
    },
    close: () => stored,
  });
}

async function storeText(directory: string, text: string): Promise<void> {
  const path = join(directory, "diary.json");
  const file = await open(`${path}.tmp`, "w");
  await file.writeFile(JSON.stringify({ checksum: crc32(Buffer.from(text)), text }));
  await file.sync();
  await file.close();
  await rename(`${path}.tmp`, path);
  const folder = await open(directory, "r");
  await folder.sync();
  await folder.close();
}

async function readDiary(path: string): Promise<LogContent | undefined> {
  const content = await readFile(path, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });
  if (content === undefined) return undefined;
  try {
    const { checksum, text } = JSON.parse(content) as { readonly checksum: number; readonly text: string };
    if (checksum !== crc32(Buffer.from(text))) throw new Error("another checksum");
    return contentOf(text);
  } catch (cause) {
    throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message: `${path} is not as it was written.`, cause });
  }
}

/** JSON with bytes as text. */
function textOf(content: object): string {
  return JSON.stringify(content, (_, value: unknown) =>
    value instanceof Uint8Array ? { bytes: Buffer.from(value).toString("base64") } : value,
  );
}

function contentOf(text: string): LogContent {
  const content = JSON.parse(text, (_, value: unknown) =>
    typeof value === "object" && value !== null && "bytes" in value
      ? Uint8Array.from(Buffer.from(String(value.bytes), "base64"))
      : value,
  ) as LogContent;
  // JSON omits what is undefined.
  const { term, votedFor } = content.hardState ?? { term: 0, votedFor: undefined };
  return { ...content, hardState: { term, votedFor } };
}
