// Stores an object atomically and durably: it is written to a hidden folder, synced, and renamed.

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

/** No key begins with a dot, so no call reaches the files in this folder. */
const UNFINISHED_FOLDER = ".quorate-unfinished";
const ABANDONED_AFTER_MS = 3_600_000;
/** One sync of a whole snapshot would delay all other uploads. */
const SYNC_EVERY_BYTES = 16 * 2 ** 20;

/** Other users of the machine must not read the data of a cluster. */
const PRIVATE_FILE = 0o600;
const PRIVATE_FOLDER = 0o700;

/** Takes a descriptor, because the file handles of Yarn's Plug'n'Play cannot sync. */
const sync = promisify(fsync);

export async function putFile({ root, key, chunks, signal }: Upload): Promise<void> {
  // Each step translates its own errors, so that an error of `chunks` stays as it is.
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
    // Without this sync, a loss of power could leave the final name on an incomplete file.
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
 * Creates a folder and its parents below `root`. A recursive `mkdir` would create `root` too. While
 * its share is not mounted, the archive would then look healthy, and be lost with this machine.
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
 * Removes the files that crashed processes have left beside `newFile`. The time of that file is the
 * reference, because the clock of a file server may differ from this machine's clock.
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
  // This includes folders that existed, because their creator may have crashed before its sync.
  await syncFolders({ from: folder, upTo: move.root });
}

/** Makes the new names in a folder and in its parents durable, `upTo` included. */
async function syncFolders({ from, upTo }: { from: string; upTo: string }): Promise<void> {
  // Windows rejects the sync of a folder with EPERM.
  if (process.platform === "win32") return;
  const folder = await open(from, "r");
  try {
    await sync(folder.fd);
  } catch (error) {
    // Some network file systems do not support it either.
    if (!["EINVAL", "ENOTSUP"].includes(codeOf(error) ?? "")) throw error;
  } finally {
    await folder.close();
  }
  if (from.length > upTo.length) await syncFolders({ from: dirname(from), upTo });
}
