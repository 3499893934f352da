// Implements `demo --serve`, which runs three counter service nodes on fixed ports with no load or
// faults. Their data is kept, so the next run resumes the same cluster.

import { once } from "node:events";
import { resolve } from "node:path";
import { QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/counter";
import { Cluster } from "./cluster.ts";
import { describeExit } from "./node-process.ts";
import { Observer } from "./observer.ts";
import type { DemoOptions, ServeOptions } from "./options.ts";
import { findTakenPorts, fixedPorts } from "./ports.ts";
import { serverCommand } from "./server-command.ts";
import { until } from "./wait.ts";

/**
 * Runs the cluster until `signal` aborts. Rejects if a node fails to start or all the nodes exit.
 */
export async function serve(
  demo: DemoOptions,
  { port, data }: ServeOptions,
  signal: AbortSignal,
): Promise<void> {
  const stopped = once(signal, "abort");
  const ports = fixedPorts(port);
  await checkPorts(ports);
  const folder = resolve(data);
  console.log(`Starting ${demo.nodes} nodes over ${demo.transport}, storing data in "${folder}"`);
  const cluster = await Cluster.create({ ...demo, command: serverCommand(), ports, data: folder });
  try {
    await Promise.race([stopped, runNodes(cluster, signal)]);
  } finally {
    await cluster.close();
  }
}

/**
 * Checks every port up front. Otherwise some nodes would start and connect to whatever else is
 * listening there.
 */
async function checkPorts(ports: readonly number[]): Promise<void> {
  const taken = await findTakenPorts(ports);
  if (taken.length === 0) return;
  const addresses = taken.toSorted((a, b) => a - b).map((port) => `127.0.0.1:${port}`);
  throw new QuorateError({
    code: "QUORATE_ADDRESS_IN_USE",
    message: `Another process is already listening on ${addresses.join(", ")}.`,
    hint:
      "Stop that process (it may be an earlier run of this command), or choose different ports " +
      "with `--port`.",
  });
}

async function runNodes(cluster: Cluster, signal: AbortSignal): Promise<never> {
  const nodes = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  const exits = nodes.map(async (node) => {
    const status = await node.exited;
    if (signal.aborted) return;
    const hasFailed = status.code !== null && status.code !== 0;
    if (hasFailed) console.log(node.output);
    const remedy = "To restart it, press Ctrl-C and rerun this command.";
    console.log(`Node "${node.id}" exited (${describeExit(status)}). ${remedy}`);
  });
  await waitUntilReady(cluster, signal);
  const rows = nodes.map(({ id, pid }) => `  ${id}  ${cluster.member(id).url}  process ${pid}`);
  console.log(`\n${rows.join("\n")}\n`);
  console.log("Ready. Each address serves the API and the dashboard, with no authentication.");
  console.log("Press Ctrl-C to stop the nodes. Their data will be kept.");
  await Promise.all(exits);
  throw new Error("All nodes have exited.");
}

/**
 * Waits until every node knows the leader and every member's current address.
 *
 * Without a leader, a node would answer the first request with a 503. And if `--port` has changed,
 * nodes would advertise the old addresses until the new ones are in the log.
 */
async function waitUntilReady(cluster: Cluster, signal: AbortSignal): Promise<void> {
  const observer = new Observer(cluster);
  const hasOldAddress = ({ id, http }: NodeStatus["members"][number]): boolean =>
    cluster.members.some((member) => member.id === id && member.url !== http);
  const what = "all nodes to report a leader and up-to-date addresses";
  await until({ what, withinMs: 60_000, everyMs: 100, signal }, async () => {
    const statuses = await observer.statuses();
    const ready = [...statuses.values()]
      .filter(({ leader, lastApplied }) => leader !== null && lastApplied > 0)
      .filter(({ members }) => !members.some(hasOldAddress));
    return ready.length === cluster.members.length ? true : undefined;
  });
}
