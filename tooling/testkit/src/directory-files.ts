// Gives the conformance suites access to the files in a data directory, so that they can corrupt
// them.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "./temporary-directory.ts";

/** Only lists regular files, which skips any lock socket left behind by a killed process. */
function list(directory: string): string[] {
  const entries = readdirSync(directory, { withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ name }) => name);
}

export const directoryFiles = {
  list,
  read: (directory: string, name: string): Uint8Array =>
    new Uint8Array(readFileSync(join(directory, name))),
  write: (directory: string, name: string, bytes: Uint8Array): void =>
    writeFileSync(join(directory, name), bytes),
  copy(directory: string): string {
    const copy = temporaryDirectory();
    for (const name of list(directory)) copyFileSync(join(directory, name), join(copy, name));
    return copy;
  },
};
