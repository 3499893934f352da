// Detects when replication is configured but the application doesn't appear to be using it.

import { statSync } from "node:fs";
import { pathExists } from "@quorate/storage-file/internal";
import { invalidSetting } from "./errors.ts";
import { print } from "./print.ts";

/** SQLite's minimum page size. The marker is smaller than this, so size alone tells them apart. */
const MIN_DATABASE_BYTES = 512;
const CHECK_EVERY_MS = 10_000;
/**
 * Caps the warnings so that an application with one database per customer doesn't flood its log.
 */
const MAX_REPORTED = 10;

const reported = new Set<string>();

/**
 * Called when the application opens another file before the configured one. Throws if the
 * configured file doesn't exist, because `QUORATE_DATABASE` probably has a typo and nothing would
 * be replicated. Otherwise it only warns, since an application may open its files in any order.
 */
export function checkLocalFile(file: string, configured: string): void {
  if (!pathExists(configured)) {
    throw invalidSetting(
      `the application tried to open "${file}", which wouldn't be replicated, while ` +
        `QUORATE_DATABASE is set to "${configured}", which doesn't exist`,
      "set QUORATE_DATABASE to the file that your application uses. If it's already correct and " +
        "the other file should stay local, open the replicated database first, or create an " +
        "empty file at its path",
    );
  }
  if (reported.has(file) || reported.size >= MAX_REPORTED) return;
  reported.add(file);
  print(
    `quorate: "${file}" is not replicated. QUORATE_DATABASE is set to "${configured}", which ` +
      "the application hasn't opened yet. If you meant to replicate the first file, update " +
      "QUORATE_DATABASE.",
  );
}

/**
 * Polls the file to detect writes that bypass the driver, since the preload script can't intercept
 * them.
 */
export function watchForBypass(file: string): void {
  const lastWrite = () =>
    [file, `${file}-wal`].map((path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs).join();
  const atStart = lastWrite();
  const check = (): void => {
    // Only stat the file. Opening and closing it would release any locks that SQLite holds on it in
    // this process.
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    if (reported.has(file) || size < MIN_DATABASE_BYTES || lastWrite() === atStart) return;
    reported.add(file);
    print(
      `quorate: "${file}" is not replicated, because it was modified without going through the ` +
        "driver. The application must load better-sqlite3 from node_modules, rather than using a " +
        "bundled copy, sqlite3 or node:sqlite.",
    );
  };
  setInterval(check, CHECK_EVERY_MS).unref();
  process.on("exit", check);
}
