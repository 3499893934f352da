// Keeps the list of a store's files, so that the changes of another program can be told from the
// store's own. A store opens each of its files when it loads, and later files arrive by a rename.

import { StoreFiles } from "@quorate/contracts/adapter-kit";
import type { FileSystem } from "./file-system.ts";

export type TrackedFileSystem = FileSystem & {
  readonly findLostFile: () => string | undefined;
};

export function trackingFiles(inner: FileSystem): TrackedFileSystem {
  if (inner.stat === undefined) return { ...inner, findLostFile: () => undefined };
  const files = new StoreFiles(inner.stat);
  return {
    ...inner,
    findLostFile: () => files.findLost(),
    async lock(directory, name) {
      const lock = await inner.lock(directory, name);
      // Without the file of the lock, a second process could write to the directory.
      if (lock.path !== undefined) files.add(lock.path);
      return lock;
    },
    async open(path, mode) {
      if (mode !== "create") files.add(path);
      return inner.open(path, mode);
    },
    async rename(step) {
      files.forget(step.to);
      await inner.rename(step);
      files.add(step.to);
    },
    remove(path) {
      // The removal of a lost file fails, and the node must still find the cause.
      if (files.findLost() === undefined) files.forget(path);
      return inner.remove(path);
    },
  };
}
