// Stores an object atomically and durably by writing it to a hidden folder, fsyncing it, and
// renaming it into place.

import { randomUUID } from "node:crypto";
import { fsync } from "node:fs";
import { mkdir, open, readdir, rename, stat, unlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { codeOf } from "@quorate/contracts";
import { failedTo } from "./failure.ts";
import { inTurn } from "./in-turn.ts";

type Upload = {
  readonly root: string;
  readonly key: string;
  readonly chunks: AsyncIterable<Uint8Array>;
  readonly signal: AbortSignal | undefined;
};

/** Keys can't start with a dot, so the files in this folder are invisible to archive calls. */
const UNFINISHED_FOLDER = ".quorate-unfinished";
const ABANDONED_AFTER_MS = 3_600_000;
/**
 * Fsync periodically, because flushing a whole snapshot at once would hold up all other uploads.
 */
const SYNC_EVERY_BYTES = 16 * 2 ** 20;

/** Prevent other users on the host from reading the cluster's data. */
const PRIVATE_FILE = 0o600;
const PRIVATE_FOLDER = 0o700;

/**
 * Use the descriptor-based fsync, because Yarn Plug'n'Play's file handles don't have a working
 * `sync`.
 */
const sync = promisify(fsync);

export async function putFile({ root, key, chunks, signal }: Upload): Promise<void> {
  // Translate errors per step, so that errors thrown by `chunks` propagate unchanged.
  const fail = failedTo({ archive: root, action: "put", key });
  const temporary = join(root, UNFINISHED_FOLDER, randomUUID());
  const step = <Result>(work: () => Promise<Result>) => inTurn(() => work().catch(fail), signal);
  await step(() => makeFolders({ root, folder: dirname(temporary) }));
  const file = await step(() => open(temporary, "ax", PRIVATE_FILE));
  try {
    await step(() => removeAbandoned(temporary).catch(() => undefined));
    let unsyncedBytes = 0;
    for await (const chunk of chunks) {
      await step(() => file.appendFile(chunk));
      unsyncedBytes += chunk.length;
      if (unsyncedBytes < SYNC_EVERY_BYTES) continue;
      await step(() => sync(file.fd));
      unsyncedBytes = 0;
    }
    // Fsync before renaming. Otherwise a power failure could leave an incomplete file under the
    // final name.
    await step(() => sync(file.fd));
    await step(() => file.close());
    await step(() => publish({ root, temporary, path: join(root, key) }));
  } catch (error) {
    await inTurn(() => file.close()).catch(() => undefined);
    await inTurn(() => unlink(temporary)).catch(() => undefined);
    throw error;
  }
}

/**
 * Creates a folder and any missing parents, but never `root` itself. If the share weren't mounted,
 * a recursive `mkdir` would recreate `root` on the local disk, and the archive would look healthy
 * but be lost along with this host.
 */
async function makeFolders({ root, folder }: { root: string; folder: string }): Promise<void> {
  if (folder.length <= root.length) return;
  await makeFolders({ root, folder: dirname(folder) });
  try {
    await mkdir(folder, PRIVATE_FOLDER);
  } catch (error) {
    if (codeOf(error) !== "EEXIST") throw error;
  }
}

/**
 * Deletes old temporary files that crashed processes left next to `newFile`. Ages are measured
 * against that file's mtime, because the file server's clock may differ from ours.
 */
async function removeAbandoned(newFile: string): Promise<void> {
  const folder = dirname(newFile);
  const nowMs = (await stat(newFile)).mtimeMs;
  for (const name of await readdir(folder)) {
    const { mtimeMs } = await stat(join(folder, name));
    if (nowMs - mtimeMs > ABANDONED_AFTER_MS) await unlink(join(folder, name));
  }
}

async function publish(move: { root: string; temporary: string; path: string }): Promise<void> {
  const folder = dirname(move.path);
  await makeFolders({ root: move.root, folder });
  await rename(move.temporary, move.path);
  // Fsync existing folders too, since the process that created them may have crashed before doing
  // so.
  await syncFolders({ from: folder, upTo: move.root });
}

/**
 * Fsyncs `from` and each of its parents up to and including `upTo`, so that new names are durable.
 */
async function syncFolders({ from, upTo }: { from: string; upTo: string }): Promise<void> {
  // Fsyncing a directory fails with EPERM on Windows.
  if (process.platform === "win32") return;
  const folder = await open(from, "r");
  try {
    await sync(folder.fd);
  } catch (error) {
    // Some network file systems don't support fsync on directories.
    if (!["EINVAL", "ENOTSUP"].includes(codeOf(error) ?? "")) throw error;
  } finally {
    await folder.close();
  }
  if (from.length > upTo.length) await syncFolders({ from: dirname(from), upTo });
}
