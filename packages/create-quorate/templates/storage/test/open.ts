// Opens the stores for the conformance suites. The suites also import this module in child
// processes, which they kill in the middle of a write, so don't declare tests or start anything
// here at import time.

import { journal } from "../src/index.ts";

export const module = import.meta.url;

export function openLog(directory: string) {
  return journal(directory).storage;
}

export function openSnapshots(directory: string) {
  return journal(directory).snapshots.store;
}
