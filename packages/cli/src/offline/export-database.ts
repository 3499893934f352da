// The part of `restore --to`: writes the database of a cluster as an ordinary SQLite file.

import { lstatSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { createScratch, renameDurably } from "../files/output-file.ts";
import type { Source } from "./source.ts";
import { importSqlite } from "./sqlite-package.ts";

/**
 * Creates `file`, which has passed `rejectExisting`, and resolves with its size in bytes. A failure
 * leaves no file behind.
 */
export async function exportDatabase(file: string, source: Source): Promise<number> {
  await nodeFileSystem.makeDirectory(dirname(file));
  await using scratch = await createScratch(`${file}.partial-`);
  const partial = join(scratch.path, "database");
  const sizeBytes = await writePages(partial, source);
  source.signal?.throwIfAborted();
  // The rename alone would replace a file that has appeared during the download.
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
    message: `the cluster ${source.cluster} has no SQLite database at index ${source.last.index}`,
    hint: "If it uses openDatabase, choose a later point. Otherwise use --data instead of --to.",
  });
}

/** SQLite would apply an old journal to the new file, and corrupt it. */
export function rejectExisting(file: string): void {
  for (const path of [file, `${file}-wal`, `${file}-journal`]) {
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) continue;
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `${path} exists`,
      hint: "Move it aside, or name another file with --to: existing files are never overwritten.",
    });
  }
}
