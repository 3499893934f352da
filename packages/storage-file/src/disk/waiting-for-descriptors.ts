// Lets a store outlast a lack of file descriptors.
//
// The creation of a file still fails, because its caller postpones that work as on a full disk.
// Every other step waits: it may be the second half of a change that cannot be undone.

import { whenDescriptorIsFree } from "@quorate/contracts/adapter-kit";
import type { FileSystem } from "./file-system.ts";

/** The waiting ends with the system's error when `closing` aborts. */
export function waitingForDescriptors(inner: FileSystem, closing: AbortSignal): FileSystem {
  return {
    ...inner,
    open(path, mode) {
      const open = () => inner.open(path, mode);
      return mode === "create" ? open() : whenDescriptorIsFree(open, closing);
    },
    list: (directory) => whenDescriptorIsFree(() => inner.list(directory), closing),
    syncDirectory: (path) => whenDescriptorIsFree(() => inner.syncDirectory(path), closing),
  };
}
