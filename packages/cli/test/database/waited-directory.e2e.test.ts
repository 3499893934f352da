// A restore into the directory of a node that has waited beside its archive.

import { lstatSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sqlite } from "@quorate/storage-sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { locks, start } from "quorate";
import { expect, it } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { createDirectory } from "../../src/offline/new-directory.ts";
import { selectStorage } from "../../src/offline/selected-storage.ts";
import { startServer } from "../../src/service/server.ts";
import { adapters } from "../support/adapters.ts";
import { quorate } from "./commands.ts";
import { newPath, open } from "./restores.ts";

type Place = { readonly archive: string; readonly data: string };

const state = { locks: locks.state };
const common = { state, archiveKey: "none", onEvent() {} };
const TOKEN = 5e15;

const nodes = {
  start: (place: Place) => start({ ...common, ...place }),
  "start with a log in SQLite": ({ archive, data }: Place) =>
    start({ ...common, archive, storage: sqlite(data) }),
  openDatabase: (place: Place) => open({ ...common, ...place }),
  "the service"(place: Place) {
    const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
    const listen = { peer: "127.0.0.1:0", http: "127.0.0.1:0" };
    const config = checkConfig(
      { id: "n1", members, listen, archiveKey: "none", ...place },
      "test",
      { adapters },
    );
    return startServer({ state, version: "1.0.0" }, config, { write() {} });
  },
};

async function afterLoss(): Promise<Place> {
  const archive = temporaryDirectory();
  await using lost = await nodes.start({ archive, data: newPath() });
  await lost.call.locks.raiseTokens({ above: TOKEN });
  return { archive, data: newPath() };
}

async function afterWait(): Promise<Place> {
  const place = await afterLoss();
  await using _ = await nodes.openDatabase(place);
  return place;
}

async function restore({ archive, data }: Place): Promise<string> {
  const { stdout, stderr } = await quorate(["restore", archive, "--data", data]);
  return stdout + stderr;
}

it.each(Object.entries(nodes))("replaces the directory of %s after its stop", async (_, launch) => {
  const place = await afterLoss();
  const waiting = await launch(place);
  expect(await restore(place)).toContain("in use");
  await waiting.close();

  expect(await restore(place)).toContain("new cluster");
  expect(await restore(place)).toContain("isn't an empty directory");
  await using restored = await nodes.start(place);
  expect(await restored.call.locks.raiseTokens({ above: 0 })).toBeGreaterThan(TOKEN);
});

it.each([
  "notes.txt",
  "sqlite/salvaged.db",
  "hard-state.bin",
  "segment-0000000001.log.bak",
  "raft-log.sqlite.bak",
  "sqlite/database-0.sqlite.bak",
])("keeps a directory with unknown content in %s", async (name) => {
  const place = await afterWait();
  writeFileSync(join(place.data, name), "unknown");
  expect(await restore(place)).toContain("isn't an empty directory");
});

it("replaces the directory of a start that has failed before its first file", async () => {
  const place = await afterLoss();
  mkdirSync(join(place.data, "sqlite"), { recursive: true });
  expect(await restore(place)).toContain("new cluster");
});

it("keeps a symbolic link to the directory", async () => {
  const place = await afterWait();
  const link = newPath();
  symlinkSync(place.data, link);
  expect(await restore({ ...place, data: link })).toContain("new cluster");
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
});

it("keeps the directory of a node that has started during the download", async () => {
  const place = await afterLoss();
  await using running = new AsyncDisposableStack();
  const storage = selectStorage(adapters, { type: "file", options: {} });
  const creating = createDirectory({ directory: place.data, storage }, async () => {
    running.use(await nodes.start(place));
    return {};
  });
  await expect(creating).rejects.toMatchObject({ code: "QUORATE_DATA_LOCKED" });
  expect(readdirSync(place.data)).toContain("raft-log.file");
});
