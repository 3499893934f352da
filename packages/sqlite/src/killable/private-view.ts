// Opens a version of a running node's database from a child process.
//
// The child can't share the node's WAL index, because the node rewrites it without locking and it
// includes uncommitted writes. Instead, the child shares the database file and WAL frames, and
// builds its own index from the frames' page numbers. No pages are copied.

import { join } from "node:path";
import { offerForTemporaryFiles } from "../sql/temporary-files.ts";
import { DatabaseFiles, removeScratchFiles } from "../wal/database-files.ts";
import type { WalHeader } from "../wal/wal-index.ts";
import { LINK_PREFIX, type Opening, type Task } from "./protocol.ts";

export class PrivateView {
  readonly files: DatabaseFiles;
  readonly #link: string;
  #knownFrames = 0;
  #header: WalHeader | undefined;

  constructor({ name, walPath }: Opening) {
    offerForTemporaryFiles(name.directory);
    const linkName = LINK_PREFIX + process.pid;
    this.#link = join(name.directory, linkName);
    this.files = new DatabaseFiles(name, undefined, linkName);
    try {
      this.files.borrowWal(walPath);
    } catch (error) {
      this.files.close();
      throw error;
    }
  }

  /**
   * Makes the task's version visible to the next statement. This can be older than the version used
   * by the previous task.
   */
  show({ newFrames, frameCount, pageCount }: Task): void {
    const { index } = this.files;
    if (newFrames.length > 0) index.add(this.#knownFrames, newFrames);
    this.#knownFrames += newFrames.length;
    // Only create a new header if the version changed, because doing so clears the connection's
    // page cache.
    if (this.#header?.frameCount !== frameCount || this.#header.pageCount !== pageCount) {
      this.#header = index.newHeader({ frameCount, pageCount });
    }
    index.show(this.#header);
  }

  /**
   * Unlinks the scratch files, so that nothing is left behind no matter how this process exits. No
   * new connections can be opened afterwards.
   */
  unlinkScratchFiles(): void {
    removeScratchFiles(this.#link);
  }
}
