// The option `restoreIfEmpty`: decides at the start whether the archive fills the stores of this
// node. restore-target.ts writes them. The stores are loaded, so no other process has them.

import {
  type Archive,
  type Clock,
  fullCodeOf,
  isQuorateError,
  QuorateError,
  systemClock,
} from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { RestoreTarget } from "../../restore/restore-target.ts";
import type { AnyNodeOptions } from "../../start/options.ts";
import { type LoadedStores, reportDuringStart } from "../../start/recovery.ts";
import { pause } from "../upload/pause.ts";
import { DEFAULT_INTERVAL_MS } from "../upload/segment-plan.ts";
import { formatTime, notRestorable } from "./choices.ts";
import type { ArchivedData } from "./data.ts";
import { readArchive } from "./read-archive.ts";

type Options = AnyNodeOptions & { readonly archive: Archive; readonly clock: Clock };

const FIRST_RETRY_MS = 500;
const MAX_RETRY_MS = 5000;
/** Added to two intervals of uploads. An otherwise idle cluster renews its locks this often. */
const WATCH_MARGIN_MS = 3000;

/**
 * Returns the stores with the latest state of the archive. Returns them unchanged if they have
 * data, or if the archive is empty. Waits without limit for an archive that is away.
 */
export async function restoreIfEmpty(
  loaded: LoadedStores,
  options: AnyNodeOptions,
): Promise<LoadedStores> {
  const { archive, clock = systemClock } = options;
  const target = new RestoreTarget(loaded, options);
  if (archive === undefined || target.hasOwnData) return loaded;
  let reported: string | undefined;
  for (let retryMs = FIRST_RETRY_MS; ; retryMs = Math.min(2 * retryMs, MAX_RETRY_MS)) {
    try {
      return await restoreLatest(target, { ...options, archive, clock });
    } catch (error) {
      const code = fullCodeOf(error);
      // An archive that has become empty during a restore is probably not mounted.
      if (code === "QUORATE_NOT_RESTORABLE/empty" && !target.hasBegun) return loaded;
      if (!isQuorateError(error) || error.code !== "QUORATE_ARCHIVE_FAILED") throw error;
      const detail = `this node has no data, and waits for its archive: ${error.message}`;
      if (code !== reported) reportDuringStart({ ...conditionOf(error), detail }, options);
      reported = code;
    }
    await pause(clock, retryMs);
  }
}

async function restoreLatest(target: RestoreTarget, options: Options): Promise<LoadedStores> {
  const { archive, clock, archiveIntervalMs = DEFAULT_INTERVAL_MS } = options;
  const data = await readArchive(archive, { clock });
  if (data.cluster !== options.cluster) throw otherCluster(data, options);
  target.hasBegun = true;
  const point = `index ${data.last.index} (${formatTime(data.timeMs)})`;
  report(`this node has no data, and restores ${archive.name} up to ${point}`, options);

  await pause(clock, 2 * archiveIntervalMs + WATCH_MARGIN_MS);
  await checkHasNotGrown(data, options);
  const restored = await target.write(data, () => checkHasNotGrown(data, options));
  report(`this node has restored ${archive.name} up to ${point}`, options);
  return restored;
}

/** If the old cluster still ran, two clusters would accept writes, and grant the same locks. */
async function checkHasNotGrown(data: ArchivedData, { archive, clock }: Options): Promise<void> {
  const { clusterId, last, node } = await readArchive(archive, { clock });
  if (clusterId === data.clusterId && last.index === data.last.index) return;
  const problem = `node ${node} of cluster ${clusterId} still writes to ${archive.name}`;
  throw notRestorable("growing", problem, []);
}

function otherCluster(data: ArchivedData, { archive, cluster }: Options): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLUSTER_MISMATCH",
    message:
      `the archive ${archive.name} belongs to cluster "${data.cluster}", ` +
      `but this node is configured for cluster "${cluster}"`,
    hint: "give this node its own archive. To continue that cluster, set cluster to its name",
    details: { stored: data.cluster, configured: cluster },
  });
}

function report(detail: string, options: Options): void {
  reportDuringStart({ code: "QUORATE_RESTORE_AT_START", detail }, options);
}
