// Runs the node's thread, and passes the messages of guests to it. That thread cannot read a socket
// itself, because it blocks while a statement calls a function of the guest.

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
import type { Disconnect, Failure } from "../protocol.ts";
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

/** A guest that is suspended in a user-defined function would otherwise block the node for ever. */
const CALLBACK_LIMIT_MS = 10_000;

/** Returns undefined if another supervisor has the lock. */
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
    // A guest that cannot be accepted, as without a free descriptor, tries again.
    server.on("error", () => {});
    server.on("connection", (socket) => {
      guests.add(socket);
      void serveGuest(socket, attachGuest).then(() => guests.delete(socket));
    });
    const stop = () => thread.postMessage("stop", []);
    const ended = untilEnded(thread).then(async (disconnect) => {
      // A crashed node has not ended its loan, and local reads would miss the next node's writes.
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

/** A command under `sudo` would leave files that its server can no longer open. */
function checkIsOwner(directory: string): void {
  if (process.geteuid?.() !== 0) return;
  const owner = statSync(new DatabaseFolder(directory).path, { throwIfNoEntry: false })?.uid ?? 0;
  if (owner === 0) return;
  throw rejection(
    "QUORATE_DATA_LOCKED",
    `the files in ${directory} belong to the user ${owner}, so root does not start their node`,
    "run the program as that user, or change their owner with chown -R",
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
      `the data directory ${directory} cannot be used: ${messageOf(error)}`,
      "set QUORATE_DATA to a directory on a local disk to which this user may write",
    );
  }
}

function untilEnded(thread: Worker): Promise<Disconnect> {
  let disconnect: Disconnect | undefined;
  thread.on("message", (cause: Failure | "restart") => {
    disconnect ??= cause === "restart" ? takeover : failedWith(cause);
  });
  thread.on("error", (error) => (disconnect ??= endedBy(String(error))));
  return new Promise((resolve) => {
    thread.on("exit", (code) => resolve(disconnect ?? endedBy(`it exited with code ${code}`)));
  });
}

async function serveGuest(socket: Socket, attach: (end: LinkEnd) => void): Promise<void> {
  const [end, nodeEnd] = newChannel();
  attach(nodeEnd);
  const variables = Object.keys(replicationVariables());
  const heartbeat: Heartbeat = { type: "heartbeat", variables };
  writeMessage(socket, heartbeat);
  const timer = setInterval(() => writeMessage(socket, heartbeat), HEARTBEAT_MS);
  let callbackLimit: NodeJS.Timeout | undefined;
  const failCallback = () => send(end, { error: "the function's process does not respond" });
  socket.on("error", () => socket.destroy());
  end.port.on("message", (message: { readonly type: string }) => {
    if (message.type === "callback") callbackLimit = setTimeout(failCallback, CALLBACK_LIMIT_MS);
    writeMessage(socket, message);
  });
  await readMessages(socket, (message) => {
    clearTimeout(callbackLimit);
    send(end, message);
  });
  clearInterval(timer);
  // A statement may wait for the guest's function, or may be about to call it.
  failCallback();
  end.port.close();
}
