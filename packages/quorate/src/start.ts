// `start`, which calls `startNode` with the default adapters, for a node alone or in a cluster.

import type { Condition } from "@quorate/contracts";
import { startNode, type StartNodeOptions, type StateNode } from "@quorate/node";
import { checkOptionNames, usesBroker } from "@quorate/raft/internal";
import type { State } from "@quorate/state";
import { IN_MEMORY, storesOf, transportOf } from "./adapters.ts";
import { adminOptionsOf, advertiseAdmin, checkAdmin, serveAdmin } from "./admin.ts";
import { checkOptions, startOptionNames } from "./check-options.ts";
import { hasSecretVariable, withEnvironment } from "./environment.ts";
import { defaultName, defaultVersion } from "./label.ts";
import type { OwnOptions, StartOptions } from "./options.ts";
import { listenOf, splitList } from "./addresses.ts";

/**
 * Starts a node, by default with files in `./data`, TCP and msgpack. The variables `QUORATE_*` are
 * the defaults of its options. Without peers it runs alone, and can later grow into a cluster.
 *
 * Resolves when the node runs, and waits for no other node: see `ready()`. Waits up to 30 s for a
 * directory or a port that the previous process still has. Rejects with `QUORATE_OPTIONS_INVALID`
 * for an unknown, wrong or contradictory option, and with the errors of its storage and its ports.
 *
 * @example
 * await using node = await start({ state: { counters } });
 * await node.ready();
 * const hits = await node.call.counters.add({ name: "hits", by: 1 });
 */
export async function start<S extends State>(options: StartOptions<S>): Promise<StateNode<S>> {
  checkOptionNames("start", options, startOptionNames());
  return withEnvironment(options, (complete) => {
    checkOptions(complete);
    return launch(complete);
  });
}

/** Starts a node from complete and checked options. `openDatabase` and the service call it too. */
export async function launch<S extends State>(options: StartOptions<S>): Promise<StateNode<S>> {
  const { data, admin: _admin, secret: _secret, codec: _codec, ...others } = options;
  const admin = adminOptionsOf(options.admin);
  if (admin !== undefined) await checkAdmin(admin);
  const isAlone = runsAlone(options);
  const composed = {
    ...others,
    cluster: options.cluster ?? "quorate",
    name: options.name ?? options.advertise?.name ?? defaultName(),
    version: options.version ?? options.advertise?.version ?? defaultVersion(),
    ...(isAlone ? ignoredWhenAlone : clusterOptionsOf(options)),
    ...(admin && advertiseAdmin(admin, options)),
    ...storesOf(options),
  };
  // The type of these options depends on `worker` and `ephemeral`, which the compiler cannot follow
  // here. `startNode` checks them.
  const node = await startNode(composed as StartNodeOptions<S>);
  try {
    if (admin !== undefined) await serveAdmin(node, admin);
    if (data === IN_MEMORY) await node.ready();
    else if (isAlone && options.secret !== undefined) node.warn(meantForCluster());
    if (usesBroker(options) && hasSecretVariable()) node.warn(unusedSecret());
    return node;
  } catch (error) {
    await node.close({ timeoutMs: 0 });
    throw error;
  }
}

export function runsAlone(options: OwnOptions): boolean {
  return options.peers === undefined && options.members === undefined && !usesBroker(options);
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
  const transport = transportOf(options);
  // `peers` and `listen` are for TCP. They may stay, so that a swap changes only `transport`.
  if (usesBroker(options) && options.members === undefined) {
    return { transport, voters, peers: undefined, listen: undefined };
  }
  const network = { transport, listen: listenOf(options) };
  return peers === undefined ? network : { ...network, peers: splitList(peers), voters };
}

/** The deploy has probably forgotten `QUORATE_PEERS`, and each node would then run every job. */
function meantForCluster(): Condition {
  const detail = "this instance has a secret but no peers, so it shares no state and no locks";
  return { code: "QUORATE_RUNS_ALONE", detail };
}

/** The option `transport` wins over the variable, but the operator may rely on its encryption. */
function unusedSecret(): Condition {
  return {
    code: "QUORATE_OPTIONS_INVALID",
    detail: "QUORATE_SECRET has no effect: only the broker's accounts and TLS protect the traffic",
    hint: "connect to the broker with tls:// and a login, and unset QUORATE_SECRET",
  };
}
