// An archive with one file for each object, all in one directory. Replace the calls of the file
// system by those of your object store.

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

const REMEDY = "check that the directory exists, is mounted and writable, and has free space";

/** Returns an archive in a directory that exists. */
export function flatArchive(directory: string): Archive {
  const pathOf = (key: string): string => join(directory, fileNameOf(key));
  const failedTo = (action: ArchiveFailure["action"], key: string) => (cause: unknown) => {
    const reason = reasonOf(action, cause);
    const hint = reason === "denied" ? REMEDY : undefined;
    throw archiveFailed({ archive: directory, action, key, reason, cause, hint });
  };
  const archive: Archive = {
    name: directory,
    // Remove this if every machine lists an object as soon as another machine has stored it.
    whyNoWitness: "a directory that two machines share may cache its listings",
    async put(key, chunks, { signal }) {
      const path = pathOf(key);
      // Each step translates its own errors, so that an error of `chunks` stays as it is.
      const fail = failedTo("put", key);
      // No key begins with a dot, so the object is invisible until the rename.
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
      // Without its directory, the archive cannot tell that an object is missing.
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
      // Never turn a failure into an empty listing: a node would begin anew without its data.
      const names = await readdir(directory).catch(fail);
      const keys = names.map((name) => name.replaceAll("+", "/"));
      for (const key of keys.toSorted()) {
        if (key.startsWith(".") || !key.startsWith(folder) || key <= after) continue;
        const stats = await stat(pathOf(key)).catch(ignoreAbsence).catch(fail);
        if (stats !== undefined) yield { key, sizeBytes: stats.size };
      }
      // If the directory has vanished meanwhile, the absent objects were not deleted.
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
  // A node that runs in a worker thread repeats this call there.
  const origin = { meta: import.meta, file: "index", export: "flatArchive", options: directory };
  return portable(archive, origin);
}

function fileNameOf(key: string): string {
  checkArgument(archiveKey, "key", key);
  return key.replaceAll("/", "+");
}

/** An object may be deleted while its directory is listed. */
function ignoreAbsence(error: unknown): undefined {
  if (codeOf(error) === "ENOENT") return undefined;
  throw error;
}

/** `denied` means that only an operator can end the failure. */
function reasonOf(action: ArchiveFailure["action"], error: unknown): ArchiveFailure["reason"] {
  const code = codeOf(error) ?? "";
  if (action === "get" && code === "ENOENT") return "missing";
  return ["ENOENT", "ENOTDIR", "EACCES", "EROFS", "ENOSPC"].includes(code)
    ? "denied"
    : "unreachable";
}

/** Makes a rename durable. Windows rejects this sync. */
async function syncDirectory(path: string): Promise<void> {
  if (process.platform === "win32") return;
  const directory = await open(path);
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}
