// Decides which repository files and directories get a page under `/source/`.
import { linkedFiles } from "../documents/linked-files.ts";
import { filesIn, isFolder } from "../site/repository.ts";

/** The Raft core is always included, because the course chapters link to its source. */
const core = "packages/core/src";

/**
 * Returns the Raft core and every source path that a document links to, including the contents of
 * any directories.
 */
export async function shownPaths(): Promise<Set<string>> {
  const linked = [core, ...(await linkedFiles("source"))];
  const contents = linked.filter(isFolder).flatMap(textFilesIn);
  return new Set([...linked, ...contents]);
}

export function textFilesIn(folder: string): string[] {
  return filesIn(folder).filter((path) => !/\.(png|gif|jpe?g|webp|gz|tgz|bin|db)$/.test(path));
}
