// Opens the archive for the conformance suite. The suite also imports this module in child
// processes, which it kills in the middle of a write, so don't declare tests or start anything here
// at import time.

import { flatArchive } from "../src/index.ts";

export const module = import.meta.url;

export function openArchive(directory: string) {
  return flatArchive(directory);
}
