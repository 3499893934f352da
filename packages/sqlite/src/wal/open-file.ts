// A file wrapper with synchronous reads and writes. Blocking is acceptable because the engine never
// calls fsync, so these calls only copy data to and from the OS page cache, just as SQLite's own
// do.

import {
  closeSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readSync,
  type Stats,
  writeSync,
} from "node:fs";
import { codeOf, QuorateError } from "@quorate/contracts";
import { lacksDescriptor } from "@quorate/contracts/internal";

/** Other users on the host must not be able to read the cluster's data. */
const PRIVATE_PERMISSIONS = 0o600;

export class OpenFile {
  readonly path: string;
  #descriptor: number | undefined;

  /** Opens the file. In `create` mode, an existing file is truncated. */
  constructor(path: string, mode: "existing" | "create") {
    this.path = path;
    this.#descriptor = openSync(path, mode === "create" ? "w+" : "r+", PRIVATE_PERMISSIONS);
  }

  get stats(): Stats {
    return fstatSync(this.#open);
  }

  /** Fills `target` from the file, padding with zeros if it reaches the end. */
  read(target: Uint8Array, position: number): void {
    let filled = 0;
    while (filled < target.length) {
      const count = readSync(this.#open, target, filled, target.length - filled, position + filled);
      if (count === 0) break;
      filled += count;
    }
    if (filled < target.length) target.fill(0, filled);
  }

  write(bytes: Uint8Array, position: number): void {
    let written = 0;
    while (written < bytes.length) {
      written += writeSync(this.#open, bytes, written, bytes.length - written, position + written);
    }
  }

  truncate(sizeBytes: number): void {
    ftruncateSync(this.#open, sizeBytes);
  }

  sync(): void {
    fsyncSync(this.#open);
  }

  /** Closes the file. Safe to call more than once. */
  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  /**
   * Throws if the file is closed, because the OS may already have reused the descriptor for another
   * file.
   */
  get #open(): number {
    if (this.#descriptor !== undefined) return this.#descriptor;
    throw new QuorateError({ code: "QUORATE_CLOSED", message: `file "${this.path}" is closed` });
  }
}

/** Returns true if the error was caused by running out of disk space or file descriptors. */
export function isShortage(error: unknown): boolean {
  return codeOf(error) === "ENOSPC" || codeOf(error) === "EDQUOT" || lacksDescriptor(error);
}
