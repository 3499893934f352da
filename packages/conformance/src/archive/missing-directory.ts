// Tests that an archive doesn't treat a missing directory as an empty one. If it did, a node that
// lost its disk while the archive wasn't mounted would start over without its data.

import { assertRejects, assertThat } from "../harness.ts";
import { type ArchiveConformance, type ArchiveSuite, callsOf } from "./session.ts";

const NO_DIRECTORY =
  "a missing bucket, because the suite can only remove a location that's a directory path.\n" +
  "To check this yourself, open a bucket that doesn't exist, and confirm that every method\n" +
  'rejects with the reason "denied" and doesn\'t create it.';

export function declareMissingDirectory<Location>(
  { test, notChecked }: ArchiveSuite,
  options: ArchiveConformance<Location>,
): void {
  test("every method rejects a missing directory and doesn't create it", async () => {
    const location = await options.newLocation();
    if (!isDirectory(location)) {
      notChecked(NO_DIRECTORY);
      return;
    }
    const fs = process.getBuiltinModule("node:fs");
    const directory = process.getBuiltinModule("node:path").resolve(location);
    const aside = `${directory}-moved`;
    fs.renameSync(directory, aside);
    try {
      for (const [name, call] of callsOf(options.open(location), "a")) {
        const what = `\`${name}\` on a missing directory`;
        await assertRejects(call(), "QUORATE_ARCHIVE_FAILED/denied", what);
        assertThat(!fs.existsSync(directory), `${what} doesn't create it`);
      }
    } finally {
      fs.rmSync(directory, { recursive: true, force: true });
      fs.renameSync(aside, directory);
    }
  });
}

/**
 * Only accepts empty directories, because the location could be a key prefix that happens to match
 * an unrelated directory.
 */
function isDirectory(location: unknown): location is string {
  const fs = globalThis.process?.getBuiltinModule?.("node:fs");
  if (fs === undefined || typeof location !== "string" || !fs.existsSync(location)) return false;
  return fs.statSync(location).isDirectory() && fs.readdirSync(location).length === 0;
}
