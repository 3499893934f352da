// Handles a node with corrupted files, which must not vote or acknowledge entries.
//
// By default the node stops with advice. If configured, it sets the files aside and starts with an
// empty store. The leader then readmits it as a learner, and promotes it when it has caught up.

import { mkdir, readdir, readFile, rename } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fetchWith } from "@quorate/client/internal";
import type { CertificateSet } from "@quorate/connection/certificates";
import { codeOf, QuorateError } from "@quorate/contracts";
import { urlOf } from "@quorate/server/internal";
import type { Logger } from "pino";
import { storeFiles } from "../offline/storages.ts";
import { isOwnStorage } from "../config/schema.ts";
import type { Config } from "../config/types.ts";
import { syncDirectory } from "../files/output-file.ts";

type Context = {
  readonly config: Config;
  /**
   * How long to wait until the other nodes, which may be starting too, have a leader. Default 30 s.
   */
  readonly leaderWithinMs?: number;
};

/**
 * Only a node that fails its own checks rebuilds. `QUORATE_STATE_DIVERGED` is absent, because the
 * corrupted state may be the leader's: the intact nodes would then replace their data with it.
 */
const corruptionCodes: readonly string[] = [
  "QUORATE_LOG_CORRUPT",
  "QUORATE_SNAPSHOT_CORRUPT",
  "QUORATE_STORE_OUTDATED",
  "QUORATE_STATE_CORRUPT",
];
const DEFAULT_LEADER_WITHIN_MS = 30_000;
const POLL_MS = 250;
const PROBE_TIMEOUT_MS = 2000;

/**
 * Starts a node. If its files are corrupted, `storage.onCorruption` decides: this function rejects
 * with advice, or moves the files into a folder of the data directory and starts the node again.
 *
 * Rejects with `QUORATE_REBUILD_IMPOSSIBLE` and changes nothing if the other nodes have no
 * leader. Only a leader can readmit this node.
 */
export async function startOrRebuild<Service>(
  context: Context & { readonly logger: Logger },
  start: () => Promise<Service>,
): Promise<Service> {
  try {
    return await start();
  } catch (error) {
    const { config, logger } = context;
    if (!(error instanceof Error) || !isCorruption(error)) throw error;
    if (config.storage.onCorruption === "halt") throw withAdvice(error, config);
    logger.error({ code: error.code, detail: error.message }, "storeCorrupted");
    logger.warn(await setCorruptFilesAside(context, error), "rebuilding");
    return start();
  }
}

/**
 * Moves the corrupted files away, so that the node can start with an empty store. Resolves with
 * their folder. No process may have the files open.
 */
export async function setCorruptFilesAside(
  context: Context,
  corruption: Corruption,
): Promise<{ keptIn: string }> {
  const { data } = context.config;
  if (data === undefined || !(await othersHaveLeader(context))) {
    throw impossible(corruption, context.config);
  }
  return { keptIn: await setAside(data) };
}

/** Returns whether an error reports that the stored data is corrupted or an older copy. */
export function isCorruption<Failure>(
  failure: Failure,
): failure is Failure & { readonly code: string } {
  return corruptionCodes.includes(codeOf(failure) ?? "");
}

type Corruption = { readonly code: string; readonly message: string };

function withAdvice(cause: Corruption, { data, storage, peers }: Config): QuorateError {
  // The files of an older copy are intact.
  const canInspect = storage.type === "file" && cause.code !== "QUORATE_STORE_OUTDATED";
  const inspection = canInspect ? `To inspect the corruption: quorate log verify ${data}. ` : "";
  const remedy =
    peers === undefined && isOwnStorage(storage.type)
      ? 'with --rebuild, or with "storage": {"onCorruption": "rebuild"}. It moves the files to a ' +
        "folder in the data directory, and copies all data from the other nodes."
      : "after you have moved its directory aside. It joins as a new member, and copies all data.";
  const hint =
    `The node did not start, and its files were not changed. ${inspection}` +
    `If a majority of the nodes has intact files, start this node ${remedy}`;
  return new QuorateError({ code: cause.code, message: cause.message, hint, cause });
}

function impossible({ message }: Corruption, { id, members, data }: Config): QuorateError {
  const voters = Object.keys(members).length;
  const quorum = Math.floor(voters / 2) + 1;
  return new QuorateError({
    code: "QUORATE_REBUILD_IMPOSSIBLE",
    message:
      `The files of ${id} are corrupted, and the other nodes have no leader. ` +
      `Rebuilding ${id} requires ${quorum} of ${voters} nodes with intact files. ${message}`,
    hint:
      "Nothing was changed. If other nodes are stopped, start them, then this one. " +
      `If the files of ${voters - quorum + 1} or more nodes are corrupted, acknowledged writes ` +
      `may be lost: keep ${data} and the directories of the other nodes. ` +
      "Then create a new cluster, either from a backup (quorate restore) " +
      "or from the intact node with the newest data (quorate recover).",
  });
}

/** A node that is ready has a leader, so a majority without this node has intact stores. */
async function othersHaveLeader({
  config,
  leaderWithinMs = DEFAULT_LEADER_WITHIN_MS,
}: Context): Promise<boolean> {
  const others = Object.entries(config.members).flatMap(([id, { http }]) =>
    id === config.id ? [] : urlOf(http),
  );
  const deadlineMs = performance.now() + (others.length === 0 ? 0 : leaderWithinMs);
  for (;;) {
    const readiness = await Promise.all(others.map((url) => isReady(url, config)));
    if (readiness.includes(true)) return true;
    if (performance.now() >= deadlineMs) return false;
    await pause(POLL_MS);
  }
}

/** The status code of `/readyz` needs no token. */
async function isReady(url: string, { http }: Config): Promise<boolean> {
  try {
    const send = fetchWith({ tls: http.tls && (await readTls(http.tls)) });
    const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
    const response = await send(`${url}/readyz?writes=optional`, { signal });
    await response.body?.cancel();
    return response.status === 200;
  } catch {
    return false;
  }
}

async function readTls({ ca, cert, key }: CertificateSet): Promise<CertificateSet> {
  const own = { cert: await readFile(cert, "utf8"), key: await readFile(key, "utf8") };
  return ca === undefined ? own : { ...own, ca: await readFile(ca, "utf8") };
}

/**
 * Moves the log and the snapshots into a new folder inside the data directory, which may be a
 * mounted volume. The identity files move first, so that a node never uses a partly moved store.
 */
async function setAside(directory: string): Promise<string> {
  const folder = join(
    resolve(directory),
    `corrupted-${new Date().toISOString().replaceAll(/[:.]/g, "-")}`,
  );
  await mkdir(folder, { mode: 0o700 });
  const names = (await readdir(directory)).filter(storeFiles.isOne);
  const sync = (): void => {
    syncDirectory(folder);
    syncDirectory(directory);
  };
  const isIdentity = (name: string): boolean => storeFiles.identities.includes(name);
  const identitiesFirst = [
    ...names.filter(isIdentity),
    ...names.filter((name) => !isIdentity(name)),
  ];
  for (const name of identitiesFirst) {
    await rename(join(directory, name), join(folder, name));
    if (isIdentity(name)) sync();
  }
  sync();
  return folder;
}
