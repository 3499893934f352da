// Runs the node's thread, and passes the messages of guests to it. That thread cannot read a socket
// itself, because it blocks while a statement calls a function of the guest.

import { statSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import type { Worker } from "node:worker_threads";
import { codeOf, messageOf } from "@quorate/contracts";
import { DatabaseFolder, nodeFileSystem } from "@quorate/storage-file/internal";
import { rejection } from "../failures.ts";
import {
  type Attachment,
  type End,
  type Ending,
  type Failure,
  newEnds,
  type NodeData,
  raise,
  send,
} from "../protocol.ts";
import { startThread } from "../threads.ts";
import { replicationVariables } from "../variables.ts";
import { endedBy, failedWith, type Run, takeover } from "./run.ts";
import {
  type Heartbeat,
  HEARTBEAT_MS,
  listenIn,
  readMessages,
  removeSocket,
  writeMessage,
} from "./socket.ts";

/** A guest that is suspended inside of its function would otherwise block the node for ever. */
const CALLBACK_LIMIT_MS = 10_000;

/** Returns undefined if another supervisor has the lock. */
export async function becomeHost(node: NodeData): Promise<Run | undefined> {
  const { directory } = node;
  checkIsOwner(directory);
  const lock = await tryToLock(directory);
  if (lock === undefined) return undefined;
  const server = createServer();
  const guests = new Set<Socket>();
  const leave = async (): Promise<void> => {
    server.close();
    removeSocket(directory);
    await lock.release();
    for (const socket of guests) socket.destroySoon();
  };
  try {
    await listenIn(directory, server);
    const thread = startThread("thread", node);
    const post = (link: Attachment) => thread.postMessage(link, [link.end.port]);
    const attach = (end: End) => post({ end, isGuest: false });
    const attachGuest = (end: End) => post({ end, isGuest: true });
    // A guest that cannot be accepted, as without a free descriptor, tries again.
    server.on("error", () => {});
    server.on("connection", (socket) => {
      guests.add(socket);
      void serveGuest(socket, attachGuest).then(() => guests.delete(socket));
    });
    const stop = () => thread.postMessage("stop", []);
    const ended = untilEnded(thread).then(async (ending) => {
      // A crashed node leaves its lease behind, and the next node must not write under it.
      raise(node.revocations);
      await leave();
      return ending;
    });
    return { attach, stop, ended };
  } catch (error) {
    await leave();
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

function untilEnded(thread: Worker): Promise<Ending> {
  let ending: Ending | undefined;
  thread.on("message", (cause: Failure | "restart") => {
    ending ??= cause === "restart" ? takeover : failedWith(cause);
  });
  thread.on("error", (error) => (ending ??= endedBy(String(error))));
  return new Promise((resolve) => {
    thread.on("exit", (code) => resolve(ending ?? endedBy(`it exited with code ${code}`)));
  });
}

async function serveGuest(socket: Socket, attach: (end: End) => void): Promise<void> {
  const [end, ofNode] = newEnds();
  attach(ofNode);
  const heartbeat: Heartbeat = { type: "heartbeat", variables: replicationVariables() };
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
