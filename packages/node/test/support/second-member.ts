// A member in a thread of its own. It stores each term in which it leads in shared memory, where a
// blocked test can see it.

import { workerData } from "node:worker_threads";
import type { NodeEvent } from "@quorate/raft";
import { startNode } from "../../src/index.ts";
import { counters } from "./state-cluster.ts";

const { options, ledTerm }: { options: string; ledTerm: Int32Array } = workerData;

function onEvent(event: NodeEvent): void {
  if (event.type !== "roleChanged" || event.role !== "leader") return;
  Atomics.store(ledTerm, 0, event.term);
  Atomics.notify(ledTerm, 0);
}

await startNode({ ...JSON.parse(options), state: { counters }, onEvent });
