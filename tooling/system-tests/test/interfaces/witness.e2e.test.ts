// Every way to start a node rejects a witness that cannot work, before it creates a directory.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { directoryArchive } from "@quorate/archive-directory";
import { s3Archive } from "@quorate/archive-s3";
import { startNode } from "@quorate/node";
import { RaftNode } from "@quorate/raft";
import { openDatabase } from "@quorate/sqlite";
import { files } from "@quorate/storage-file";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { afterEach, describe, expect, test, vi } from "vitest";

type Start = (data: string, options: object) => Promise<unknown>;

afterEach(() => void vi.unstubAllEnvs());

const state = {};
const stateMachine = {
  apply: () => [],
  query: () => {},
  snapshot: () => [],
  restore: async () => {},
};

const withVariables: Record<string, Start> = {
  start: (data, options) => start({ state, data, ...options }),
  openDatabase: (data, options) => openDatabase({ data, ...options }),
};
const all: Record<string, Start> = {
  ...withVariables,
  RaftNode: (data, options) => RaftNode.start({ stateMachine, storage: files(data), ...options }),
  startNode: (data, options) => startNode({ state, storage: files(data), ...options }),
  "a worker": (data, options) =>
    startNode({ state, storage: files(data), worker: true, ...options }),
};

describe.each([
  ["requires an archive", {}],
  ["cached listings", { archive: directoryArchive("/mnt/share") }],
  ["`voters` is 1", { archive: s3Archive("s3://shop?endpoint=http://127.0.0.1:1"), voters: 1 }],
])("the error '%s'", (message, options) => {
  test.each(Object.entries(all))("comes from %s before any file exists", async (_, startIn) => {
    const data = join(temporaryDirectory(), "data");
    await expect(startIn(data, { ...options, witness: true })).rejects.toThrow(message);
    expect(existsSync(data)).toBe(false);
  });

  test.each(Object.entries(withVariables))("of %s names the variable", async (_, startIn) => {
    vi.stubEnv("QUORATE_WITNESS", "true");
    await expect(startIn(temporaryDirectory(), options)).rejects.toThrow(
      new RegExp(`invalid environment variable QUORATE_WITNESS: .*${message}`),
    );
  });
});

test("a worker rejects a directory that only it has loaded", async () => {
  const data = join(temporaryDirectory(), "data");
  const module = import.meta.resolve("@quorate/archive-directory");
  const archive = { module, export: "directoryArchive", options: "/mnt/share" };
  const starting = start({ state, data, archive, archiveKey: "none", witness: true, worker: true });
  await expect(starting).rejects.toThrow("can't be used as a witness");
  expect(existsSync(data)).toBe(false);
});

test("a database in memory ignores the variable", async () => {
  vi.stubEnv("QUORATE_WITNESS", "true");
  await using db = await openDatabase({ data: ":memory:" });
  expect(db.node.raft.currentStatus().witness).toBeUndefined();
});
