// A file that can't be examined isn't treated as missing. A symlink loop stands in for an I/O error.

import { readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import type { ClusterData } from "@quorate/raft";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { wouldReplace } from "../../src/files/output-file.ts";
import { copyDatabase } from "../../src/offline/database.ts";
import { filesOf, readAuthority } from "../../src/tls/authority.ts";

function directoryWithLoop(name: string): string {
  const directory = temporaryDirectory();
  symlinkSync(name, join(directory, name));
  return directory;
}

test("the path of an output file isn't assumed to be free", () => {
  expect(() => wouldReplace(join(directoryWithLoop("token"), "token"))).toThrow("ELOOP");
});

test("a CA isn't assumed to be missing", () => {
  expect(() => readAuthority(filesOf(directoryWithLoop("ca-key.pem"), "ca"))).toThrow("ELOOP");
});

test.each(["restored-backup.db", "sqlite"])("a recovery doesn't leave out %s", async (name) => {
  const places = { from: directoryWithLoop(name), to: temporaryDirectory() };
  const data = { source: undefined } as ClusterData;
  await expect(copyDatabase(data, places)).rejects.toThrow("ELOOP");
  expect(readdirSync(places.to)).toEqual([]);
});
