// Reads and replaces whole files. A crash during a replacement leaves either the old or the new
// content.

import { createReadStream, fdatasync } from "node:fs";
import { open, rename } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { crc32 } from "@quorate/contracts/adapter-kit";

// Unlike `FileHandle.datasync`, this also works with Yarn's Plug'n'Play.
export const sync = promisify(fdatasync);

/** Resolves when the new content is durable. */
export async function replaceFile(path: string, content: string | Uint8Array): Promise<void> {
  const file = await open(`${path}.new`, "w", 0o600);
  try {
    await file.writeFile(content);
    await sync(file.fd);
  } finally {
    await file.close();
  }
  await rename(`${path}.new`, path);
  // Without this sync, a loss of power can undo the rename. Windows rejects the sync.
  if (process.platform === "win32") return;
  const directory = await open(dirname(path));
  try {
    await sync(directory.fd);
  } finally {
    await directory.close();
  }
}

/** Uses a stream, because `readFile` rejects a file of more than 2 GiB. */
export function readIfPresent(path: string): Promise<Buffer | undefined> {
  const content = createReadStream(path)
    .toArray()
    .then((chunks) => Buffer.concat(chunks));
  return content.catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });
}

/** Returns the CRC-32 as eight hexadecimal digits. */
export function checksumOf(content: string | Uint8Array): string {
  const bytes = typeof content === "string" ? Buffer.from(content) : content;
  return crc32(bytes).toString(16).padStart(8, "0");
}
