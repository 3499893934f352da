// `start`, which calls `startNode` with the default adapters, for a node alone or in a cluster.

import { resolve } from "node:path";
import { errorCatalogue } from "@quorate/contracts";
import { startNode, type StartNodeOptions, type StateNode } from "@quorate/node";
import { printProblem } from "@quorate/raft/internal";
import type { State } from "@quorate/state";
import { storesOf, transportOf } from "./adapters.ts";
import { checkOptions } from "./check-options.ts";
import type { StartOptions } from "./options.ts";
import { listenOf, splitList } from "./addresses.ts";

/**
 * Starts a member of a cluster, by default with files in `./data`, TCP and msgpack. Without `peers`
 * and `members` it runs alone and opens no port, and its data can later grow into a cluster.
 *
 * Waits up to 30 s for a directory or a port that the previous process still has.
 *
 * Resolves before the cluster has a leader: see `ready()`. Rejects with `QUORATE_OPTIONS_INVALID`
 * for an unknown, wrong or contradictory option, and otherwise like `startNode`.
 *
 * @example
 * const { PEERS: peers, SECRET: secret, BOOTSTRAP_UNTIL: bootstrapUntil } = process.env;
 * await using node = await start({ state: { counters }, peers, secret, bootstrapUntil });
 * await node.ready();
 * const hits = await node.call.counters.add({ name: "hits", by: 1 });
 */
export async function start<S extends State>(options: StartOptions<S>): Promise<StateNode<S>> {
  checkOptions(options);
  const { cluster = "quorate", data: _data, secret: _secret, codec: _codec, ...others } = options;
  const isAlone = options.peers === undefined && options.members === undefined;
  const place = isAlone ? ignoredWhenAlone : clusterOptionsOf(options);
  const composed = { ...others, cluster, ...place, ...storesOf(options) };
  // The type of these options depends on `worker` and `ephemeral`, which the compiler cannot follow
  // here. `startNode` checks them.
  const node = await startNode(composed as StartNodeOptions<S>);
  const usesFiles = options.storage === undefined && !options.ephemeral;
  if (usesFiles) node.monitor.dataDirectory = resolve(options.data ?? "./data");
  if (isAlone) warnIfMeantForCluster(node, options);
  return node;
}

/** A node that runs alone ignores these options, so one file serves a laptop and a cluster. */
const ignoredWhenAlone = {
  voters: undefined,
  listen: undefined,
  address: undefined,
  bootstrapUntil: undefined,
};

function clusterOptionsOf<S extends State>(options: StartOptions<S>) {
  const { peers, voters = 3 } = options;
  const network = { transport: transportOf(options), listen: listenOf(options) };
  return peers === undefined ? network : { ...network, peers: splitList(peers), voters };
}

/**
 * Warns if a node runs alone although it has a secret. Its deploy has probably forgotten the
 * variable for `peers`, and each instance would then run every job.
 */
function warnIfMeantForCluster<S extends State>(
  node: StateNode<S>,
  options: StartOptions<S>,
): void {
  const { secret, onEvent = printProblem } = options;
  if (secret === undefined) return;
  const code = "QUORATE_RUNS_ALONE";
  const detail = "this instance has a secret but no peers, so it shares no state and no locks";
  const hint = errorCatalogue[code]?.hint ?? "";
  const condition = { type: "condition", code, detail, hint } as const;
  node.monitor.onEvent(condition);
  onEvent(condition);
}
