// A small file that is overwritten in place, and stays open. Otherwise a process without a free
// file descriptor could neither vote nor admit a restarted peer.

import type { FileSystem, OpenFile } from "./file-system.ts";

/** Its calls must not overlap. */
export class KeptFile {
  readonly path: string;
  readonly #fileSystem: FileSystem;
  #file: OpenFile | undefined;

  constructor(fileSystem: FileSystem, path: string) {
    this.#fileSystem = fileSystem;
    this.path = path;
  }

  /** Call it as soon as the file exists. */
  async open(): Promise<OpenFile> {
    this.#file ??= await this.#fileSystem.open(this.path, "write");
    return this.#file;
  }

  /** Replaces bytes and syncs them. A crash can leave a mix of old and new bytes. */
  async overwrite(bytes: Uint8Array, position: number): Promise<void> {
    const file = await this.open();
    await file.write(bytes, position);
    await file.datasync();
  }

  /** Never rejects, because every write was synced. */
  async close(): Promise<void> {
    await this.#file?.close().catch(() => undefined);
  }
}
