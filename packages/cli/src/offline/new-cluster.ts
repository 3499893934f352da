// Writes the data directory of the first node of a new cluster. The data comes from the directory
// of a stopped node or from a saved snapshot, and that source is never changed.
//
// All work happens in a scratch directory beside the target, with the subdirectories `old` and
// `new`. One rename makes `new` the target, so a crash leaves no incomplete data directory.

import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { codeOf, QuorateError } from "@quorate/contracts";
import { restoreCommand } from "@quorate/node";
import {
  type ClusterData,
  clusterDataFromSnapshot,
  type InitialVoter,
  readClusterData,
  writeNewCluster,
} from "@quorate/raft";
import { DEFAULT_CLUSTER } from "@quorate/raft/internal";
import { openSnapshotFile } from "@quorate/server/snapshot-file/internal";
import { type StorageType, storeFiles, storesIn } from "../service/compose.ts";
import { renameDurably } from "../files/output-file.ts";
import { copyDatabase } from "./database.ts";
import { rejectRunning } from "./running-node.ts";
import { copySqliteFile, isSqliteFile, verifySqliteFile } from "./sqlite-file.ts";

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
}>;

export type NewCluster = {
  readonly directory: string;
  /** Undefined for a SQLite file, which does not record its cluster. */
  readonly from: Origin | undefined;
  readonly clusterId: string;
  /** The index of the entry with the new cluster's configuration. */
  readonly index: number;
  readonly term: number;
};

/**
 * Describes the data of a stopped node. Rejects with `QUORATE_DATA_LOCKED` if the node runs.
 *
 * It reads a copy on the volume of `into`, because the volume of `data` may be read-only or full.
 */
export async function readOrigin(data: string, into: string): Promise<Origin> {
  let parent = dirname(resolve(into));
  while (!existsSync(parent) && parent !== dirname(parent)) parent = dirname(parent);
  await using scratch = await createScratch(join(parent, `${basename(into)}.reading-`));
  await using copy = await openCopy(data, scratch.path);
  return originOf(await readClusterData(copy));
}

/** Creates the directory `into` from the directory of a stopped node. */
export function recoverInto(
  into: string,
  data: string,
  initialVoter: InitialVoter,
): Promise<NewCluster> {
  return build(into, async (scratch) => {
    await using copy = await openCopy(data, scratch);
    const clusterData = await readClusterData(copy);
    await copyDatabase(clusterData, { from: data, to: join(scratch, "new") });
    return await write(scratch, clusterData, { ...initialVoter, type: copy.type });
  });
}

/** Returns the name of the cluster that a saved snapshot comes from. */
export async function clusterNameIn(file: string): Promise<string> {
  if (await isSqliteFile(file)) return DEFAULT_CLUSTER;
  const { saved } = await openSnapshotFile(file);
  return saved.cluster;
}

/** Creates the directory `into` from a saved snapshot or from a SQLite file. */
export function restoreInto(
  into: string,
  file: string,
  initialVoter: InitialVoter & { type: StorageType },
): Promise<NewCluster> {
  return build(into, async (scratch) => {
    if (await isSqliteFile(file)) {
      verifySqliteFile(file);
      await copySqliteFile({ file, to: join(scratch, "new") });
      const empty = await write(scratch, noData, initialVoter);
      return { ...empty, from: undefined };
    }
    const source = await openSnapshotFile(file);
    const clusterData = clusterDataFromSnapshot(source);
    await copyDatabase(clusterData, { from: file, to: join(scratch, "new") });
    const built = await write(scratch, clusterData, initialVoter);
    return {
      ...built,
      from: { ...originOf(clusterData), cluster: source.saved.cluster, node: source.saved.node },
    };
  });
}

type Built = Omit<NewCluster, "directory">;

/** Runs `work` in a scratch directory, and then renames its subdirectory `new` to `into`. */
async function build(into: string, work: (scratch: string) => Promise<Built>): Promise<NewCluster> {
  const directory = resolve(into);
  await rejectUsed(directory);
  await rejectMountPoint(directory);
  await mkdir(dirname(directory), { recursive: true, mode: 0o700 });
  await using scratch = await createScratch(`${directory}.partial-`);
  const built = await work(scratch.path);
  await renameDurably(join(scratch.path, "new"), directory);
  return { directory, ...built };
}

async function write(
  scratch: string,
  clusterData: ClusterData,
  initialVoter: InitialVoter & { type: StorageType },
): Promise<Built> {
  const target = join(scratch, "new");
  await mkdir(target, { recursive: true, mode: 0o700 });
  await using stores = storesIn(initialVoter.type, target);
  const written = await writeNewCluster(
    clusterData,
    { ...initialVoter, commands: [restoreCommand()] },
    stores,
  );
  return { from: originOf(clusterData), ...written };
}

/** Creates a directory that is removed when the result is disposed of. */
async function createScratch(prefix: string): Promise<AsyncDisposable & { readonly path: string }> {
  const path = await mkdtemp(prefix);
  return { path, [Symbol.asyncDispose]: () => rm(path, { recursive: true, force: true }) };
}

/** Opens a copy of the stores, because opening a store may change it to repair a torn write. */
async function openCopy(data: string, scratch: string) {
  const type = storeFiles.typeOf(await storeFilesIn(data));
  await rejectRunning(data, type);
  // List the files again: the node may have changed them before it stopped.
  const names = await storeFilesIn(data);
  const copy = join(scratch, "old");
  await mkdir(copy);
  for (const name of names) await cp(join(data, name), join(copy, name));
  return { ...storesIn(type, copy), type };
}

async function storeFilesIn(data: string): Promise<readonly string[]> {
  const names = await readdir(data).catch((cause: unknown) => {
    throw noStore(data, cause);
  });
  if (names.some((name) => storeFiles.identities.includes(name))) {
    return names.filter(storeFiles.isOne);
  }
  throw noStore(data);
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

/** Rejects unless the directory is missing or empty. */
async function rejectUsed(directory: string): Promise<void> {
  const names = await readdir(directory).catch((error: unknown) => {
    if (codeOf(error) === "ENOENT") return [];
    // The path is a file, which counts as a used directory.
    if (codeOf(error) === "ENOTDIR") return [directory];
    throw error;
  });
  if (names.length === 0) return;
  const hint =
    "Move it aside, or use a directory that does not exist yet: existing files are never overwritten.";
  throw new QuorateError<string>({
    code: "QUORATE_CONFIG_INVALID",
    message: `${directory} is not empty, or not a directory`,
    hint,
  });
}

/** The final rename cannot replace the root of a volume. */
async function rejectMountPoint(directory: string): Promise<void> {
  const target = await stat(directory).catch(() => undefined);
  if (target === undefined) return;
  const parent = await stat(dirname(directory));
  if (target.dev === parent.dev) return;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `${directory} is the root of a volume, which cannot be replaced in one step`,
    hint: `Use ${join(directory, "node")} instead, here and as the data directory of the node.`,
  });
}

function noStore(data: string, cause?: unknown): QuorateError {
  const message = `${data} contains no data of a node`;
  const hint = "Use the data directory of a node: the value of `data` in its configuration.";
  return new QuorateError({ code: "QUORATE_CONFIG_INVALID", message, hint, cause });
}
