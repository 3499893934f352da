// Opens the committed version of a running node's database in another process.
//
// That process must not share the node's WAL. The node rewrites the index of that WAL without
// locks, and the WAL also has writes that are not committed. So the process shares only the
// database file, and copies the committed pages to a WAL of its own.

import { checksumOf } from "../pages/page.ts";
import { DatabaseFiles, NewFrames, readFrame } from "../wal/database-files.ts";
import { OpenFile } from "../wal/open-file.ts";
import { LINK_NAME, type Task } from "./protocol.ts";

const PAGES_PER_WRITE = 256;

/** Returns undefined if a page has left its frame. The files stay open until the process ends. */
export function openPrivateView(task: Task): DatabaseFiles | undefined {
  const { pages, pageCount } = task;
  const sharedWal = new OpenFile(task.walPath, "existing");
  const files = new DatabaseFiles(task.name, undefined, LINK_NAME);
  for (let copied = 0; copied < pages.length; copied += PAGES_PER_WRITE) {
    const portion = pages.slice(copied, copied + PAGES_PER_WRITE);
    const frames = new NewFrames(Uint32Array.from(portion, ({ pageNumber }) => pageNumber));
    for (const [position, { frame, checksum }] of portion.entries()) {
      const page = frames.page(position);
      readFrame(sharedWal, frame, page);
      if (checksumOf(page) !== checksum) return undefined;
    }
    files.addFrames(copied, frames);
  }
  files.index.show(files.index.newHeader({ frameCount: pages.length, pageCount }));
  return files;
}
