// Change the storage: the same program keeps its log in files, and then in SQLite. Only the line
// that creates the stores differs.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { files } from "@quorate/storage-file";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { shop } from "./shop.ts";

/**
 * Returns the stores for the log and for snapshots. Without snapshots, the log would grow forever.
 */
const sqlite = (directory: string) => ({
  storage: sqliteLogStorage({ directory }),
  snapshots: { store: sqliteSnapshotStore({ directory }) },
});

for (const [name, storesIn] of Object.entries({ files, SQLite: sqlite })) {
  const directory = await mkdtemp(join(tmpdir(), "swap-storage-"));
  /** Starts the only member of the cluster, adds one, and stops it again. */
  const addOne = async () => {
    const place = { id: "a", members: { a: "a" }, transport: memoryNetwork().transport("a") };
    await using node = await startNode({
      cluster: "shop",
      state: shop,
      ...place,
      ...storesIn(directory),
    });
    await node.ready();
    return await node.call.counters.add({ name: "hits", by: 1 });
  };
  console.log(`${name}: ${await addOne()}, and after a restart ${await addOne()}`);
  await rm(directory, { recursive: true });
}
