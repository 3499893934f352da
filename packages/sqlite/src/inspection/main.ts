// The process that runs one query of the cluster page.

import { once } from "node:events";
import { json } from "node:stream/consumers";
import { Worker } from "node:worker_threads";
import { fieldsOf } from "@quorate/contracts/internal";
import { sqlErrorOf } from "../sql/errors.ts";
import { openPrivateView } from "./private-view.ts";
import type { Report, Task } from "./protocol.ts";
import { select } from "./select.ts";

const task = (await json(process.stdin)) as Task; // the same release has written it
const report = await run().catch(describeFailure);
process.stdout.write(`${JSON.stringify(report)}\n`, () => process.exit());

async function run(): Promise<Report> {
  const files = openPrivateView(task);
  if (files === undefined) return { type: "outdated" };
  const extension = import.meta.url.endsWith(".ts") ? "ts" : "js";
  const watchdog = new Worker(new URL(`watchdog.${extension}`, import.meta.url));
  await once(watchdog, "message");
  try {
    return { type: "rows", inspection: select(files, task.sql) };
  } finally {
    // Otherwise its report could arrive in the middle of this thread's report.
    await watchdog.terminate();
  }
}

function describeFailure(cause: unknown): Report {
  return { type: "failed", error: fieldsOf(sqlErrorOf(cause)) };
}
