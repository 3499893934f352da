// Runs the node thread and relays messages between it and the guests. The node thread can't read
// the sockets itself, because it blocks whenever a statement calls a guest's user-defined function.

import { statSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import type { Worker } from "node:worker_threads";
import { codeOf, messageOf } from "@quorate/contracts";
import { DatabaseFolder, nodeFileSystem } from "@quorate/storage-file/internal";
import { rejection } from "../failures.ts";
import {
  type AttachedLink,
  type LinkEnd,
  newChannel,
  incrementAndWake,
  send,
} from "../link/channel.ts";
import type { Disconnect, Failure, WaitUntilActive } from "../protocol.ts";
import { type NodeData, startThread } from "../threads.ts";
import { replicationVariables } from "../variables.ts";
import { endedBy, failedWith, type NodeAccess, takeover } from "./node-access.ts";
import {
  type Heartbeat,
  HEARTBEAT_MS,
  listenIn,
  readMessages,
  removeSocket,
  writeMessage,
} from "./socket.ts";
import { StatementWatch, type Watched } from "./statement-watch.ts";

/**
 * How long the node waits for a user-defined function that's running in another process. Without a
 * limit, suspending that process would block the node forever. We measure the wait by counting our
 * own heartbeat ticks instead of reading a clock, so that the SQL statement doesn't fail when both
 * processes are paused together.
 */
const CALLBACK_LIMIT_MS = 10_000;

/** The links from other processes whose application is active or is waiting to become active. */
const otherApplications = new Set<Socket>();

/** Returns true if another application depends on the node that this process hosts. */
export function hostsOtherApplication(): boolean {
  return otherApplications.size > 0;
}

/**
 * Locks the data directory and starts its node. Returns undefined if another supervisor holds the
 * lock.
 */
export async function becomeHost(node: NodeData): Promise<NodeAccess | undefined> {
  const { directory } = node;
  checkIsOwner(directory);
  const lock = await tryToLock(directory);
  if (lock === undefined) return undefined;
  const server = createServer();
  const guests = new Set<Socket>();
  const stopHosting = async (): Promise<void> => {
    server.close();
    removeSocket(directory);
    await lock.release();
    for (const socket of guests) socket.destroySoon();
  };
  try {
    await listenIn(directory, server);
    const thread = startThread("node-thread", node);
    const post = (link: AttachedLink) => thread.postMessage(link, [link.end.port]);
    const attach = (end: LinkEnd) => post({ end, isGuest: false });
    const attachGuest = (end: LinkEnd) => post({ end, isGuest: true });
    // Ignore accept errors, such as running out of file descriptors, because the guest will retry.
    server.on("error", () => {});
    server.on("connection", (socket) => {
      guests.add(socket);
      void serveGuest(socket, attachGuest).then(() => guests.delete(socket));
    });
    const stop = () => thread.postMessage("stop", []);
    const ended = untilEnded(thread).then(async (disconnect) => {
      // Revoke the loan in case the node crashed without doing so. Otherwise local reads would miss
      // the next node's writes.
      incrementAndWake(node.revocations);
      await stopHosting();
      return disconnect;
    });
    return { attach, stop, ended };
  } catch (error) {
    await stopHosting();
    throw error;
  }
}

/**
 * Refuses to run another user's node as root. A command run with `sudo` would create files that the
 * server could no longer open.
 */
function checkIsOwner(directory: string): void {
  if (process.geteuid?.() !== 0) return;
  const owner = statSync(new DatabaseFolder(directory).path, { throwIfNoEntry: false })?.uid ?? 0;
  if (owner === 0) return;
  throw rejection(
    "QUORATE_DATA_LOCKED",
    `refusing to start the node as root, because the files in "${directory}" belong to ` +
      `user ${owner}`,
    "run the application as that user, or change the files' owner with `chown -R`",
  );
}

async function tryToLock(directory: string) {
  try {
    await nodeFileSystem.makeDirectory(directory);
    return await nodeFileSystem.lock(directory, "driver-lock");
  } catch (error) {
    if (codeOf(error) === "QUORATE_DATA_LOCKED") return undefined;
    throw rejection(
      "QUORATE_STORAGE_FAILED",
      `can't use data directory "${directory}": ${messageOf(error)}`,
      "set QUORATE_DATA to a directory on a local disk that this user can write to",
    );
  }
}

function untilEnded(thread: Worker): Promise<Disconnect> {
  let disconnect: Disconnect | undefined;
  const statements = new StatementWatch();
  thread.on("message", (message: Failure | Watched | "restart") => {
    if (message === "restart") disconnect ??= takeover;
    else if ("liveness" in message) statements.start(message);
    else disconnect ??= failedWith(message);
  });
  thread.on("exit", () => statements.stop());
  thread.on("error", (error) => (disconnect ??= endedBy(String(error))));
  return new Promise((resolve) => {
    thread.on("exit", (code) => resolve(disconnect ?? endedBy(`exit code ${code}`)));
  });
}

export async function serveGuest(socket: Socket, attach: (end: LinkEnd) => void): Promise<void> {
  const [end, nodeEnd] = newChannel();
  attach(nodeEnd);
  const variables = Object.keys(replicationVariables());
  const heartbeat: Heartbeat = { type: "heartbeat", variables };
  writeMessage(socket, heartbeat);
  let callbackLeftMs = Infinity;
  const failCallback = () =>
    send(end, { error: "the process that registered this function isn't responding" });
  const timer = setInterval(() => {
    writeMessage(socket, heartbeat);
    callbackLeftMs -= HEARTBEAT_MS;
    if (callbackLeftMs >= 0) return;
    callbackLeftMs = Infinity;
    failCallback();
  }, HEARTBEAT_MS);
  socket.on("error", () => socket.destroy());
  end.port.on("message", (message: { readonly type: string }) => {
    if (message.type === "callback") callbackLeftMs = CALLBACK_LIMIT_MS;
    writeMessage(socket, message);
  });
  await readMessages(socket, (message) => {
    callbackLeftMs = Infinity;
    if (isWaitUntilActive(message) && message.pid !== process.pid) otherApplications.add(socket);
    send(end, message);
  });
  otherApplications.delete(socket);
  clearInterval(timer);
  // The guest has gone, so unblock any statement that's waiting for one of its functions or is
  // about to call one.
  failCallback();
  end.port.close();
}

function isWaitUntilActive(message: unknown): message is WaitUntilActive {
  return Object(message).type === "waitUntilActive";
}
