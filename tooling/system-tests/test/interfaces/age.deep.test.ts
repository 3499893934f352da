// The standard age tools work with Quorate's encrypted archives.

import { globSync } from "node:fs";
import { join } from "node:path";
import { filesContaining } from "@quorate/testkit/archive-keys";
import { provideProgram } from "@quorate/testkit/debian-package";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { locks, start } from "quorate";
import { expect, test } from "vitest";

const SECRET = "the-secret-recipe";

async function runAgeTool(program: string, ...args: readonly string[]): Promise<string> {
  const { path } = await provideProgram({ program, path: `usr/bin/${program}`, packages: ["age"] });
  return run([path, ...args]);
}

test("`age` decrypts the objects of a node that has a key file from `age-keygen`", async () => {
  const [archive, decrypted] = [temporaryDirectory(), temporaryDirectory()];
  const archiveKeyFile = join(temporaryDirectory(), "archive.key");
  await runAgeTool("age-keygen", "-o", archiveKeyFile);
  const state = { locks: locks.state };
  await using node = await start({ state, data: temporaryDirectory(), archive, archiveKeyFile });
  await locks(node).acquire(SECRET);
  await node.close();

  for (const [position, key] of globSync("*/log/*", { cwd: archive }).entries()) {
    const output = join(decrypted, String(position));
    await runAgeTool("age", "--decrypt", "-i", archiveKeyFile, "-o", output, join(archive, key));
  }

  expect(filesContaining(decrypted, SECRET)).not.toEqual([]);
  expect(filesContaining(archive, SECRET)).toEqual([]);
  const publicKey = await runAgeTool("age-keygen", "-y", archiveKeyFile);
  expect(filesContaining(archive, publicKey.trim())).toEqual([]);
});
