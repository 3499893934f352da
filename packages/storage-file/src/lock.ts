// Locks a directory for one store. The lock is a listening Unix socket in the directory. The kernel closes it when its
// process ends for any reason, and a connection attempt shows whether the holder is alive. The lock works across containers
// on one kernel, but not between machines that share a network file system.

import { randomBytes } from "node:crypto";
import { open, readdir, rename, unlink } from "node:fs/promises";
import { connect, createServer, type Server } from "node:net";
import { join } from "node:path";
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

const names: Readonly<Record<LockName, { readonly visible: RegExp; readonly temporary: RegExp }>> = {
  lock: { visible: /^lock-(\d+)-[0-9a-f]+\.sock$/, temporary: /^lock-\d+-[0-9a-f]+\.tmp$/ },
  "snapshot-lock": {
    visible: /^snapshot-lock-(\d+)-[0-9a-f]+\.sock$/,
    temporary: /^snapshot-lock-\d+-[0-9a-f]+\.tmp$/,
  },
};
/** The longest socket path that every system accepts. */
const maxSocketPathBytes = 100;
const giveUpAfterMs = 600;
const answerWithinMs = 150;

type Presence = "dead" | { readonly state: string; readonly holder: string };

/** Locks the directory, or rejects with `QUORATE_DATA_LOCKED` within a second. */
export async function lockDirectory(directory: string, lockName: LockName): Promise<DirectoryLock> {
  // Listen under a temporary name, rename it to a visible one, and only then look for other visible sockets. Of two openers,
  // the one that becomes visible later always finds the other, so at most one finds none. A visible socket that refuses
  // connections can never accept them again, so it can be removed safely.
  const startedAt = performance.now();
  for (;;) {
    const claim = await Claim.announce(directory, lockName);
    const rival = await findRival(claim).catch(async (error: unknown) => {
      await claim.release();
      throw error;
    });
    if (rival === undefined) {
      claim.state = "held";
      await removeLeftovers(claim);
      return claim;
    }
    await claim.release();
    // Two openers that find each other both withdraw, and try again after a random delay.
    if (rival.state === "held" || performance.now() - startedAt > giveUpAfterMs) {
      throw dataLocked({ directory, holder: rival.holder });
    }
    await new Promise((resolve) => setTimeout(resolve, 5 + Math.random() * 40));
  }
}

/** Describes the holder of the lock, or returns undefined if the directory is not locked. Changes nothing. */
export async function findHolder(directory: string, lockName: LockName): Promise<string | undefined> {
  const { visible } = names[lockName];
  const handle = await open(directory, "r");
  try {
    for (const name of (await readdir(directory)).filter((one) => visible.test(one))) {
      const path = join(shortPath({ directory, descriptor: handle.fd, name }), name);
      const presence = await probe(path, visible.exec(name)?.[1]);
      if (presence !== "dead") return presence.holder;
    }
    return undefined;
  } finally {
    await handle.close();
  }
}

class Claim implements DirectoryLock {
  state: "announced" | "held" = "announced";
  readonly name: string;
  readonly lockName: LockName;
  /** A path of the directory that is short enough for sockets. */
  readonly socketDirectory: string;
  readonly directory: string;
  readonly #server: Server;
  readonly #closeDirectory: () => Promise<void>;

  private constructor(parts: {
    readonly directory: string;
    readonly socketDirectory: string;
    readonly name: string;
    readonly lockName: LockName;
    readonly server: Server;
    readonly closeDirectory: () => Promise<void>;
  }) {
    this.directory = parts.directory;
    this.socketDirectory = parts.socketDirectory;
    this.name = parts.name;
    this.lockName = parts.lockName;
    this.#server = parts.server;
    this.#closeDirectory = parts.closeDirectory;
  }

  static async announce(directory: string, lockName: LockName): Promise<Claim> {
    const base = `${lockName}-${process.pid}-${randomBytes(6).toString("hex")}`;
    const temporary = `${base}.tmp`;
    const name = `${base}.sock`;
    const handle = await open(directory, "r");
    const socketDirectory = shortPath({ directory, descriptor: handle.fd, name });
    const server = createServer();
    try {
      await listen(server, join(socketDirectory, temporary));
      const claim = new Claim({
        directory,
        socketDirectory,
        name,
        lockName,
        server,
        closeDirectory: async () => handle.close(),
      });
      server.on("connection", (socket) => {
        socket.on("error", () => socket.destroy());
        socket.unref();
        socket.end(claim.state);
      });
      await rename(join(directory, temporary), join(directory, name));
      return claim;
    } catch (cause) {
      server.close();
      await handle.close();
      throw storageFailed({ action: "create a lock in the directory", path: directory, cause });
    }
  }

  async isHeld(): Promise<boolean> {
    return (await readdir(this.directory)).includes(this.name);
  }

  async release(): Promise<void> {
    await unlink(join(this.directory, this.name)).catch(() => undefined);
    await new Promise((resolve) => this.#server.close(resolve));
    await this.#closeDirectory();
  }
}

/** Returns another live holder or opener. Removes the sockets of processes that have ended. */
async function findRival(claim: Claim): Promise<Exclude<Presence, "dead"> | undefined> {
  const { visible } = names[claim.lockName];
  const found = await readdir(claim.directory);
  for (const name of found.filter((one) => visible.test(one) && one !== claim.name)) {
    const presence = await probe(join(claim.socketDirectory, name), visible.exec(name)?.[1]);
    if (presence !== "dead") return presence;
    await unlink(join(claim.directory, name)).catch(() => undefined);
  }
  return undefined;
}

/** Removes the temporary sockets of openers that ended before they became visible. */
async function removeLeftovers(claim: Claim): Promise<void> {
  const { temporary } = names[claim.lockName];
  const found = await readdir(claim.directory);
  for (const name of found.filter((one) => temporary.test(one))) {
    const presence = await probe(join(claim.socketDirectory, name), undefined);
    if (presence === "dead") await unlink(join(claim.directory, name)).catch(() => undefined);
  }
}

/** Returns whether a process listens on the socket. Counts as alive unless the system refuses the connection. */
function probe(path: string, processId: string | undefined): Promise<Presence> {
  const unknown = { state: "held", holder: `process ${processId ?? "unknown"}` };
  return new Promise((resolve) => {
    const socket = connect(path);
    let answer = "";
    socket.setEncoding("utf8");
    socket.setTimeout(answerWithinMs, () => {
      socket.destroy();
      resolve(unknown);
    });
    socket.on("data", (text: string) => {
      answer += text;
    });
    socket.on("end", () => {
      socket.destroy();
      resolve({ ...unknown, state: answer === "announced" ? "announced" : "held" });
    });
    socket.on("error", (error) => {
      const code = codeOf(error);
      resolve(code === "ECONNREFUSED" || code === "ENOENT" ? "dead" : unknown);
    });
  });
}

function listen(server: Server, path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    // In a worker of node:cluster, listen in the worker itself: the primary could not resolve a path with the worker's
    // descriptor, and its socket would outlive the worker.
    server.listen({ path, exclusive: true }, () => {
      server.off("error", reject);
      // The lock must not keep the process alive.
      server.unref();
      resolve();
    });
  });
}

/**
 * Socket paths have a small maximum length. If the directory's path is too long, Linux can name the directory by an open
 * descriptor.
 */
function shortPath(place: { readonly directory: string; readonly descriptor: number; readonly name: string }): string {
  const length = Buffer.byteLength(join(place.directory, place.name));
  if (length <= maxSocketPathBytes || process.platform !== "linux") return place.directory;
  return `/proc/self/fd/${place.descriptor}`;
}
