// Warns if a program seems to run without the replication that its owner has asked for.

import { statSync } from "node:fs";
import { print } from "./print.ts";

/** The smallest page of SQLite. The marker is shorter. */
const MIN_DATABASE_BYTES = 512;
const CHECK_EVERY_MS = 10_000;
/** A program with a file for each customer must not fill its log. */
const MAX_REPORTED = 10;

const reported = new Set<string>();

/** Warns that the program opens another file first: `QUORATE_DATABASE` may be misspelt. */
export function reportLocalFile(file: string, configured: string): void {
  if (reported.has(file) || reported.size >= MAX_REPORTED) return;
  reported.add(file);
  print(
    `quorate: ${file} is not replicated. QUORATE_DATABASE names ${configured}, which the program ` +
      "has not opened yet. If you meant the first file, correct the variable.",
  );
}

/** Notices a program that writes its file without the driver, which the preload cannot see. */
export function watchForBypass(file: string): void {
  const lastWrite = () =>
    [file, `${file}-wal`].map((path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs).join();
  const atStart = lastWrite();
  const check = (): void => {
    // Reading the file would release the locks that SQLite has on it in this process.
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    if (reported.has(file) || size < MIN_DATABASE_BYTES || lastWrite() === atStart) return;
    reported.add(file);
    print(
      `quorate: ${file} is not replicated: it was written without the driver. The program must ` +
        "load better-sqlite3 from node_modules, and not from a bundle, sqlite3 or node:sqlite.",
    );
  };
  setInterval(check, CHECK_EVERY_MS).unref();
  process.on("exit", check);
}
