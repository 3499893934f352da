// An archive backed by a directory. Each object is stored as a file, using its key as the relative
// path.

import { open, unlink } from "node:fs/promises";
import { join, resolve } from "node:path";
import { type Archive, codeOf } from "@quorate/contracts";
import {
  archiveFailed,
  archiveFolder,
  archiveKey,
  check,
  checkArgument,
  portable,
  schema,
} from "@quorate/contracts/adapter-kit";
import { ignoreAbsence } from "./absence.ts";
import { failedTo } from "./failure.ts";
import { inTurn } from "./in-turn.ts";
import { listFiles } from "./list-files.ts";
import { putFile } from "./put-file.ts";

const FIRST_CHUNK_BYTES = 8 * 1024;
const CHUNK_BYTES = 256 * 1024;

/**
 * Reject URLs, since `s3://shop` would otherwise be silently treated as a local directory named
 * `s3:`.
 */
const pathSchema = schema.is(
  "a directory path",
  (value) => typeof value === "string" && value !== "" && !/^\w{2,}:\/\//.test(value),
);

/**
 * Returns an archive stored in the directory at `path`, which must already exist. Every node must
 * see the same directory, because each new leader picks up where the previous one left off.
 *
 * @category Start here
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `path` is empty, is a URL, or isn't a string.
 * @example
 * await start({ state, archive: directoryArchive("/mnt/backups/shop"), archiveKey });
 */
export function directoryArchive(path: string): Archive {
  const hint = 'pass a path such as "/mnt/backups/shop"';
  check(pathSchema, { name: "path", value: path, hint });
  check(schema.filePath, { name: "path", value: path, hint });
  const root = resolve(path);
  const archive: Archive = {
    name: root,
    whyNoWitness:
      "a directory shared between two hosts may return cached listings, which could let both " +
      "nodes continue alone",
    async put(key, chunks, { signal }) {
      checkArgument(archiveKey, "key", key);
      await putFile({ root, key, chunks, signal });
    },
    async *get(key, { signal } = {}) {
      checkArgument(archiveKey, "key", key);
      try {
        yield* readChunks(join(root, key), signal);
      } catch (error) {
        signal?.throwIfAborted();
        const call = { archive: root, action: "get", key } as const;
        if (codeOf(error) !== "EISDIR") {
          await inTurn(() => ignoreAbsence(root, key)(error).catch(failedTo(call)), signal);
        }
        throw archiveFailed({ ...call, reason: "missing" });
      }
    },
    async *list(folder, { after = "", signal } = {}) {
      checkArgument(archiveFolder, "folder", folder);
      try {
        yield* listFiles({ root, after, signal }, folder);
      } catch (error) {
        signal?.throwIfAborted();
        failedTo({ archive: root, action: "list", key: folder })(error);
      }
    },
    async delete(key, { signal } = {}) {
      checkArgument(archiveKey, "key", key);
      const fail = failedTo({ archive: root, action: "delete", key });
      const remove = () => unlink(join(root, key)).catch(ignoreAbsence(root, key)).catch(fail);
      await inTurn(remove, signal);
    },
  };
  const origin = { meta: import.meta, file: "directory-archive", export: "directoryArchive" };
  return portable(archive, { ...origin, options: root });
}

async function* readChunks(path: string, signal: AbortSignal | undefined) {
  const file = await inTurn(() => open(path), signal);
  try {
    // Start with a small buffer, because most objects are small and a restore reads many thousands
    // of them.
    for (let lengthBytes = FIRST_CHUNK_BYTES; ;) {
      const chunk = Buffer.alloc(lengthBytes);
      // Pass the length explicitly, or Yarn Plug'n'Play's file handles won't read anything.
      const { bytesRead } = await inTurn(() => file.read(chunk, 0, chunk.length, null), signal);
      if (bytesRead === 0) return;
      yield chunk.subarray(0, bytesRead);
      if (bytesRead === lengthBytes) lengthBytes = CHUNK_BYTES;
    }
  } finally {
    await inTurn(() => file.close());
  }
}
