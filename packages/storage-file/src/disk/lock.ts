// Locks a directory so that two processes can never write to the same log.
//
// To take the lock, a process creates a claim file in the directory and then checks that no other
// process has a live claim. The OS invalidates a claim when its process exits, so a crash never
// leaves a stale lock behind.
//
// This works across containers that share a kernel, but not across hosts that share a network file
// system.

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { asStorageFailure, dataLocked } from "@quorate/contracts/adapter-kit";
import { type ClaimState, removeClaimFile } from "./claims.ts";
import { fileClaims } from "./file-claims.ts";
import { socketClaims } from "./socket-claims.ts";

export type DirectoryLock = {
  /** The path of the lock file. Undefined on simulated disks. */
  readonly path?: string;
  /** Returns false if the lock file has been deleted, for example by an operator. */
  isHeld(): Promise<boolean>;
  release(): Promise<void>;
};

/**
 * Identifies what a lock protects: the log, the snapshots, a SQLite driver's socket, or the whole
 * directory for a service that uses a different storage adapter.
 */
export type LockName = "lock" | "snapshot-lock" | "driver-lock" | "service-lock";

type Claim = DirectoryLock & { readonly name: string; state: ClaimState };
/** Identifies the claim files that belong to one lock. */
type Selection = {
  readonly directory: string;
  readonly lockName: LockName;
  readonly ending: string;
};

const claims = process.platform === "win32" ? fileClaims : socketClaims;
const giveUpAfterMs = 600;

/**
 * Locks the directory. Rejects with `QUORATE_DATA_LOCKED` within a second if it's already locked.
 */
export async function lockDirectory(directory: string, lockName: LockName): Promise<DirectoryLock> {
  // Create our own claim before looking for others. If two processes race, the later one is then
  // guaranteed to see the earlier one's claim, so they can't both take the lock.
  const startedAt = performance.now();
  for (;;) {
    const claim = await announce(directory, lockName);
    const rival = await acquire(directory, lockName, claim).catch(async (error: unknown) => {
      await claim.release();
      throw error;
    });
    if (rival === undefined) return claim;
    await claim.release();
    // If two processes see each other's claims, both back off and retry after a random delay.
    if (rival.state === "held" || performance.now() - startedAt > giveUpAfterMs) {
      throw dataLocked({ directory, holder: rival.holder });
    }
    await delay(5 + Math.random() * 40);
  }
}

/**
 * Returns a description of the lock holder, or undefined if the directory isn't locked. Doesn't
 * modify the directory.
 */
export async function findHolder(
  directory: string,
  lockName: LockName,
): Promise<string | undefined> {
  for await (const { state, holder } of probeAll({ directory, lockName, ending: claims.ending })) {
    if (state !== "dead") return holder;
  }
  return undefined;
}

async function announce(directory: string, lockName: LockName): Promise<Claim> {
  const name = `${lockName}-${process.pid}-${randomBytes(6).toString("hex")}.${claims.ending}`;
  const path = join(directory, name);
  const claim: Claim = {
    name,
    path,
    state: "announced",
    isHeld: async () => existsSync(path),
    release: () => created.remove(),
  };
  const notCreated = (error: unknown): never => {
    throw asStorageFailure(error, { action: "create a lock file in", path: directory });
  };
  const created = await claims.create(path, () => claim.state).catch(notCreated);
  return claim;
}

/**
 * Marks our claim as held, unless another process holds or is trying to take the lock, in which
 * case that process's claim is returned. Deletes any stale claims it comes across.
 */
async function acquire(directory: string, lockName: LockName, own: Claim) {
  for await (const other of probeAll({ directory, lockName, ending: claims.ending }, own.name)) {
    if (other.state !== "dead") return other;
    await removeClaimFile(other.path);
  }
  own.state = "held";
  // Clean up temporary files left by processes that crashed while creating a claim.
  for await (const { path, state } of probeAll({ directory, lockName, ending: "tmp" })) {
    if (state === "dead") await removeClaimFile(path);
  }
  return undefined;
}

async function* probeAll({ directory, lockName, ending }: Selection, skippedName?: string) {
  const pattern = new RegExp(`^${lockName}-(\\d+)-[0-9a-f]+\\.${ending}$`);
  for (const name of await readdir(directory)) {
    const processId = pattern.exec(name)?.[1];
    if (processId === undefined || name === skippedName) continue;
    const path = join(directory, name);
    const state = await claims.probe(path, Number(processId));
    yield { path, state, holder: `process ${processId}` };
  }
}
