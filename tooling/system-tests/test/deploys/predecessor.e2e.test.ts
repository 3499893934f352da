// The new process of a deploy starts before the old one has stopped, as with `pm2 reload`.

import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { codeOf } from "@quorate/contracts";
import type { NodeEvent } from "@quorate/raft";
import { openDatabase } from "@quorate/sqlite";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { locks, start } from "quorate";
import { expect, test } from "vitest";

const state = { locks: locks.state };

/** Begins a start, and resolves when it has reported that it waits. */
async function untilWaiting<Started>(
  begin: (onEvent: (event: NodeEvent) => void) => Promise<Started>,
) {
  const waiting = Promise.withResolvers<void>();
  const starting = begin((event) => {
    if (/LOCKED|IN_USE/.test(codeOf(event) ?? "")) waiting.resolve();
  });
  await Promise.race([waiting.promise, starting]);
  return { starting };
}

test.each([
  ["files", (data: string) => ({ data })],
  [
    "SQLite",
    (directory: string) => ({
      storage: sqliteLogStorage({ directory }),
      snapshots: { store: sqliteSnapshotStore({ directory }) },
    }),
  ],
])("a node on %s waits for its predecessor, and has its last write", async (_, storesIn) => {
  const data = temporaryDirectory();
  await using old = await start({ state, ...storesIn(data) });
  const { starting } = await untilWaiting((onEvent) =>
    start({ state, ...storesIn(data), onEvent }),
  );
  await locks(old).runOnce("report", { dueAt: 1 }, () => {});
  await old.close();
  await using successor = await starting;
  expect(await locks(successor).inspectJob("report")).toMatchObject({ latestDueAt: 1 });
});

test("a node with a new directory waits for its port", async () => {
  const old = createServer().listen(0, "127.0.0.1");
  await once(old, "listening");
  const listen = `127.0.0.1:${(old.address() as AddressInfo).port}`;
  const options = {
    state,
    data: temporaryDirectory(),
    peers: [listen],
    listen,
    voters: 1,
  } as const;
  const { starting } = await untilWaiting((onEvent) => start({ ...options, onEvent }));
  old.close();
  await using successor = await starting;
  await expect(successor.ready()).resolves.toBeUndefined();
});

test("the signal of openDatabase ends the wait", async () => {
  const data = temporaryDirectory();
  await using _ = await start({ state, data });
  const ending = new AbortController();
  const { signal } = ending;
  const { starting } = await untilWaiting((onEvent) => openDatabase({ data, signal, onEvent }));
  ending.abort();
  await expect(starting).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
});
