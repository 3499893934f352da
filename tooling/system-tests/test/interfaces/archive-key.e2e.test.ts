// Tests that every way of starting a node requires an archive key, or `none`, if an archive is
// configured.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { directoryArchive } from "@quorate/archive-directory";
import { startNode } from "@quorate/node";
import { RaftNode } from "@quorate/raft";
import { openDatabase } from "@quorate/sqlite";
import { files } from "@quorate/storage-file";
import { archiveKeys, keyFileWith } from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { describe, expect, test } from "vitest";

type Start = (data: string, options: object) => Promise<unknown>;

const state = {};
const stateMachine = {
  apply: () => [],
  query() {},
  snapshot: () => new Uint8Array(0),
  async restore() {},
};

const withKeyFiles: Record<string, Start> = {
  start: (data, options) => start({ state, data, ...options }),
  openDatabase: (data, options) => openDatabase({ data, ...options }),
};
const all: Record<string, Start> = {
  ...withKeyFiles,
  RaftNode: (data, options) => RaftNode.start({ stateMachine, storage: files(data), ...options }),
  startNode: (data, options) => startNode({ state, storage: files(data), ...options }),
  "a worker": (data, options) =>
    startNode({ state, storage: files(data), worker: true, ...options }),
};

describe.each([
  { fault: "a missing key", keys: {}, starts: all },
  { fault: "an undefined key", keys: { archiveKey: undefined }, starts: all },
  { fault: "an empty key", keys: { archiveKey: "" }, starts: all },
  { fault: "an empty key file", keys: { archiveKeyFile: keyFileWith("") }, starts: withKeyFiles },
])("$fault", ({ keys, starts }) => {
  test.each(Object.entries(starts))("stops %s before any file exists", async (_, startIn) => {
    const root = temporaryDirectory();

    const starting = startIn(join(root, "data"), { archive: directoryArchive(root), ...keys });

    await expect(starting).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      hint: expect.stringMatching(/(age-keygen|AGE-SECRET-KEY).*none/),
    });
    expect(readdirSync(root)).toEqual([]);
  });
});

test.each(Object.entries(all))("a key without an archive stops %s", async (_, startIn) => {
  const root = temporaryDirectory();

  const starting = startIn(join(root, "data"), { archiveKey: archiveKeys.right });

  await expect(starting).rejects.toThrow("has an archive key but no archive");
  expect(readdirSync(root)).toEqual([]);
});
