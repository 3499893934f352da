// Opens the archive for the suite. The suite imports this module in child processes too, which it
// kills during writes. So it declares no tests, and starts nothing when it is imported.

import { flatArchive } from "../src/index.ts";

export const module = import.meta.url;

export function openArchive(directory: string) {
  return flatArchive(directory);
}
