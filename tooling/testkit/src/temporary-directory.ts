// Temporary directories that are deleted when a test finishes. Outside Vitest, use clean-up.ts
// instead.
import { chmodSync } from "node:fs";
import { afterAll, onTestFinished, TestRunner } from "vitest";
import { temporaryFolder } from "./clean-up.ts";

/**
 * Creates an empty directory that's deleted after the current test, or after the whole file if
 * called at the top level. Don't call this from `beforeAll`, where hooks can't be registered.
 */
export function temporaryDirectory(): string {
  const folder = temporaryFolder("test");
  // Register the hook on every call. Test files share a module cache, so a module-level hook would
  // only run for the first file.
  const atEnd = TestRunner.getCurrentTest() === undefined ? afterAll : onTestFinished;
  atEnd(() => folder[Symbol.dispose]());
  return folder.path;
}

/** Returns a directory that the current user can't create files in. */
export function readOnlyDirectory(): string {
  // Root ignores file permissions, but even root can't create files in /sys.
  if (process.getuid?.() === 0) return "/sys";
  const directory = temporaryDirectory();
  chmodSync(directory, 0o500);
  return directory;
}
