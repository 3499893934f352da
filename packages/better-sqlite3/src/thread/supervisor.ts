// Starts the node's thread, and reports its end. The application's thread cannot do that: while it
// waits for a response it receives no events, so a crash would block it for ever.

import { SHARE_ENV, Worker, workerData } from "node:worker_threads";
import { raise, type ThreadData } from "../protocol.ts";

const { end, script, started, crashes }: ThreadData = workerData;

try {
  const thread = new Worker(script, {
    eval: true,
    name: "quorate database",
    env: SHARE_ENV,
    workerData: end,
    transferList: [end.port],
  });
  let reason: string | undefined;
  thread.on("error", (error) => {
    reason ??= String(error);
  });
  thread.on("exit", (exitCode) => report(reason ?? `it exited with code ${exitCode}`));
} catch (error) {
  report(String(error));
}
raise(started);

function report(reason: string): void {
  crashes.postMessage(reason, []);
  raise(end.sent);
}
