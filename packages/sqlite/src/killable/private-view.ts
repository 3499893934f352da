// Opens a version of a running node's database in another process.
//
// That process must not share the node's WAL index. The node rewrites it without locks, and it also
// has writes that are not committed. So the process shares the database file and the frames, and
// builds an index of its own from their page numbers. No page is copied.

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

  /** Makes the next statement see the version of a task. It may be older than the previous one. */
  show({ newFrames, frameCount, pageCount }: Task): void {
    const { index } = this.files;
    if (newFrames.length > 0) index.add(this.#knownFrames, newFrames);
    this.#knownFrames += newFrames.length;
    // A new header empties the page cache of the connection.
    if (this.#header?.frameCount !== frameCount || this.#header.pageCount !== pageCount) {
      this.#header = index.newHeader({ frameCount, pageCount });
    }
    index.show(this.#header);
  }

  /** Leaves no file behind, however this process ends. No further connection can be opened. */
  removeNames(): void {
    removeScratchFiles(this.#link);
  }
}
