// The entry point for a read process. It runs one task at a time, and never returns to the event
// loop.

import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { messageOf } from "@quorate/contracts";
import { fieldsOf } from "@quorate/contracts/internal";
import { connectForDashboard, select } from "../inspection/select.ts";
import { Connection } from "../sql/connection.ts";
import { sqlErrorOf } from "../sql/errors.ts";
import { BlockingChannel } from "./channel.ts";
import { PrivateView } from "./private-view.ts";
import type { Completion, Job, Opening, Report, Task } from "./protocol.ts";
import { replaySetup } from "./setup-replay.ts";

// Ignore shutdown signals. Terminals and systemd send them to the whole process group, but the node
// still needs this process while it finishes in-flight requests.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => {});

const extension = import.meta.url.endsWith(".ts") ? "ts" : "js";
const workerData = { nodePid: Number(process.argv[2]) };
const watchdog = new Worker(new URL(`watchdog.${extension}`, import.meta.url), { workerData });
await once(watchdog, "message");

const channel = new BlockingChannel();
let view: PrivateView | undefined;
let connection: Connection | undefined;

channel.send({ type: "started" });
// The cast is safe because the node runs the same release as we do.
for (;;) channel.send(perform(channel.receive() as Task));

function perform(task: Task): Report {
  try {
    if (task.opening === undefined) view?.show(task);
    else open(task, task.opening);
  } catch (error) {
    view?.unlinkScratchFiles();
    return { type: "notOpened", reason: messageOf(error) };
  }
  try {
    return run(task.job);
  } catch (thrown) {
    const error = sqlErrorOf(thrown);
    const { cause } = error;
    const fields =
      cause instanceof Error ? { ...Object(cause), message: cause.message } : undefined;
    return { type: "failed", error: fieldsOf(error), cause: fields };
  }
}

function open(task: Task, opening: Opening): void {
  connection?.close();
  connection = undefined;
  view?.files.close();
  view = new PrivateView(opening);
  view.show(task);
  if (task.job.type === "inspect") return;
  const setup = opening.setup && replaySetup(opening.setup, callNode);
  const { rowLimitBytes } = opening;
  connection = new Connection(view.files, "reader", { setup, rowLimitBytes });
  view.unlinkScratchFiles();
}

function run(job: Job): Report {
  if (job.type === "read" && connection !== undefined) {
    return { type: "done", output: connection.runAll(job.statements, "read") };
  }
  if (job.type === "inspect" && view !== undefined) {
    const database = connectForDashboard(view.files);
    view.unlinkScratchFiles();
    watchdog.postMessage("limit", []);
    return { type: "done", output: select(database, job.sql) };
  }
  return { type: "notOpened", reason: "no task has specified which files to open" };
}

/** Calls a function that `setup` registered in the node, and blocks until it returns. */
function callNode(id: number, args: unknown[]): unknown {
  channel.send({ type: "call", id, args });
  // The cast is safe because the node runs the same release as we do.
  const completion = channel.receive() as Completion;
  if (completion.type === "threw") {
    throw new Error("a function registered in `setup` threw an error");
  }
  return completion.type === "promised" ? Promise.resolve() : completion.value;
}
