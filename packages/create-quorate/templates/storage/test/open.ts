// Opens the stores for the suites. The suites import this module in child processes too, which they
// kill during writes. So it declares no tests, and starts nothing when it is imported.

import { journal } from "../src/index.ts";

export const module = import.meta.url;

export function openLog(directory: string) {
  return journal(directory).storage;
}

export function openSnapshots(directory: string) {
  return journal(directory).snapshots.store;
}
