// Gives each file one path, however a program or a variable spells it.

import { lstatSync, readlinkSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

/** The absolute paths of a program's file, and of the directory that holds its database. */
export type DatabasePaths = { readonly file: string; readonly directory: string };

export function defaultDirectoryOf(file: string): string {
  return `${file}.quorate`;
}

/** Like `realpath`, but neither the file nor its folder need exist. */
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
