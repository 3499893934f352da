// Warns when replication is configured but the application doesn't appear to be using it.

import { statSync } from "node:fs";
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
 * Warns that the application opened a different file before the configured one, which may mean that
 * `QUORATE_DATABASE` has a typo.
 */
export function reportLocalFile(file: string, configured: string): void {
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
