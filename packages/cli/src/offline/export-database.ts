// Implements `restore --to`, which exports a cluster's database as an ordinary SQLite file.

import { lstatSync } from "node:fs";
import fs, { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { renameDurably } from "../files/output-file.ts";
import type { Source } from "./source.ts";
import { importSqlite } from "./sqlite-package.ts";

/**
 * Writes the database to `file` and resolves with its size in bytes. The caller must check the path
 * with `rejectExisting` first. No file is left behind if the export fails.
 */
export async function exportDatabase(file: string, source: Source): Promise<number> {
  await nodeFileSystem.makeDirectory(dirname(file));
  await using scratch = await fs.mkdtempDisposable(`${file}.partial-`);
  const partial = join(scratch.path, "database");
  const sizeBytes = await writePages(partial, source);
  source.signal?.throwIfAborted();
  // Create the file exclusively first, because the rename would silently overwrite any file that
  // appeared during the download.
  await writeFile(file, "", { flag: "wx" });
  await renameDurably(partial, file);
  return sizeBytes;
}

async function writePages(path: string, source: Source): Promise<number> {
  const { PageFile, replay } = await importSqlite();
  using pages = await PageFile.create(path, source.signal);
  const hasDatabase = await replay(source, pages);
  if (hasDatabase) return pages.finish();
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    reason: "noDatabase",
    message:
      `cluster "${source.cluster}" doesn't have a SQLite database ` +
      `at index ${source.last.index}`,
    hint:
      "If the cluster uses `openDatabase`, choose a later restore point. Otherwise, use " +
      "`--data` instead of `--to`.",
  });
}

/**
 * Throws if the file already exists. Also throws if there's a leftover WAL or journal, because
 * SQLite would apply it to the new file and corrupt it.
 */
export function rejectExisting(file: string): void {
  for (const path of [file, `${file}-wal`, `${file}-journal`]) {
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) continue;
    const message = `"${path}" already exists`;
    const hint =
      "Move it aside, or pass a different path to `--to`. Existing " +
      "files are never overwritten.";
    throw invalidOption(message, hint);
  }
}
