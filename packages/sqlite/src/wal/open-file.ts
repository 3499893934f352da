// A file with synchronous reads and writes. The engine never syncs a file, so these calls only copy
// from and to the page cache of the operating system, like the calls of SQLite itself.

import {
  closeSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readSync,
  type Stats,
  writeSync,
} from "node:fs";
import { codeOf, QuorateError } from "@quorate/contracts";
import { lacksDescriptor } from "@quorate/contracts/internal";

/** Other users of the machine must not read the data of a cluster. */
const PRIVATE_PERMISSIONS = 0o600;

export class OpenFile {
  readonly path: string;
  #descriptor: number | undefined;

  /** `create` empties a file that exists. */
  constructor(path: string, mode: "existing" | "create") {
    this.path = path;
    this.#descriptor = openSync(path, mode === "create" ? "w+" : "r+", PRIVATE_PERMISSIONS);
  }

  get stats(): Stats {
    return fstatSync(this.#open);
  }

  /** Fills `target`. Bytes beyond the end of the file are zeros. */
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

  /** Idempotent. */
  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  /** The number of a closed descriptor may already belong to another file. */
  get #open(): number {
    if (this.#descriptor !== undefined) return this.#descriptor;
    throw new QuorateError({ code: "QUORATE_CLOSED", message: `${this.path} is closed` });
  }
}

/** Returns true for the error of a full disk, or of a lack of file descriptors. */
export function isShortage(error: unknown): boolean {
  return codeOf(error) === "ENOSPC" || codeOf(error) === "EDQUOT" || lacksDescriptor(error);
}
