// Writes the data of the first node of a new cluster. It comes from the stores of a stopped node,
// from a backup or from an archive, and the content of that source is never changed.

import { restoreCommand } from "@quorate/node";
import {
  type ClusterData,
  type InitialVoter,
  readClusterData,
  writeNewCluster,
} from "@quorate/raft";
import { DisplayNames } from "@quorate/raft/internal";
import { copyDatabase, hasDatabase } from "./database.ts";
import { createDirectory, type NewDirectory } from "./new-directory.ts";
import { type Place, withOldData } from "./old-stores.ts";
import { abortable, type Source } from "./source.ts";
import { copySqliteFile, verifySqliteFile } from "./sqlite-file.ts";
import { DatabaseFolder } from "./storages.ts";

/** A SQLite file brings no log and no snapshot. */
const noData: ClusterData = {
  clusterId: "none",
  identity: undefined,
  term: 0,
  base: { index: 0, term: 0 },
  last: { index: 0, term: 0 },
  configuration: { voters: [], learners: [] },
  async *entries() {},
  source: undefined,
};

/** The origin of the data, with the index and the term of its last entry. */
export type Origin = Readonly<{
  cluster: string;
  clusterId: string;
  node: string;
  members: readonly string[];
  index: number;
  term: number;
  /** The time of that entry, in ms since 1970. Only an archive has it. */
  timeMs?: number;
}>;

export type StoppedNode = Origin & {
  readonly names: readonly { id: string; name: string }[];
  /** The only other voter, if there is exactly one. */
  readonly partner: string | undefined;
};

export type NewCluster = NewDirectory & {
  /** Undefined for a SQLite file, which does not record its cluster. */
  readonly from: Origin | undefined;
  readonly clusterId: string;
  /** The index of the entry with the new cluster's configuration. */
  readonly index: number;
  readonly term: number;
};

/** Describes the data of a stopped node. Rejects with `QUORATE_DATA_LOCKED` if the node runs. */
export function readOrigin(old: Place, into: string): Promise<StoppedNode> {
  return withOldData(old, into, async (clusterData) => {
    const origin = originOf(clusterData);
    const names = new DisplayNames();
    names.follow(clusterData.configuration);
    const others = clusterData.configuration.voters.filter((id) => id !== origin.node);
    const partner = others.length === 1 ? others[0] : undefined;
    return { ...origin, partner, names: origin.members.map((id) => ({ id, name: names.of(id) })) };
  });
}

/** Creates a new cluster from the data of a stopped node. */
export function recoverCluster(
  { old, into }: { readonly old: Place; readonly into: Place },
  initialVoter: InitialVoter,
): Promise<NewCluster> {
  return withOldData(old, into.directory, (clusterData) =>
    createDirectory(into, async (target) => {
      await copyDatabase(clusterData, { from: old.directory, to: target.directory });
      return write(target, clusterData, initialVoter);
    }),
  );
}

/** Creates a new cluster from a saved snapshot or from a point of an archive. */
export function restoreInto(
  into: Place,
  source: Source,
  initialVoter: InitialVoter,
): Promise<NewCluster> {
  return createDirectory(into, async (target) => {
    const built = await write(target, source, initialVoter);
    source.onWritten?.();
    // A database may be only in the log. Reading the new stores avoids a second download.
    await using stores = await target.storage.create(target.directory);
    const written = await readClusterData(stores);
    const needsMark = await hasDatabase(abortable(written, source.signal));
    if (needsMark) await new DatabaseFolder(target.directory).mark();
    return { ...built, from: originOfSource(source) };
  });
}

/** Creates a new cluster from a SQLite file. */
export function restoreSqliteFile(
  into: Place,
  file: string,
  initialVoter: InitialVoter,
): Promise<NewCluster> {
  return createDirectory(into, async (target) => {
    verifySqliteFile(file);
    await copySqliteFile({ file, to: target.directory });
    const empty = await write(target, noData, initialVoter);
    return { ...empty, from: undefined };
  });
}

export function originOfSource(source: Source): Origin {
  const { cluster, node, timeMs } = source;
  return { ...originOf(source), cluster, node, ...(timeMs !== undefined && { timeMs }) };
}

async function write(target: Place, clusterData: ClusterData, initialVoter: InitialVoter) {
  await using stores = await target.storage.create(target.directory);
  const written = await writeNewCluster(
    clusterData,
    { ...initialVoter, commands: [restoreCommand()] },
    stores,
  );
  return { from: originOf(clusterData), ...written };
}

function originOf({ clusterId, identity, configuration, last }: ClusterData): Origin {
  const { voters, learners, outgoing = [] } = configuration;
  return {
    cluster: identity?.clusterName ?? "unknown",
    clusterId,
    node: identity?.nodeId ?? "unknown",
    members: [...new Set([...voters, ...outgoing, ...learners])],
    ...last,
  };
}
