// The options and environment variables that give `start` the archive's encryption key.

import { inspect } from "node:util";
import { directoryArchive } from "@quorate/archive-directory";
import { verifyArchive } from "@quorate/raft";
import { anyArchiveKey, archiveKeys, keyFileWith } from "@quorate/testkit/archive-keys";
import { rejectionOf } from "@quorate/testkit/rejection";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterEach, expect, test, vi } from "vitest";
import { start } from "../src/index.ts";

const { right, wrong } = archiveKeys;
const [rightFile, wrongFile] = [keyFileWith(right), keyFileWith(wrong)];

afterEach(() => void vi.unstubAllEnvs());

function startWith(options: object, variables: Record<string, string>) {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const data = temporaryDirectory();
  return start({ state: {}, data, archive: temporaryDirectory(), onEvent() {}, ...options });
}

test.each([
  ["QUORATE_ARCHIVE_KEY", {}, { QUORATE_ARCHIVE_KEY: right }],
  ["QUORATE_ARCHIVE_KEY_FILE", {}, { QUORATE_ARCHIVE_KEY_FILE: rightFile }],
  ["archiveKey over a variable", { archiveKey: right }, { QUORATE_ARCHIVE_KEY_FILE: wrongFile }],
  ["archiveKeyFile over a variable", { archiveKeyFile: rightFile }, { QUORATE_ARCHIVE_KEY: wrong }],
])("an archive adapter is encrypted using %s", async (_, options, variables) => {
  const archive = directoryArchive(temporaryDirectory());
  await using node = await startWith({ archive, ...options }, variables);
  await node.ready();
  await node.close();
  expect(await verifyArchive(archive, { archiveKey: right })).toMatchObject([{ problems: [] }]);
});

test.each([
  ["a misspelled variable", {}, { QUORATE_ARCHIV_KEY: right }, /QUORATE_ARCHIV_KEY is set/],
  [
    "a key without an archive",
    { archive: undefined },
    { QUORATE_ARCHIVE_KEY: right },
    /QUORATE_ARCHIVE_KEY: .*no archive/,
  ],
  [
    "a key file without an archive",
    { archive: undefined },
    { QUORATE_ARCHIVE_KEY_FILE: rightFile },
    /KEY_FILE: .*no archive/,
  ],
  ["an empty key", {}, { QUORATE_ARCHIVE_KEY: "" }, /QUORATE_ARCHIVE_KEY: .*contain a key/],
  ["an empty path", {}, { QUORATE_ARCHIVE_KEY_FILE: "" }, /QUORATE_ARCHIVE_KEY_FILE: /],
  ["an empty file", { archiveKeyFile: keyFileWith("") }, {}, /`archiveKeyFile` doesn't contain/],
  ["a truncated key", {}, { QUORATE_ARCHIVE_KEY: right.slice(0, -1) }, /invalid checksum/],
  ["a key as the path", {}, { QUORATE_ARCHIVE_KEY_FILE: right }, /KEY_FILE: .*can't be read/],
  ["a list of keys as the path", { archiveKeyFile: [right] }, {}, /archiveKeyFile/],
  ["setting both options", { archiveKey: right, archiveKeyFile: rightFile }, {}, /both be set/],
  [
    "setting both variables",
    {},
    { QUORATE_ARCHIVE_KEY: right, QUORATE_ARCHIVE_KEY_FILE: rightFile },
    /both be set/,
  ],
])("%s is rejected without revealing the key", async (_, options, variables, message) => {
  const error = await rejectionOf(startWith(options, variables));
  expect(error).toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringMatching(message),
  });
  expect(inspect(error, { depth: null })).not.toMatch(anyArchiveKey);
});
