// Converts the data directory of a node to another storage. It works in place, because the
// directory may be a mounted volume.
//
// The copy is written to a folder inside the directory. It takes effect when its identity file
// moves up into the directory. From then until the last old file is deleted, the directory has two
// identity files. No storage opens such a directory, and after a crash the next start completes the
// conversion.

import { existsSync } from "node:fs";
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { afterPredecessor, type PredecessorOptions } from "@quorate/contracts/adapter-kit";
import { copyStores } from "@quorate/raft";
import { filesOfStorage, type StorageType, storesIn } from "../offline/storages.ts";
import { storageTypes } from "../config/schema.ts";
import type { Config } from "../config/types.ts";
import { renameDurably, syncDirectory } from "../files/output-file.ts";

type Conversion = { readonly from: StorageType; readonly to: StorageType };

const conversions: readonly Conversion[] = storageTypes.flatMap((from) =>
  storageTypes.filter((to) => to !== from).map((to) => ({ from, to })),
);

/**
 * Completes an interrupted conversion. Then, if `storage.convert` is set, converts the data of
 * another storage to `storage.type`.
 *
 * Rejects with the errors of the storages, such as `QUORATE_DATA_LOCKED`. No data is lost then.
 */
export async function convertStorage(
  { data, storage }: Pick<Config, "storage"> & { readonly data: string },
  onStart: (conversion: Conversion) => void,
  waiting: PredecessorOptions = {},
): Promise<void> {
  const has = (type: StorageType): boolean => existsSync(join(data, filesOfStorage[type].identity));
  const interrupted = conversions.find(
    ({ from, to }) => has(from) && has(to) && existsSync(folderOf(data, to)),
  );
  if (interrupted !== undefined) await replaceFiles(data, interrupted);
  const wanted = conversions.find(({ from, to }) => to === storage.type && has(from) && !has(to));
  if (!storage.convert || wanted === undefined) return;
  onStart(wanted);
  await writeCopy(data, wanted, waiting);
  await replaceFiles(data, wanted);
}

function folderOf(data: string, to: StorageType): string {
  return join(data, `converting-to-${to}`);
}

async function writeCopy(
  data: string,
  { from, to }: Conversion,
  waiting: PredecessorOptions,
): Promise<void> {
  const folder = folderOf(data, to);
  const removeFolders = () =>
    Promise.all(
      [from, to].map((type) => rm(folderOf(data, type), { recursive: true, force: true })),
    );
  await using original = storesIn(from, data);
  // `load` locks the directory, so no other process can change the original or the copy until the
  // copy has taken effect.
  const stored = await afterPredecessor(() => original.storage.load(), waiting);
  await removeFolders();
  await mkdir(folder, { mode: 0o700 });
  try {
    await using copy = storesIn(to, folder);
    await copyStores({ from: { ...original, stored }, to: copy });
  } catch (error) {
    await removeFolders();
    throw error;
  }
  syncDirectory(folder);
  syncDirectory(data);
  const { identity } = filesOfStorage[to];
  await renameDurably(join(folder, identity), join(data, identity));
}

async function replaceFiles(data: string, { from, to }: Conversion): Promise<void> {
  const folder = folderOf(data, to);
  for (const name of await readdir(folder)) {
    await renameDurably(join(folder, name), join(data, name));
  }
  const { identity, names } = filesOfStorage[from];
  for (const name of await readdir(data)) {
    if (names.test(name) && name !== identity) await rm(join(data, name));
  }
  syncDirectory(data);
  await rm(join(data, identity));
  syncDirectory(data);
  await rm(folder, { recursive: true });
}
