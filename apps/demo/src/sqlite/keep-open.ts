// Keeps the shop running after verification, so that users can place orders and inject faults
// themselves.

import { messageOf } from "@quorate/contracts";
import type { Cluster } from "../cluster.ts";
import { leaderOf, Observer } from "../observer.ts";
import { delayUnless } from "../wait.ts";
import { deleteOrders, type Mistake, undoMistake } from "./mistake.ts";

type OpenShop = {
  readonly cluster: Cluster;
  readonly print: (line: string) => void;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
};

const sampleEveryMs = 200;

/** Handles keyboard shortcuts and logs each new leader until `q` is pressed or `signal` aborts. */
export async function keepOpen(shop: OpenShop): Promise<void> {
  const { cluster, print, log } = shop;
  print(`\nThe shop is still running at ${cluster.urls.join("  ")}`);
  print("keys  k kill leader   r restart   d delete all orders   u undo deletion   q quit\n");
  const quit = new AbortController();
  const signal = AbortSignal.any([shop.signal, quit.signal]);
  const mistakes = new Mistakes({ ...shop, signal });
  const onKeys = (data: Buffer): void => {
    for (const key of data.toString()) {
      // In raw mode, Ctrl-C arrives as a keystroke instead of raising SIGINT.
      if (key === "\u0003") process.emit("SIGINT");
      else if (key === "q") quit.abort();
      else if (key === "k") void killLeader(shop);
      else if (key === "r") restart({ ...shop, signal });
      else if (key === "d") mistakes.make();
      else if (key === "u") mistakes.undo();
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

/**
 * Runs deletions and restores one at a time, in the order requested, because all restores write to
 * the same file.
 */
class Mistakes {
  readonly #shop: OpenShop;
  readonly #made: Mistake[] = [];
  #queue: Promise<void> = Promise.resolve();

  constructor(shop: OpenShop) {
    this.#shop = shop;
  }

  make(): void {
    this.#enqueue(async () => {
      const mistake = await deleteOrders(this.#shop);
      if (mistake.deleted > 0) this.#made.push(mistake);
    });
  }

  undo(): void {
    this.#enqueue(async () => {
      const latest = this.#made.at(-1);
      if (latest === undefined) this.#shop.log("there's no deletion to undo");
      else await undoMistake(this.#shop, latest);
      this.#made.pop();
    });
  }

  #enqueue(step: () => Promise<void>): void {
    const { log, signal } = this.#shop;
    this.#queue = this.#queue.then(step).catch((error: unknown) => {
      if (!signal.aborted) log(messageOf(error));
    });
  }
}

async function killLeader({ cluster, log }: OpenShop): Promise<void> {
  const leader = leaderOf(await new Observer(cluster).statuses());
  if (leader === undefined) {
    log("there's no leader right now");
    return;
  }
  await cluster.kill(leader.id);
  const hasMajority = cluster.ids.filter((id) => cluster.isRunning(id)).length > 1;
  log(`${leader.id} killed (SIGKILL)${hasMajority ? "" : "; a single node can't take orders"}`);
}

/**
 * Starts all stopped nodes concurrently, because a node won't become ready until there's a
 * majority.
 */
function restart({ cluster, log, signal }: OpenShop): void {
  const down = cluster.ids.filter((id) => !cluster.isRunning(id));
  if (down.length === 0) log("all nodes are already running");
  for (const id of down) {
    cluster.start(id).then(
      () => log(`${id} is back and has caught up`),
      (error: unknown) => {
        if (!signal.aborted) log(messageOf(error));
      },
    );
  }
}
