// A small file that's overwritten in place. The file is kept open so that a node that runs out of
// file descriptors can still vote and admit a restarted peer.

import type { FileSystem, OpenFile } from "./file-system.ts";

/** Not safe for concurrent use: wait for each call to finish before making the next. */
export class KeptFile {
  readonly path: string;
  readonly #fileSystem: FileSystem;
  #file: OpenFile | undefined;

  constructor(fileSystem: FileSystem, path: string) {
    this.#fileSystem = fileSystem;
    this.path = path;
  }

  /** Opens the file if necessary. Call this as soon as the file exists, to reserve a descriptor. */
  async open(): Promise<OpenFile> {
    this.#file ??= await this.#fileSystem.open(this.path, "write");
    return this.#file;
  }

  /** Overwrites part of the file and flushes it. A crash can leave a mix of old and new bytes. */
  async overwrite(bytes: Uint8Array, position: number): Promise<void> {
    const file = await this.open();
    await file.write(bytes, position);
    await file.datasync();
  }

  /**
   * Closes the file. It's safe to ignore errors here because every write has already been flushed.
   */
  async close(): Promise<void> {
    await this.#file?.close().catch(() => undefined);
  }
}
