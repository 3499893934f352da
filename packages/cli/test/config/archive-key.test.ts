// `config check` validates the archive's encryption key, and never prints it.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { anyArchiveKey, archiveKeys, keyFileWith } from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const { right, retired } = archiveKeys;
const keyFile = keyFileWith(right);
const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
const config = { data: "data", members, archive: temporaryDirectory() };

async function check(keys: object, env: Record<string, string>) {
  const file = join(temporaryDirectory(), "cluster.json");
  writeFileSync(file, JSON.stringify({ ...config, ...keys }));
  const result = await run(["config", "check", file], {}, { env });
  expect(result.stdout + result.stderr).not.toMatch(anyArchiveKey);
  return result;
}

test.each([
  ["archiveKey", { archiveKey: [right, retired] }, {}],
  ["archiveKeyFile", { archiveKeyFile: keyFile }, {}],
  ["`none`", { archiveKey: "none" }, {}],
  ["QUORATE_ARCHIVE_KEY", {}, { QUORATE_ARCHIVE_KEY: `${right},none` }],
  ["QUORATE_ARCHIVE_KEY_FILE", {}, { QUORATE_ARCHIVE_KEY_FILE: keyFile }],
])("a valid %s is accepted", async (_, keys, env) => {
  expect(await check(keys, env)).toMatchObject({ exitCode: 0, stderr: "" });
});

test.each([
  ["an archive without a key", {}, {}, "QUORATE_ARCHIVE_KEY=none"],
  ["a misspelled variable", {}, { QUORATE_ARCHIV_KEY: right }, "rename it to QUORATE_ARCHIVE_KEY"],
  ["a key without an archive", { archive: undefined, archiveKey: right }, {}, "but no archive"],
  [
    "a misspelled archive variable",
    { archive: undefined, archiveKey: "none" },
    { QUORATE_ARCHIV: "backups" },
    "rename it to QUORATE_ARCHIVE",
  ],
  ["an empty key", { archiveKey: "" }, {}, "doesn't contain a key"],
  ["a null key", { archiveKey: null }, {}, "archiveKey"],
  ["an empty key file", { archiveKeyFile: keyFileWith("") }, {}, "doesn't contain a key"],
  [
    "an empty variable over none",
    { archiveKey: "none" },
    { QUORATE_ARCHIVE_KEY: "" },
    "contain a key",
  ],
  ["an empty key variable", {}, { QUORATE_ARCHIVE_KEY: "" }, "doesn't contain a key"],
  ["an empty path variable", {}, { QUORATE_ARCHIVE_KEY_FILE: "" }, "archiveKeyFile"],
  ["a key in quotes", {}, { QUORATE_ARCHIVE_KEY: `"${right}"` }, "isn't an age secret key"],
  ["a truncated key", { archiveKey: right.slice(0, -1) }, {}, "invalid checksum"],
  ["a key as the path", {}, { QUORATE_ARCHIVE_KEY_FILE: right }, "can't be read"],
  ["a list of keys as the path", { archiveKeyFile: [right] }, {}, "archiveKeyFile"],
  ["a misspelled config key", { archiveKeys: right }, {}, "archiveKeys"],
  ["setting both keys", { archiveKey: right, archiveKeyFile: keyFile }, {}, "both be set"],
])("%s is rejected", async (_, keys, env, message) => {
  expect(await check(keys, env)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(message),
  });
});
