// Keeps the shop running after the proof, so that people can use its page and kill its nodes.

import { messageOf } from "@quorate/contracts";
import type { Cluster } from "../cluster.ts";
import { leaderOf, Observer } from "../observer.ts";
import { delayUnless } from "../wait.ts";

type OpenShop = {
  readonly cluster: Cluster;
  readonly print: (line: string) => void;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
};

const sampleEveryMs = 200;

/** Reports each new leader, until `q` is pressed or `signal` aborts. */
export async function keepOpen(shop: OpenShop): Promise<void> {
  const { cluster, print, log } = shop;
  print(`\nThe shop stays open at ${cluster.urls.join("  ")}`);
  print("keys  k kill the leader   r restart   q quit\n");
  const quit = new AbortController();
  const signal = AbortSignal.any([shop.signal, quit.signal]);
  const onKeys = (data: Buffer): void => {
    for (const key of data.toString()) {
      // In raw mode, Ctrl-C arrives as a key.
      if (key === "\u0003") process.emit("SIGINT");
      else if (key === "q") quit.abort();
      else if (key === "k") void killLeader(shop);
      else if (key === "r") restart({ ...shop, signal });
    }
  };
  process.stdin.setRawMode(true).on("data", onKeys).resume();
  let term = 0;
  while (!signal.aborted) {
    const leader = leaderOf(await new Observer(cluster).statuses(), term);
    if (leader !== undefined) log(`${leader.id} is the leader`);
    term = leader?.term ?? term;
    await delayUnless(signal, sampleEveryMs);
  }
  process.stdin.off("data", onKeys).setRawMode(false).pause();
}

async function killLeader({ cluster, log }: OpenShop): Promise<void> {
  const leader = leaderOf(await new Observer(cluster).statuses());
  if (leader === undefined) {
    log("there is no leader now");
    return;
  }
  await cluster.kill(leader.id);
  const hasMajority = cluster.ids.filter((id) => cluster.isRunning(id)).length > 1;
  log(`${leader.id} is killed (SIGKILL)${hasMajority ? "" : "; one node alone takes no orders"}`);
}

/** Starts all nodes that are down at once, because a node is not ready without a majority. */
function restart({ cluster, log, signal }: OpenShop): void {
  const down = cluster.ids.filter((id) => !cluster.isRunning(id));
  if (down.length === 0) log("all nodes are running");
  for (const id of down) {
    cluster.start(id).then(
      () => log(`${id} is back, and has caught up`),
      (error: unknown) => {
        if (!signal.aborted) log(messageOf(error));
      },
    );
  }
}
