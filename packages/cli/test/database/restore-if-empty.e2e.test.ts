// The option `restoreIfEmpty` with real files: for a database, for tables, and for the service.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { codeOf } from "@quorate/contracts";
import { readArchive, writeNewCluster } from "@quorate/raft";
import { openDatabase } from "@quorate/sqlite";
import { sqlite } from "@quorate/storage-sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { locks, start } from "quorate";
import { archiveAt } from "quorate/internal";
import { expect, it, vi } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { storesIn } from "../../src/offline/storages.ts";
import { startServer } from "../../src/service/server.ts";
import { adapters } from "../support/adapters.ts";
import { CREATE, fileAt, FILL, histories, newPath, open } from "./restores.ts";

const state = { locks: locks.state };
const restoring = () => ({ archive: temporaryDirectory(), restoreIfEmpty: true, onEvent() {} });

it("returns a database to the root of a volume, and does not import its file again", async () => {
  const from = newPath();
  using file = new DatabaseSync(from);
  file.exec(`${CREATE}; ${FILL}`);
  const options = { ...restoring(), from, state, snapshots: { retainEntries: 0 } };
  // The archive begins after a compaction, so it begins with a snapshot.
  const data = newPath();
  const first = await open({ ...options, data, archive: undefined, restoreIfEmpty: false });
  await first.node.takeSnapshot();
  await first.close();
  const lost = await open({ ...options, data });
  await lost.execute(FILL);
  await lost.close();

  const volume = temporaryDirectory();
  mkdirSync(join(volume, "lost+found"));
  const restored = await openDatabase({ ...options, data: volume });
  await restored.execute(FILL);
  expect(await locks(restored.node).tryAcquire("x", { ttlMs: 600_000 })).toBeUndefined();
  await restored.close();
  await using restarted = await open({ ...options, data: volume });
  expect(await restarted.sql`select count(*) as n from orders`).toEqual([{ n: 18 }]);
});

it("makes no empty database of data that ends inside an import", async () => {
  const options = { ...restoring(), data: newPath() };
  let at = (await histories.find(({ name }) => name === "an import")?.write(options.archive)) ?? 0;
  while (at > 0 && (await fileAt(options.archive, ["--index", `${at}`])) !== "inside the import") {
    at -= 1;
  }
  const part = await readArchive(await archiveAt(options.archive), { at });
  {
    await using stores = storesIn("file", options.data);
    await writeNewCluster(part, { cluster: part.cluster, id: "n1", commands: [] }, stores);
  }
  await expect(open(options)).rejects.toThrow("imported only a part");
});

it("restores once if two nodes start on one storage", async () => {
  const options = { ...restoring(), state };
  const lost = await start({ ...options, data: newPath() });
  await lost.call.locks.raiseTokens({ above: 5e15 });
  await lost.close();
  const directory = newPath();
  const run = async () => {
    await using node = await start({ ...options, storage: sqlite(directory) });
    return await node.call.locks.raiseTokens({ above: 0 });
  };
  const [first, second] = await Promise.all([run(), run()]);
  expect(first).toBeGreaterThan(5e15);
  expect(second).toBe(first);
});

it("ends the wait for an archive at the signal", async () => {
  const ending = new AbortController();
  const opening = open({
    archive: join(import.meta.filename, "archive"),
    restoreIfEmpty: true,
    signal: ending.signal,
    onEvent(event) {
      if (codeOf(event) === "QUORATE_ARCHIVE_FAILED") ending.abort();
    },
  });
  await expect(opening).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
});

it("restores a service whose only member has a name", async () => {
  const options = restoring();
  const lost = await start({ ...options, state, data: newPath() });
  await lost.ready();
  await lost.close();
  const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
  const listen = { peer: "127.0.0.1:0", http: "127.0.0.1:0" };
  const keys = { id: "n1", members, listen, archive: options.archive, restoreIfEmpty: true };
  const config = checkConfig({ ...keys, data: newPath() }, "test", { adapters });
  const log = { write: vi.fn<(line: string) => void>(), onWaiting: vi.fn<() => void>() };
  await using server = await startServer({ state, version: "1.0.0" }, config, log);
  const status = async () => (await fetch(`${server.url}/v1/status`)).json();
  const leader = { id: "n1", http: "http://127.0.0.1:8101" };
  await expect.poll(status).toMatchObject({ leader });
  expect(log.write).toHaveBeenCalledWith(expect.stringContaining("has restored"));
  expect(log.onWaiting).toHaveBeenCalled();
});
