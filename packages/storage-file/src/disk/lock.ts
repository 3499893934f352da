// Locks a directory, so that two processes never write to the same log.
//
// A process puts a claim into the directory, and has the lock if it finds no live claim of another
// process. The system ends a claim with its process, so a crash never leaves a stale lock.
//
// The lock works across containers on one kernel, but not between machines that share a network
// file system.

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { asStorageFailure, dataLocked } from "@quorate/contracts/adapter-kit";
import { type ClaimState, removeClaimFile } from "./claims.ts";
import { fileClaims } from "./file-claims.ts";
import { socketClaims } from "./socket-claims.ts";

/** The lock on a directory. */
export type DirectoryLock = {
  /** The file of the lock. A simulated disk has none. */
  readonly path?: string;
  /** Returns false if the lock's file was removed, for example by hand. */
  isHeld(): Promise<boolean>;
  release(): Promise<void>;
};

/**
 * The locked part of the directory: the log, the snapshots, the socket of a SQLite driver, or all
 * of it for a service with another storage.
 */
export type LockName = "lock" | "snapshot-lock" | "driver-lock" | "service-lock";

type Claim = DirectoryLock & { readonly name: string; state: ClaimState };
/** Selects the files of one lock. */
type Selection = {
  readonly directory: string;
  readonly lockName: LockName;
  readonly ending: string;
};

const claims = process.platform === "win32" ? fileClaims : socketClaims;
const giveUpAfterMs = 600;

/** Locks the directory, or rejects with `QUORATE_DATA_LOCKED` within a second. */
export async function lockDirectory(directory: string, lockName: LockName): Promise<DirectoryLock> {
  // Each process creates its claim, and only then looks for other claims. Of two processes, the
  // later one always finds the earlier one. So at most one process finds no rival.
  const startedAt = performance.now();
  for (;;) {
    const claim = await announce(directory, lockName);
    const rival = await acquire(directory, lockName, claim).catch(async (error: unknown) => {
      await claim.release();
      throw error;
    });
    if (rival === undefined) return claim;
    await claim.release();
    // If two processes find each other, both withdraw and try again after a random delay.
    if (rival.state === "held" || performance.now() - startedAt > giveUpAfterMs) {
      throw dataLocked({ directory, holder: rival.holder });
    }
    await delay(5 + Math.random() * 40);
  }
}

/**
 * Describes the holder of the lock, or returns undefined if the directory is not locked. Changes
 * nothing.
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
    throw asStorageFailure(error, { action: "create a lock in the directory", path: directory });
  };
  const created = await claims.create(path, () => claim.state).catch(notCreated);
  return claim;
}

/**
 * Marks the claim as held, or returns another process that holds or requests the lock. Removes the
 * claims of dead processes.
 */
async function acquire(directory: string, lockName: LockName, own: Claim) {
  for await (const other of probeAll({ directory, lockName, ending: claims.ending }, own.name)) {
    if (other.state !== "dead") return other;
    await removeClaimFile(other.path);
  }
  own.state = "held";
  // A process that crashes while it creates its claim leaves a temporary file.
  for await (const { path, state } of probeAll({ directory, lockName, ending: "tmp" })) {
    if (state === "dead") await removeClaimFile(path);
  }
  return undefined;
}

/** Probes the claims one after the other, and yields their states. */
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
