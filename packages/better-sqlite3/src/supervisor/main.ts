// The supervisor connects the links of one application thread to the node of a data directory, and
// tells them when that node ends. The application's thread cannot notice that itself: while it
// waits for a response, it receives no events.
//
// The supervisor that gets the directory's lock is the *host*, and starts the node's thread. Those
// of other threads and processes are its *guests*. When the host ends, they compete for the lock.
//
//   host:    application ──────────────────────────────────▶ node's thread
//   guest:   application ─▶ guest.ts ─▶ socket ─▶ host.ts ─▶ node's thread

import { setTimeout as delay } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { errorOf } from "../errors.ts";
import { failureOf } from "../failures.ts";
import { print } from "../print.ts";
import { type Ending, type NewLink, raise, type SupervisorData } from "../protocol.ts";
import { checkMayTakeOver, visitHost } from "./guest.ts";
import { becomeHost } from "./host.ts";
import { endedBy, failedWith, type Run, unreachable } from "./run.ts";

/** A host has its lock for a moment before it listens, and for a moment afterwards. */
const RETRY_MS = 50;
const MAX_ATTEMPTS = 600;

const { node, isEager, started, stopped }: SupervisorData = workerData;
const links = new Set<NewLink>();
/** Undefined after a failure, until the next link tries again. */
let current: Promise<Run> | undefined;
let isStopping = false;

parentPort?.on("message", (message: NewLink | "stop") => {
  void (message === "stop" ? stop() : attach(message));
});
process.on("exit", () => {
  raise(node.revocations);
  raise(stopped);
  endLinks(endedBy("it was stopped"));
});
if (isEager) current = begin("unasked");
raise(started);

async function attach(link: NewLink): Promise<void> {
  links.add(link);
  link.endings.on("close", () => links.delete(link)).start();
  current ??= begin("asked");
  const run = await current;
  if (links.has(link)) run.attach(link.end);
}

async function stop(): Promise<void> {
  isStopping = true;
  const run = await current;
  run?.stop();
  await run?.ended;
  process.exit();
}

async function begin(cause: "asked" | "unasked"): Promise<Run> {
  const run = await reachNode().catch((error: unknown) => endedRun(failedWith(failureOf(error))));
  void run.ended.then((ending) => onEnded(ending, cause));
  return run;
}

function onEnded(ending: Ending, cause: "asked" | "unasked"): void {
  if (isStopping) return;
  // No call may come that could throw this failure.
  if (cause === "unasked" && !ending.isTakeover) print(errorOf(ending.failure).message);
  endLinks(ending);
  // An idle process must take over too, or the cluster would lose a voter.
  current = ending.isTakeover ? begin("unasked") : undefined;
}

async function reachNode(): Promise<Run> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    if (isStopping) break;
    const visit = await visitHost(node.directory);
    if (visit !== undefined) return visit;
    checkMayTakeOver();
    const run = await becomeHost(node);
    if (run !== undefined) return run;
    await delay(RETRY_MS);
  }
  return endedRun(unreachable(node.directory));
}

function endedRun(ending: Ending): Run {
  return { attach() {}, stop() {}, ended: Promise.resolve(ending) };
}

function endLinks(ending: Ending): void {
  for (const { end, endings } of links) {
    endings.postMessage(ending, []);
    raise(end.sent);
  }
  links.clear();
}
