// Canonicalizes paths, so that a file is recognized no matter how the application or an environment
// variable refers to it.

import { lstatSync, readlinkSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

/** The absolute paths of the application's database file and its data directory. */
export type DatabasePaths = { readonly file: string; readonly directory: string };

export function defaultDirectoryOf(file: string): string {
  return `${file}.quorate`;
}

/** Like `realpath`, but also works if the file or its directory doesn't exist yet. */
export function realPathOf(path: string): string {
  const absolute = resolve(path);
  try {
    return realpathSync.native(absolute);
  } catch (error) {
    if (Object(error).code !== "ENOENT" || dirname(absolute) === absolute) return absolute;
  }
  const folder = realPathOf(dirname(absolute));
  const file = join(folder, basename(absolute));
  const isLink = lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? realPathOf(resolve(folder, readlinkSync(file))) : file;
}
