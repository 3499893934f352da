// `archive list`, `archive verify` and `restore` on archives that were encrypted by nodes running
// in worker threads.

import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  anyArchiveKey,
  archiveKeys,
  filesContaining,
  keyFileWith,
} from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { locks, start } from "quorate";
import { afterEach, describe, expect, test, vi } from "vitest";
import { CREATE, fileAt, newPath, open } from "../database/restores.ts";
import { run } from "../support/run.ts";

type Given = { readonly flags?: readonly string[]; readonly env?: Record<string, string> };

const SECRET = "the-secret-recipe";
const { right, wrong } = archiveKeys;
const [rightFile, wrongFile] = [keyFileWith(right), keyFileWith(wrong)];
const archive = await writeArchive();

afterEach(() => void vi.unstubAllEnvs());

async function writeArchive(): Promise<string> {
  const path = temporaryDirectory();
  const options = { data: newPath(), archive: path, archiveKeyFile: rightFile, worker: true };
  await using node = await start({ state: { locks: locks.state }, ...options });
  await locks(node).acquire(SECRET);
  return path;
}

async function quorate(argv: readonly string[], { flags = [], env = {} }: Given) {
  const result = await run([...argv, ...flags], {}, { env });
  expect(result.stdout + result.stderr).not.toMatch(anyArchiveKey);
  return result;
}

function configWith(keys: object): readonly string[] {
  const file = join(temporaryDirectory(), "cluster.json");
  writeFileSync(file, JSON.stringify(keys));
  return ["--config", file];
}

describe.each([
  ["archive list", () => ["archive", "list", archive]],
  ["archive verify", () => ["archive", "verify", archive]],
  ["restore", () => ["restore", archive, "--data", newPath()]],
])("%s", (_name, argv) => {
  test.each<[string, Given]>([
    ["QUORATE_ARCHIVE_KEY", { env: { QUORATE_ARCHIVE_KEY: `${wrong},${right}` } }],
    ["QUORATE_ARCHIVE_KEY_FILE", { env: { QUORATE_ARCHIVE_KEY_FILE: rightFile } }],
    [
      "the flag rather than a variable",
      { flags: ["--archive-key-file", rightFile], env: { QUORATE_ARCHIVE_KEY: wrong } },
    ],
  ])("takes the key from %s", async (_, given) => {
    expect(await quorate(argv(), given)).toMatchObject({ exitCode: 0 });
  });

  test.each<[string, Given, RegExp]>([
    ["no key", {}, /is encrypted .* doesn't have an archive key/],
    ["the wrong key", { env: { QUORATE_ARCHIVE_KEY: wrong } }, /is encrypted .* only has "/],
  ])("with %s asks for the key instead of reporting corruption", async (_, given, message) => {
    const { exitCode, stdout, stderr } = await quorate(argv(), given);
    expect(stderr).toMatch(message);
    expect(stderr).toContain("--archive-key-file");
    expect(stdout + stderr).not.toMatch(/corrupt/i);
    expect(exitCode).toBe(1);
  });

  test.each<[string, Given, RegExp]>([
    ["an empty variable", { env: { QUORATE_ARCHIVE_KEY: "" } }, /doesn't contain a key/],
    ["a truncated key", { env: { QUORATE_ARCHIVE_KEY: right.slice(0, -1) } }, /invalid checksum/],
    ["a key in the path variable", { env: { QUORATE_ARCHIVE_KEY_FILE: right } }, /can't be read/],
    ["a key in the path flag", { flags: ["--archive-key-file", right] }, /can't be read/],
    ["a flag for the key itself", { flags: [`--archive-key=${right}`] }, /unknown option/],
  ])("rejects %s", async (_, given, message) => {
    const stderr = expect.stringMatching(message);
    expect(await quorate(argv(), given)).toMatchObject({ exitCode: 2, stderr });
  });
});

test.each([
  ["archiveKey", { archiveKey: right }, {}],
  ["archiveKeyFile", { archiveKeyFile: rightFile }, {}],
  [
    "a variable rather than `--config`",
    { archiveKeyFile: wrongFile },
    { QUORATE_ARCHIVE_KEY: right },
  ],
])("restore with a config file uses %s, and decrypts the data", async (_, keys, env) => {
  const data = newPath();
  await quorate(["restore", archive, "--data", data], { flags: configWith(keys), env });
  expect(filesContaining(data, SECRET)).not.toEqual([]);
  expect(filesContaining(archive, SECRET)).toEqual([]);
});

test("a restore with the wrong key doesn't create the data directory", async () => {
  const data = newPath();
  await quorate(["restore", archive, "--data", data], { flags: configWith({ archiveKey: wrong }) });
  expect(existsSync(data)).toBe(false);
});

test.each([
  ["archiveKey", { archiveKey: right }, {}],
  ["QUORATE_ARCHIVE_KEY_FILE", { archiveKey: undefined }, { QUORATE_ARCHIVE_KEY_FILE: rightFile }],
])("a database that's encrypted using %s can be restored to a file", async (_, options, env) => {
  for (const [name, value] of Object.entries<string>(env)) vi.stubEnv(name, value);
  const path = temporaryDirectory();
  await using db = await open({ archive: path, ...options });
  await db.migrate([CREATE, `insert into orders values ('${SECRET}')`]);
  await db.close();
  expect(filesContaining(path, SECRET)).toEqual([]);
  expect(await fileAt(path, ["--archive-key-file", rightFile])).toBe("1 orders, version 2, ok");
});
