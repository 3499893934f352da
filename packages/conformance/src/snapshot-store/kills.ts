// Defines the snapshot store workload for crash tests: the snapshots that a child process writes
// before it's killed.

import type { SnapshotStore } from "@quorate/contracts";
import type { OpenStore } from "../child/protocol.ts";
import type { Scripts } from "../child/trials.ts";
import { assertEqual, loadOrClose, range, SeededRandom } from "../harness.ts";
import { assertLoaded, snapshotAt, type SnapshotToWrite, writeSnapshot } from "./session.ts";

const CHUNK_BYTES = 50_000;

export async function openSnapshots(store: SnapshotStore): Promise<OpenStore<SnapshotToWrite>> {
  const loaded = await loadOrClose(store, () => store.load());
  return {
    make: (snapshot) => writeSnapshot(store, snapshot, CHUNK_BYTES),
    async assertHolds(snapshots) {
      const latest = snapshots.at(-1);
      assertEqual(loaded?.index, latest?.position.index, "the loaded snapshot's index");
      if (latest !== undefined) await assertLoaded({ store, loaded }, latest);
    },
    probe: () => store.openLatest(),
    close: () => store.close(),
  };
}

export function snapshotScripts(): Scripts<SnapshotToWrite> {
  // Use random data so that the write exceeds the file size limit even if the database compresses
  // its files.
  const large = { ...snapshotAt(20, 0), content: new SeededRandom(1).bytes(600_000) };
  const later = range(21, 80).map((index) => [snapshotAt(index, 60_000)]);
  return {
    short: [[snapshotAt(5, 2000)], [snapshotAt(9, 120_000)], "restart", [snapshotAt(12, 3)]],
    continuation: [[large], ...later],
  };
}
