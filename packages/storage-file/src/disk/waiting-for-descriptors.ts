// Lets a store survive temporarily running out of file descriptors.
//
// Most operations wait for a descriptor to become available, because they may be the second half of
// a change that can't be rolled back. Creating a file still fails immediately, since callers
// already postpone that work, just as they do when the disk is full.

import { whenDescriptorIsFree } from "@quorate/contracts/adapter-kit";
import type { FileSystem } from "./file-system.ts";

/**
 * Wraps `inner` to wait for descriptors. If `closing` aborts, waiting calls reject with the OS
 * error.
 */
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
