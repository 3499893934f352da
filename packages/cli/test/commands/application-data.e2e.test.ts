// Tests that the CLI rejects data that belongs to an application's own state machine, and that the
// library rejects Quorate's data.

import { copyFileSync, globSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { fullCodeOf } from "@quorate/contracts";
import { RaftNode, recoverCluster, restoreCluster } from "@quorate/raft";
import { openDatabase } from "@quorate/sqlite";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { rejectionOf } from "@quorate/testkit/rejection";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { locks, start } from "quorate";
import { archiveAt } from "quorate/internal";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const storages = { file: files, sqlite };

function startApplication(
  options: Pick<Parameters<typeof RaftNode.start>[0], "storage" | "archive" | "archiveKey">,
) {
  const stateMachine = {
    apply: (commands: readonly unknown[]) => commands.map(() => undefined),
    query: () => undefined,
    snapshot: () => Uint8Array.of(10),
    restore: async (chunks: AsyncIterable<Uint8Array>) => void (await buffer(chunks)),
  };
  return RaftNode.start({ ...options, stateMachine });
}

/** Creates a directory that holds an application's `data` directory and its `archive`. */
async function applicationRoot(type: keyof typeof storages = "file"): Promise<string> {
  const root = temporaryDirectory();
  mkdirSync(join(root, "archive"));
  const archive = await archiveAt(join(root, "archive"));
  await using node = await startApplication({
    storage: storages[type](join(root, "data")),
    archive,
    archiveKey: "none",
  });
  await node.ready();
  await node.propose(Uint8Array.of(10));
  await node.takeSnapshot();
  return root;
}

function quorate(root: string, line: string) {
  const words = line.split(" ").map((word) => (word.startsWith("/") ? join(root, word) : word));
  return run(words, {});
}

test.each([
  ["file", "recover --data /data --into /new", "recoverCluster"],
  ["file", "recover --data /data --into /new --yes", "recoverCluster"],
  ["sqlite", "recover --data /data --into /new --yes", "recoverCluster"],
  ["file", "restore /data --data /new", "recoverCluster"],
  ["file", "restore /archive --data /new", "restoreCluster"],
  ["file", "restore /archive --to /new.db", "restoreCluster"],
] as const)("with %s storage, %s refuses and names %s", async (type, line, call) => {
  const root = await applicationRoot(type);
  const { exitCode, stderr } = await quorate(root, line);
  expect(exitCode).not.toBe(0);
  expect(stderr).toContain(`${call}()`);
  expect(readdirSync(root)).toEqual(["archive", "data"]);
});

test.each([
  ["file", "data/snapshot-*.bin", "recoverCluster"],
  ["sqlite", "data/snapshots.sqlite", "recoverCluster"],
  ["sqlite", "data/raft-log.sqlite", "recoverCluster"],
  ["file", "archive/*/{log,snapshots}/*", "restoreCluster"],
] as const)("with %s storage, a copy of %s isn't a backup file", async (type, pattern, call) => {
  const root = await applicationRoot(type);
  const [original = ""] = globSync(pattern, { cwd: root });
  copyFileSync(join(root, original), join(root, "copy"));
  const lines = [
    "restore /copy --data /new",
    "restore /copy --to /new.db",
    "snapshot inspect /copy",
  ];
  for (const line of lines) {
    const { exitCode, stderr } = await quorate(root, line);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(`${call}()`);
  }
  expect(readdirSync(root)).toEqual(["archive", "copy", "data"]);
});

test("commands that only verify checksums still accept an application's data", async () => {
  const root = await applicationRoot();
  expect(await quorate(root, "log verify /data")).toMatchObject({ exitCode: 0 });
  expect(await quorate(root, "archive verify /archive")).toMatchObject({ exitCode: 0 });
});

test("Quorate's nodes refuse an application's directory, which stays usable", async () => {
  const data = join(await applicationRoot(), "data");
  const errors = [
    await rejectionOf(start({ state: { locks: locks.state }, data })),
    await rejectionOf(openDatabase({ data })),
  ];
  expect(errors.map(fullCodeOf)).toEqual(Array(2).fill("QUORATE_STORAGE_MISMATCH/owner"));
  await using node = await startApplication({ storage: files(data) });
  await node.ready();
});

test("the library refuses Quorate's data, even after the CLI has rebuilt it", async () => {
  const root = temporaryDirectory();
  const archive = join(root, "archive");
  mkdirSync(archive);
  await using db = await openDatabase({ data: join(root, "data"), archive, archiveKey: "none" });
  await db.migrate(["create table orders (item)"]);
  await db.close();
  await quorate(root, "recover --data /data --into /recovered --yes");
  await quorate(root, "restore /archive --data /restored");

  const target = () => ({ into: files(join(root, "new")), id: "n1" });
  for (const name of ["data", "recovered", "restored"]) {
    const recovery = recoverCluster({ from: files(join(root, name)), ...target() });
    expect(await rejectionOf(recovery)).toMatchObject({ details: { owner: "quorate" } });
  }
  const restore = restoreCluster({ from: await archiveAt(archive), ...target() });
  expect(await rejectionOf(restore)).toMatchObject({ details: { owner: "quorate" } });
  expect(readdirSync(root)).not.toContain("new");
});
