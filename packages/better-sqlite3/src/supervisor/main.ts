// Entry point for the supervisor thread (rules 4 and 5 in index.ts). It connects one application
// thread's links to the node for a data directory, and disconnects them when that node stops.
// In standby mode, it also kills the process if that thread hangs.
//
//   host:    application ──────────────────────────────────▶ node thread
//   guest:   application ─▶ guest.ts ─▶ socket ─▶ host.ts ─▶ node thread

import { setTimeout as delay } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { errorOf } from "../errors.ts";
import { failureOf } from "../failures.ts";
import type { HangWatch } from "../hangs/hang-watch.ts";
import { killIfHung } from "../hangs/kill-if-hung.ts";
import type { WatchRequest } from "../hangs/pulse.ts";
import { type NewLink, incrementAndWake } from "../link/channel.ts";
import { print } from "../print.ts";
import type { Disconnect } from "../protocol.ts";
import type { SupervisorData } from "../threads.ts";
import { announceWorkerHost } from "../worker-host.ts";
import { becomeGuest, checkMayTakeOver } from "./guest.ts";
import { becomeHost, hostsOtherApplication } from "./host.ts";
import { endedBy, failedWith, type NodeAccess, unreachable } from "./node-access.ts";

/**
 * A host that's starting or stopping holds the lock but isn't listening. During that window we
 * can't become either the host or a guest, so we have to retry.
 */
const RETRY_MS = 50;
const MAX_ATTEMPTS = 600;

const { node, isEager, isOfWorker, started, stopped }: SupervisorData = workerData;
const links = new Set<NewLink>();
/** Cleared after a failure, so that the next link triggers a new attempt. */
let current: Promise<NodeAccess> | undefined;
let hangWatch: HangWatch | undefined;
let isStopping = false;

parentPort?.on("message", (message: NewLink | WatchRequest | "stop") => {
  if (message === "stop") void stop();
  else if ("end" in message) void attach(message);
  else hangWatch ??= killIfHung(message, { isMainThread: !isOfWorker, hostsOtherApplication });
});
process.on("exit", () => {
  incrementAndWake(node.revocations);
  incrementAndWake(stopped);
  disconnectLinks(endedBy("it was shut down"));
});
if (isEager) current = connect("eager");
incrementAndWake(started);

async function attach(link: NewLink): Promise<void> {
  links.add(link);
  link.disconnects.on("close", () => links.delete(link)).start();
  current ??= connect("onRequest");
  const access = await current;
  if (links.has(link)) access.attach(link.end);
}

async function stop(): Promise<void> {
  isStopping = true;
  hangWatch?.stop();
  const access = await current;
  access?.stop();
  await access?.ended;
  process.exit();
}

async function connect(cause: "onRequest" | "eager"): Promise<NodeAccess> {
  const access = await becomeGuestOrHost().catch((error: unknown) =>
    failedAccess(failedWith(failureOf(error))),
  );
  void access.ended.then((disconnect) => onEnded(disconnect, cause));
  return access;
}

function onEnded(disconnect: Disconnect, cause: "onRequest" | "eager"): void {
  if (isStopping) return;
  // Print the failure, because there may be no pending call to throw it from.
  if (cause === "eager" && !disconnect.isTakeover) print(errorOf(disconnect.failure).message);
  disconnectLinks(disconnect);
  // Take over even if this process is idle, or the cluster would lose a voter.
  current = disconnect.isTakeover ? connect("eager") : undefined;
}

async function becomeGuestOrHost(): Promise<NodeAccess> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    if (isStopping) break;
    const guest = await becomeGuest(node.directory);
    if (guest !== undefined) return guest;
    checkMayTakeOver();
    const access = await becomeHost(node);
    if (access !== undefined && isOfWorker) announceWorkerHost(stopped, () => void stop());
    if (access !== undefined) return access;
    await delay(RETRY_MS);
  }
  return failedAccess(unreachable(node.directory));
}

function failedAccess(disconnect: Disconnect): NodeAccess {
  return { attach() {}, stop() {}, ended: Promise.resolve(disconnect) };
}

function disconnectLinks(disconnect: Disconnect): void {
  for (const { end, disconnects } of links) {
    disconnects.postMessage(disconnect, []);
    incrementAndWake(end.sent);
  }
  links.clear();
}
