// Swap the storage adapter: the same application stores its log first in files and then in SQLite.
// Only the line that creates the stores changes.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { start } from "quorate";
import { shop } from "./shop.ts";

for (const [name, storesIn] of Object.entries({ files, SQLite: sqlite })) {
  const directory = await mkdtemp(join(tmpdir(), "swap-storage-"));
  /** Starts a single-node cluster, increments the counter and shuts down again. */
  const addOne = async () => {
    const node = await start({ state: shop, storage: storesIn(directory) });
    await node.ready();
    const hits = await node.call.counters.add({ name: "hits", by: 1 });
    await node.close();
    return hits;
  };
  console.log(`${name}: ${await addOne()}, and after a restart ${await addOne()}`);
  await rm(directory, { recursive: true });
}
