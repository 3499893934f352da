// Runs the code behind `quorate recover` and `quorate restore` against simulated disks.

import { clusterDataFromSnapshot, readClusterData, writeNewCluster } from "@quorate/raft";
import { Disk } from "../ports/disk.ts";
import type { LogImage } from "../ports/log-image.ts";
import { Process } from "../ports/process.ts";
import { simulatedSnapshots, simulatedStorage } from "../ports/storage.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";

type Recovery = {
  readonly old: LogImage;
  /** With `snapshot`, entries after the snapshot are discarded, just as when restoring a backup. */
  readonly from: "log" | "snapshot";
  readonly world: World;
  readonly random: SeededRandom;
};

/** Returns the store for a new single-node cluster that has the same name as the old one. */
export async function recoverStore({ old, from, world, random }: Recovery): Promise<LogImage> {
  const process = new Process(world, { afterTurn: () => undefined, delayMs: () => 0 });
  const storesOn = (disk: Disk) => ({
    storage: simulatedStorage({ process, disk }),
    snapshots: simulatedSnapshots({ process, disk }),
  });
  const source = new Disk(world, random);
  source.replace(old);
  const whole = await readClusterData(storesOn(source));
  const isBackup = from === "snapshot" && whole.source !== undefined;
  const beginning = isBackup ? clusterDataFromSnapshot(whole.source) : whole;
  const { clusterName = "", nodeId = "" } = whole.identity ?? {};
  const target = new Disk(world, random);
  const initialVoter = { cluster: clusterName, id: nodeId, commands: [], random: random.next };
  // Leave the owner unset, so that it's recorded on the first start. Otherwise an application's
  // data would require the restore command, which the checkers don't expect to find in the log.
  await writeNewCluster({ ...beginning, owner: undefined }, initialVoter, storesOn(target));
  return target.durable;
}
