// An archive in memory whose faults a test switches on and off.

import type { Archive } from "@quorate/contracts";
import { archiveFailed } from "@quorate/contracts/adapter-kit";
import { memoryArchive, memoryDisk, memorySnapshotStore } from "@quorate/memory";
import type { VirtualCluster } from "@quorate/server/fixtures";

export type FaultyArchive = Archive & { fault: "denied" | "unreachable" | undefined };

export function faultyArchive(): FaultyArchive {
  const intact = memoryArchive();
  const check = (action: "put" | "list", key: string): void => {
    if (archive.fault === undefined) return;
    throw archiveFailed({ archive: archive.name, action, key, reason: archive.fault });
  };
  const archive: FaultyArchive = {
    ...intact,
    name: "s3://shop",
    fault: undefined,
    async put(key, chunks, options) {
      check("put", key);
      await intact.put(key, chunks, options);
    },
    async *list(folder, options) {
      check("list", folder);
      yield* intact.list(folder, options);
    },
  };
  return archive;
}

/** Makes the archive fail for a write, and lets time pass. */
export async function outage(cluster: VirtualCluster, archive: FaultyArchive, ms: number) {
  archive.fault = "unreachable";
  await cluster.write();
  await cluster.clock.run(ms);
}

/** Lets the leader compact entries that the archive lacks, and then repairs the archive. */
export async function leaveGap(cluster: VirtualCluster, archive: FaultyArchive): Promise<void> {
  const snapshots = { store: memorySnapshotStore(memoryDisk()), retainBytes: 1, pinnedBytes: 1 };
  await cluster.lead("n2");
  await cluster.startEmpty("n1", { archive, snapshots });
  await cluster.clock.run(3000);
  await cluster.lead("n1");
  await outage(cluster, archive, 1000);
  await cluster.settle(cluster.service("n1").node.raft.takeSnapshot());
  await cluster.clock.run(2000);
  archive.fault = undefined;
  await cluster.clock.run(6000);
}
