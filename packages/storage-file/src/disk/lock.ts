// Locks a directory for one store. The lock is a listening Unix socket in the directory. The kernel closes it when its
// process ends for any reason, and a connection attempt shows whether the holder is alive. The lock works across containers
// on one kernel, but not between machines that share a network file system.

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
  /** Whether the lock still exists: false if its file was removed by hand. */
  isHeld(): Promise<boolean>;
  release(): Promise<void>;
};

/** The locked part of the directory: the log or the snapshots. */
export type LockName = "lock" | "snapshot-lock";

/** The longest socket path that every system accepts. */
const maxSocketPathBytes = 100;
const giveUpAfterMs = 600;
const answerWithinMs = 150;

/** The answer of a socket: its owner holds the lock, or is still looking for others. */
type State = "announced" | "held";
type Claim = DirectoryLock & { readonly name: string; state: State };
type SocketPlace = {
  readonly directory: string;
  readonly descriptor: number;
  readonly name: string;
};
/** The sockets of one lock. They end in `tmp` until they listen, and then in `sock`. */
type Sockets = {
  readonly directory: string;
  readonly lockName: LockName;
  readonly ending: "sock" | "tmp";
};

/** Locks the directory, or rejects with `QUORATE_DATA_LOCKED` within a second. */
export async function lockDirectory(directory: string, lockName: LockName): Promise<DirectoryLock> {
  // Listen under a temporary name, rename it to a visible one, and only then look for other visible sockets. Of two openers,
  // the one that becomes visible later always finds the other, so at most one finds none. A visible socket that refuses
  // connections can never accept them again, so it can be removed safely.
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
      // These are left by openers that ended before they became visible.
      for await (const { name, state } of probeAll({ directory, lockName, ending: "tmp" })) {
        if (state === "dead") await removeSocket(join(directory, name));
      }
      return claim;
    }
    await claim.release();
    // Two openers that find each other both withdraw, and try again after a random delay.
    if (rival.state === "held" || performance.now() - startedAt > giveUpAfterMs) {
      throw dataLocked({ directory, holder: rival.holder });
    }
    await delay(5 + Math.random() * 40);
  }
}

/** Describes the holder of the lock, or returns undefined if the directory is not locked. Changes nothing. */
export async function findHolder(
  directory: string,
  lockName: LockName,
): Promise<string | undefined> {
  for await (const { state, holder } of probeAll({ directory, lockName, ending: "sock" })) {
    if (state !== "dead") return holder;
  }
  return undefined;
}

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
    // In a worker of node:cluster, listen in the worker itself: the primary could not resolve a path with the worker's
    // descriptor, and its socket would outlive the worker.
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

/** Returns another live holder or opener. Removes the sockets of processes that have ended. */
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

/** A socket counts as holding the lock unless it answers otherwise, or the system refuses the connection. */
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

/** Socket paths have a small maximum length. If a path is too long, Linux can name the directory by an open descriptor. */
function socketPath({ directory, descriptor, name }: SocketPlace): string {
  const path = join(directory, name);
  const isUsable = Buffer.byteLength(path) <= maxSocketPathBytes || process.platform !== "linux";
  return isUsable ? path : `/proc/self/fd/${descriptor}/${name}`;
}
