// Decides which files and folders of the repository have a page under `/source/`.
import { linkedFiles } from "../documents/linked-files.ts";
import { filesIn, isFolder } from "../site/repository.ts";

/** The chapters link to its files. */
const core = "packages/core/src";

/** Returns the core, whatever a document links to, and the files in each of these folders. */
export async function shownPaths(): Promise<Set<string>> {
  const linked = [core, ...(await linkedFiles("source"))];
  const contents = linked.filter(isFolder).flatMap(textFilesIn);
  return new Set([...linked, ...contents]);
}

export function textFilesIn(folder: string): string[] {
  return filesIn(folder).filter((path) => !/\.(png|gif|jpe?g|webp|gz|tgz|bin|db)$/.test(path));
}
