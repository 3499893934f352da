// The stores outlast a lack of file descriptors at each step that needs one.

import { codeOf } from "@quorate/contracts";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";
import { type FileSystem, nodeFileSystem } from "../src/disk/file-system.ts";
import { openFileLogStorage } from "../src/log/file-log-storage.ts";
import { openFileSnapshotStore } from "../src/snapshots/file-snapshot-store.ts";

const position = { clusterId: "c", term: 1, configuration: { voters: ["a"], learners: [] } };
const entryAt = (index: number) =>
  ({ index, term: 1, kind: "command", data: new Uint8Array(4000) }) as const;

/** Once the stores are loaded, each step for which `fails` returns true finds no descriptor. */
async function openStores(code: string, fails: (step: string) => boolean) {
  let isLoaded = false;
  const attempt = async <Result>(step: string, work: () => Promise<Result>) => {
    if (isLoaded && fails(step)) throw Object.assign(new Error(code), { code });
    return work();
  };
  const fileSystem: FileSystem = {
    ...nodeFileSystem,
    open: (path, mode) => attempt(mode, () => nodeFileSystem.open(path, mode)),
    syncDirectory: (path) => attempt("sync", () => nodeFileSystem.syncDirectory(path)),
  };
  const directory = temporaryDirectory();
  const log = openFileLogStorage({ directory, segmentBytes: 8192, onEvent() {} }, fileSystem);
  const snapshots = openFileSnapshotStore({ directory }, fileSystem);
  onTestFinished(async () => void (await Promise.all([log.close(), snapshots.close()])));
  await Promise.all([log.load(), snapshots.load()]);
  await log.write({ hardState: { term: 1, votedFor: "a" }, entries: [] });
  await log.writeMetadata("first");
  isLoaded = true;
  return { log, snapshots };
}

/** Makes each kind of step fail and succeed in turns. */
function inTurns(): (step: string) => boolean {
  const failed = new Set<string>();
  return (step) => {
    if (failed.delete(step)) return false;
    failed.add(step);
    return true;
  };
}

test("a log continues in new segments, is read, and is compacted", async () => {
  const { log } = await openStores("EMFILE", inTurns());
  await log.write({ entries: [entryAt(1)] });
  await log.write({ entries: [entryAt(2)] });
  await log.compact({ index: 1, term: 1 });

  expect(await log.read({ firstIndex: 2, lastIndex: 2, maxBytes: 1 })).toEqual([entryAt(2)]);
  expect(log.findLostFile?.()).toBeUndefined();
});

test("votes and metadata need no descriptor", async () => {
  const { log } = await openStores("EMFILE", () => true);
  const vote = log.write({ hardState: { term: 2, votedFor: "b" }, entries: [] });

  await expect(vote).resolves.toBeUndefined();
  await expect(log.writeMetadata("second")).resolves.toBeUndefined();
});

test.each(["EMFILE", "ENFILE"])("%s only postpones a snapshot", async (code) => {
  const { snapshots } = await openStores(code, inTurns());
  await expect(snapshots.create({ ...position, index: 1 })).rejects.toMatchObject({
    code: "QUORATE_STORAGE_FULL",
    hint: expect.stringContaining("Close unused connections"),
  });
  const writer = await snapshots.create({ ...position, index: 1 });
  await writer.commit();

  expect(await snapshots.openLatest()).toMatchObject({ snapshot: { index: 1 } });
});

test("closing a store ends its wait", async () => {
  const waiting = Promise.withResolvers<void>();
  const { snapshots } = await openStores("EMFILE", (step) => {
    if (step === "sync") waiting.resolve();
    return step === "sync";
  });
  const writer = await snapshots.create({ ...position, index: 1 });
  const commit = writer.commit().catch(codeOf);
  await waiting.promise;
  await snapshots.close();

  expect(await commit).toBe("QUORATE_STORAGE_FAILED");
});
