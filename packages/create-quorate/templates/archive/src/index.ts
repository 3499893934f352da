// An example archive that stores each object as a file in a single directory. To build your own,
// replace the file system calls with calls to your object store.

import { randomUUID } from "node:crypto";
import { createReadStream } from "node:fs";
import { open, readdir, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { type Archive, codeOf } from "@quorate/contracts";
import {
  type ArchiveFailure,
  archiveFailed,
  archiveFolder,
  archiveKey,
  checkArgument,
  portable,
} from "@quorate/contracts/adapter-kit";

const HINT = "check that the directory exists, is mounted and writable, and has free space";

/** Returns an archive that stores its objects in `directory`, which must already exist. */
export function flatArchive(directory: string): Archive {
  const pathOf = (key: string): string => join(directory, fileNameOf(key));
  const failedTo = failureHandlers(directory);
  const archive: Archive = {
    name: directory,
    // This stops the archive from being used as the witness for a two-node cluster. Remove it if
    // your store guarantees that a new object immediately appears in listings on every host.
    whyNoWitness: "a directory that's shared between hosts may return cached listings",
    async put(key, chunks, { signal }) {
      const path = pathOf(key);
      // Wrap the errors from each file operation separately, so that an error thrown by `chunks`
      // reaches the caller unchanged.
      const fail = failedTo("put", key);
      // Write to a temporary file first. Keys never start with a dot, so readers can't see the
      // object until it's complete and has been renamed.
      const temporary = join(directory, `.${randomUUID()}`);
      const file = await open(temporary, "ax", 0o600).catch(fail);
      try {
        for await (const chunk of chunks) {
          signal?.throwIfAborted();
          await file.appendFile(chunk).catch(fail);
        }
        await file.sync().catch(fail);
        await rename(temporary, path).catch(fail);
        await syncDirectory(directory).catch(fail);
      } finally {
        await file.close().catch(fail);
        await rm(temporary, { force: true }).catch(fail);
      }
    },
    async *get(key, { signal } = {}) {
      const path = pathOf(key);
      signal?.throwIfAborted();
      // Check the directory first, so that a missing directory isn't reported as a missing object.
      await stat(directory).catch(failedTo("list", key));
      try {
        yield* createReadStream(path, { signal });
      } catch (error) {
        failedTo("get", key)(error);
      }
    },
    async *list(folder, { after = "", signal } = {}) {
      checkArgument(archiveFolder, "folder", folder);
      signal?.throwIfAborted();
      const fail = failedTo("list", folder);
      // Never return an empty listing on failure. A node would conclude that there's no backup and
      // start over without its data.
      const names = await readdir(directory).catch(fail);
      const keys = names.map((name) => name.replaceAll("+", "/"));
      for (const key of keys.toSorted()) {
        if (key.startsWith(".") || !key.startsWith(folder) || key <= after) continue;
        const stats = await stat(pathOf(key)).catch(ignoreAbsence).catch(fail);
        if (stats !== undefined) yield { key, sizeBytes: stats.size };
      }
      // Check the directory again. If it disappeared while we were listing, the objects that we
      // skipped above weren't really deleted.
      await stat(directory).catch(fail);
    },
    async delete(key, { signal } = {}) {
      signal?.throwIfAborted();
      const path = pathOf(key);
      const fail = failedTo("delete", key);
      await rm(path, { force: true }).catch(fail);
      await syncDirectory(directory).catch(fail);
    },
  };
  // `portable` records how the archive was created, so that a worker thread can recreate it.
  const origin = { meta: import.meta, file: "index", export: "flatArchive", options: directory };
  return portable(archive, origin);
}

/** Returns a factory for `catch` handlers that rethrow file system errors as archive errors. */
function failureHandlers(directory: string) {
  return (action: ArchiveFailure["action"], key: string) => (cause: unknown) => {
    const reason = reasonOf(action, cause);
    const hint = reason === "denied" ? HINT : undefined;
    throw archiveFailed({ archive: directory, action, key, reason, cause, hint });
  };
}

function fileNameOf(key: string): string {
  checkArgument(archiveKey, "key", key);
  return key.replaceAll("/", "+");
}

/** Ignores `ENOENT`, because an object can be deleted while its directory is being listed. */
function ignoreAbsence(error: unknown): undefined {
  if (codeOf(error) === "ENOENT") return undefined;
  throw error;
}

/** Classifies an error for the node. Use `denied` for problems that only an operator can fix. */
function reasonOf(action: ArchiveFailure["action"], error: unknown): ArchiveFailure["reason"] {
  const code = codeOf(error) ?? "";
  if (action === "get" && code === "ENOENT") return "missing";
  return ["ENOENT", "ENOTDIR", "EACCES", "EROFS", "ENOSPC"].includes(code)
    ? "denied"
    : "unreachable";
}

/**
 * Fsyncs a directory so that renames in it survive a power failure. Windows doesn't support this.
 */
async function syncDirectory(path: string): Promise<void> {
  if (process.platform === "win32") return;
  const directory = await open(path);
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}
