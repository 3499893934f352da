// Writes the data directory of the first node of a new cluster. The data comes from the directory
// of a stopped node, from a backup or from an archive, and that source is never changed.
//
// All work happens in a scratch directory beside the target, with the subdirectories `old` and
// `new`. One rename makes `new` the target, so a crash leaves no incomplete data directory.

import { existsSync } from "node:fs";
import { cp, mkdir, readdir, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { codeOf, QuorateError } from "@quorate/contracts";
import { restoreCommand } from "@quorate/node";
import {
  type ClusterData,
  type InitialVoter,
  readClusterData,
  writeNewCluster,
} from "@quorate/raft";
import { DisplayNames } from "@quorate/raft/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import {
  DatabaseFolder,
  type StorageType,
  storageTypeOf,
  storeFiles,
  storesIn,
} from "./storages.ts";
import { createScratch, renameDurably } from "../files/output-file.ts";
import { copyDatabase, hasDatabase } from "./database.ts";
import { rejectRunning } from "./running-node.ts";
import { abortable, type Source } from "./source.ts";
import { copySqliteFile, verifySqliteFile } from "./sqlite-file.ts";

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

type NamedOrigin = Origin & { readonly names: readonly { id: string; name: string }[] };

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
export async function readOrigin(data: string, into: string): Promise<NamedOrigin> {
  let parent = dirname(resolve(into));
  while (!existsSync(parent) && parent !== dirname(parent)) parent = dirname(parent);
  await using scratch = await createScratch(join(parent, `${basename(into)}.reading-`));
  await using copy = await openCopy(data, scratch.path);
  const clusterData = await readClusterData(copy);
  const origin = originOf(clusterData);
  const names = new DisplayNames();
  names.follow(clusterData.configuration);
  return { ...origin, names: origin.members.map((id) => ({ id, name: names.of(id) })) };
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

/** Creates the directory `into` from a saved snapshot or from a point of an archive. */
export function restoreInto(
  into: string,
  source: Source,
  initialVoter: InitialVoter & { type: StorageType },
): Promise<NewCluster> {
  return build(into, async (scratch) => {
    const built = await write(scratch, source, initialVoter);
    source.onWritten?.();
    // A database may be only in the log. Reading the new stores avoids a second download.
    const target = join(scratch, "new");
    await using stores = storesIn(initialVoter.type, target);
    const written = await readClusterData(stores);
    const needsMark = await hasDatabase(abortable(written, source.signal));
    if (needsMark) await new DatabaseFolder(target).mark();
    return { ...built, from: originOfSource(source) };
  });
}

/** Creates the directory `into` from a SQLite file. */
export function restoreSqliteFile(
  into: string,
  file: string,
  initialVoter: InitialVoter & { type: StorageType },
): Promise<NewCluster> {
  return build(into, async (scratch) => {
    verifySqliteFile(file);
    await copySqliteFile({ file, to: join(scratch, "new") });
    const empty = await write(scratch, noData, initialVoter);
    return { ...empty, from: undefined };
  });
}

export function originOfSource(source: Source): Origin {
  const { cluster, node, timeMs } = source;
  return { ...originOf(source), cluster, node, ...(timeMs !== undefined && { timeMs }) };
}

type Built = Omit<NewCluster, "directory">;

/** Runs `work` in a scratch directory, and then renames its subdirectory `new` to `into`. */
async function build(into: string, work: (scratch: string) => Promise<Built>): Promise<NewCluster> {
  const directory = resolve(into);
  await rejectUsed(directory);
  await rejectMountPoint(directory);
  await nodeFileSystem.makeDirectory(dirname(directory));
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

/** Opens a copy of the stores, because opening a store may change it to repair a torn write. */
async function openCopy(data: string, scratch: string) {
  const { type } = await storeFilesIn(data);
  await rejectRunning(data, type);
  // List the files again: the node may have changed them before it stopped.
  const { names } = await storeFilesIn(data);
  const copy = join(scratch, "old");
  await mkdir(copy);
  for (const name of names) await cp(join(data, name), join(copy, name));
  return { ...storesIn(type, copy), type };
}

async function storeFilesIn(data: string) {
  const names = await readdir(data).catch((cause: unknown) => {
    throw noStore(data, cause);
  });
  const type = storageTypeOf(data, names);
  if (names.some((name) => storeFiles.identities.includes(name))) {
    return { type, names: names.filter(storeFiles.isOne) };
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
export async function rejectUsed(directory: string): Promise<void> {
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
