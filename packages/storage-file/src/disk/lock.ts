// Locks a directory, so that two processes never write to the same log.
//
// The lock is a listening Unix socket in the directory. The kernel closes the socket when its
// process ends for any reason, so a crash never leaves a stale lock. An attempt to connect shows
// whether the holder is alive.
//
// The lock works across containers on one kernel, but not between machines that share a network
// file system.

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { open, readdir, rename, unlink } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { codeOf } from "@quorate/contracts";
import { dataLocked, storageFailed } from "@quorate/contracts/adapter-kit";

/** The lock on a directory. */
export type DirectoryLock = {
  /** Returns false if the socket's file was removed, for example by hand. */
  isHeld(): Promise<boolean>;
  release(): Promise<void>;
};

/** The locked part of the directory: the log or the snapshots. */
export type LockName = "lock" | "snapshot-lock";

/** The longest socket path that every system accepts. */
const maxSocketPathBytes = 100;
const giveUpAfterMs = 600;
const answerWithinMs = 150;

/**
 * What a socket replies to a connection: `held` if its process has the lock, and `announced` if the
 * process is still checking for other sockets.
 */
type State = "announced" | "held";
type Claim = DirectoryLock & { readonly name: string; state: State };
type SocketAddress = {
  readonly directory: string;
  readonly descriptor: number;
  readonly name: string;
};
/**
 * Selects the sockets of one lock. A name ends in `tmp` until its socket listens, then in `sock`.
 */
type Sockets = {
  readonly directory: string;
  readonly lockName: LockName;
  readonly ending: "sock" | "tmp";
};

/** Locks the directory, or rejects with `QUORATE_DATA_LOCKED` within a second. */
export async function lockDirectory(directory: string, lockName: LockName): Promise<DirectoryLock> {
  // Each process listens under a temporary name, renames its socket to a visible name, and only
  // then looks for other visible sockets. Of two processes, the later one to become visible always
  // finds the earlier one. So at most one process finds no rival.
  //
  // Because of the rename, a visible socket has already listened. If it refuses a connection, its
  // process has ended, and the socket can be removed safely.
  const startedAt = performance.now();
  for (;;) {
    const claim = await announce(directory, lockName);
    const rival = await findRival({ directory, lockName, ending: "sock" }, claim).catch(
      async (error: unknown) => {
        await claim.release();
        throw error;
      },
    );
    if (rival === undefined) {
      claim.state = "held";
      // Remove the sockets of processes that crashed before their rename.
      for await (const { name, state } of probeAll({ directory, lockName, ending: "tmp" })) {
        if (state === "dead") await removeSocket(join(directory, name));
      }
      return claim;
    }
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
  for await (const { state, holder } of probeAll({ directory, lockName, ending: "sock" })) {
    if (state !== "dead") return holder;
  }
  return undefined;
}

// Creates a listening socket with a visible name in the directory.
async function announce(directory: string, lockName: LockName): Promise<Claim> {
  const base = `${lockName}-${process.pid}-${randomBytes(6).toString("hex")}`;
  const handle = await open(directory, "r");
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy());
    socket.unref().end(claim.state);
  });
  const claim: Claim = {
    name: `${base}.sock`,
    state: "announced",
    isHeld: async () => (await readdir(directory)).includes(claim.name),
    async release() {
      await removeSocket(join(directory, claim.name));
      await new Promise((resolve) => server.close(resolve));
      await handle.close();
    },
  };
  try {
    // `exclusive` makes a worker of node:cluster listen itself. Otherwise the primary would listen:
    // it cannot resolve a path with the worker's descriptor, and its socket would outlive the
    // worker.
    server.listen({
      path: socketPath({ directory, descriptor: handle.fd, name: `${base}.tmp` }),
      exclusive: true,
    });
    await once(server, "listening");
    // The lock must not keep the process alive.
    server.unref();
    await rename(join(directory, `${base}.tmp`), join(directory, claim.name));
    return claim;
  } catch (cause) {
    server.close();
    await handle.close();
    throw storageFailed({ action: "create a lock in the directory", path: directory, cause });
  }
}

/**
 * Returns another process that holds or requests the lock. Removes the sockets of dead processes.
 */
async function findRival(sockets: Sockets, own: Claim) {
  for await (const other of probeAll(sockets, own.name)) {
    if (other.state !== "dead") return other;
    await removeSocket(join(sockets.directory, other.name));
  }
  return undefined;
}

/** Connects to the sockets one after the other, and yields their states. */
async function* probeAll({ directory, lockName, ending }: Sockets, skippedName?: string) {
  const pattern = new RegExp(`^${lockName}-(\\d+)-[0-9a-f]+\\.${ending}$`);
  const handle = await open(directory, "r");
  try {
    for (const name of await readdir(directory)) {
      const processId = pattern.exec(name)?.[1];
      if (processId === undefined || name === skippedName) continue;
      const state = await probe(socketPath({ directory, descriptor: handle.fd, name }));
      yield { name, state, holder: `process ${processId}` };
    }
  } finally {
    await handle.close();
  }
}

/**
 * Connects to a socket and returns its state. In doubt the state is `held`: a holder that is too
 * busy to reply may still write to the log.
 */
function probe(path: string): Promise<State | "dead"> {
  const socket = connect(path).setEncoding("utf8");
  let answer = "";
  socket.on("data", (text: string) => {
    answer += text;
  });
  return new Promise<State | "dead">((resolve) => {
    socket.setTimeout(answerWithinMs, () => resolve("held"));
    socket.on("end", () => resolve(answer === "announced" ? "announced" : "held"));
    socket.on("error", (error) =>
      resolve(["ECONNREFUSED", "ENOENT"].includes(codeOf(error) ?? "") ? "dead" : "held"),
    );
  }).finally(() => socket.destroy());
}

function removeSocket(path: string): Promise<void> {
  return unlink(path).catch(() => undefined);
}

/**
 * Returns a path to the socket that fits the small limit on socket paths. On Linux, a long
 * directory name is replaced by an open descriptor of the directory.
 */
function socketPath({ directory, descriptor, name }: SocketAddress): string {
  const path = join(directory, name);
  const isUsable = Buffer.byteLength(path) <= maxSocketPathBytes || process.platform !== "linux";
  return isUsable ? path : `/proc/self/fd/${descriptor}/${name}`;
}
