// Directories that end with their test. Programs outside vitest use clean-up.ts.
import { chmodSync } from "node:fs";
import { afterAll, onTestFinished, TestRunner } from "vitest";
import { temporaryFolder } from "./clean-up.ts";

/**
 * Returns a new, empty directory, which is removed after the running test. At the top level of a
 * test file, it is removed after that file. Do not call it in `beforeAll`, which can add no hook.
 */
export function temporaryDirectory(): string {
  const folder = temporaryFolder("test");
  // Test files share their modules, so a hook of this module would run only for the first file.
  const atEnd = TestRunner.getCurrentTest() === undefined ? afterAll : onTestFinished;
  atEnd(() => folder[Symbol.dispose]());
  return folder.path;
}

/** Returns a directory in which this user cannot create a file. */
export function readOnlyDirectory(): string {
  // Permissions do not stop root.
  if (process.getuid?.() === 0) return "/sys";
  const directory = temporaryDirectory();
  chmodSync(directory, 0o500);
  return directory;
}
