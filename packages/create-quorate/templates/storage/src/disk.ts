// Helpers for reading and atomically replacing whole files. If the process crashes during a
// replacement, the file has either its old contents or its new ones.

import { createReadStream, fdatasync } from "node:fs";
import { open, rename } from "node:fs/promises";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { crc32 } from "@quorate/contracts/adapter-kit";

// Use `fdatasync` rather than `FileHandle.datasync`, which doesn't work with Yarn Plug'n'Play.
export const sync = promisify(fdatasync);

/** Atomically replaces a file, and resolves once the new contents are safely on disk. */
export async function replaceFile(path: string, content: string | Uint8Array): Promise<void> {
  const file = await open(`${path}.new`, "w", 0o600);
  try {
    await file.writeFile(content);
    await sync(file.fd);
  } finally {
    await file.close();
  }
  await rename(`${path}.new`, path);
  // Fsync the directory too, or a power failure could undo the rename. Windows doesn't support
  // this.
  if (process.platform === "win32") return;
  const directory = await open(dirname(path));
  try {
    await sync(directory.fd);
  } finally {
    await directory.close();
  }
}

/**
 * Reads a file, or returns undefined if it doesn't exist. This uses a stream because `readFile`
 * can't read files larger than 2 GiB.
 */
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
