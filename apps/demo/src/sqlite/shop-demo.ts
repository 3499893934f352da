// Implements `demo --app sqlite`. It runs the shop from ../shop in three processes, kills the
// leader under load, deletes and restores all orders, and then checks each node's database file.

import { Cluster } from "../cluster.ts";
import { largestGapMs } from "../ledger.ts";
import { Observer } from "../observer.ts";
import type { DemoOptions } from "../options.ts";
import { describeVerdict, type Verdict } from "../proof.ts";
import { shopNodeCommand } from "../server-command.ts";
import { reportOf } from "../unattended.ts";
import { delayUnless, until } from "../wait.ts";
import { Customers } from "./customers.ts";
import { filesOf } from "./files.ts";
import { keepOpen } from "./keep-open.ts";
import { deleteOrders, undoMistake } from "./mistake.ts";
import { countOf, proveShop, type SentOrder } from "./proof.ts";

type ShopDemoOptions = {
  readonly demo: DemoOptions;
  readonly print: (line: string) => void;
  /** Prints a line with a timestamp. */
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
  /** Called if a node exits unexpectedly before verification has finished. */
  readonly onFailure: (message: string) => void;
};

type Run = ShopDemoOptions & { readonly cluster: Cluster; readonly customers: Customers };

/**
 * How long a killed node stays down after the others have recovered, so that it has to catch up.
 */
const downMs = 500;

/**
 * Runs the shop demo and resolves with true if the proof held. The nodes are killed even if this
 * process exits early.
 */
export async function runShopDemo(options: ShopDemoOptions): Promise<boolean> {
  const { demo, print, log, signal } = options;
  let onExit = options.onFailure;
  const onFailure = (message: string): void => onExit(message);
  const cluster = await Cluster.create({ ...demo, command: shopNodeCommand(), onFailure });
  try {
    log("starting a shop in 3 processes, each with Drizzle and its own SQLite file");
    await cluster.startAll();
    for (const { id, url } of cluster.members) log(`${id}  ${url}`);

    const customers = new Customers(cluster);
    log("customers are ordering from all three nodes, with one transaction per order");
    const run = { ...options, cluster, customers };
    const pausesMs = await killUnderLoad(run);

    // Verify before the deletion as well, since deleting the orders would hide any differences
    // between nodes.
    let verdict = proveShop(customers.orders, await filesOf(cluster));
    if (verdict.holds) {
      await deleteAndRestore(run);
      verdict = proveShop(customers.orders, await filesOf(cluster));
    }
    print("");
    for (const line of describeShopVerdict(verdict, customers.orders)) print(line);
    if (demo.once) {
      console.log(JSON.stringify(reportOf(demo, verdict, pausesMs)));
    } else if (verdict.holds) {
      // From here on, users may kill nodes from another terminal, so log an exit instead of
      // failing.
      onExit = (message) => log(message.split("\n", 1).join());
      await keepOpen({ cluster, print, log, signal });
    }
    return verdict.holds;
  } finally {
    await cluster.close();
  }
}

async function deleteAndRestore(run: Run): Promise<void> {
  const mistake = await deleteOrders(run);
  const files = await filesOf(run.cluster);
  const spared = files.find(({ orders }) => orders.length > 0);
  if (spared !== undefined) {
    throw new Error(`node "${spared.nodeId}" still has orders after they were all deleted`);
  }
  await undoMistake(run, mistake);
}

/**
 * Kills the leader at evenly spaced intervals, then stops the workload. Returns the write pause
 * caused by each kill.
 */
async function killUnderLoad(run: Run): Promise<readonly number[]> {
  const { demo, customers, signal } = run;
  const startedMs = performance.now();
  const untilShare = (share: number) =>
    delayUnless(signal, startedMs + demo.seconds * 1000 * share - performance.now());
  const pausesMs: number[] = [];
  try {
    await orderAcknowledged(run, startedMs);
    for (let kill = 1; kill <= demo.kills; kill += 1) {
      await untilShare(kill / (demo.kills + 1));
      pausesMs.push(await killAndRestartLeader(run));
    }
    await untilShare(1);
  } finally {
    await customers.stop();
  }
  signal.throwIfAborted();
  return pausesMs;
}

/**
 * Kills and restarts the leader. Returns the longest pause between acknowledged orders, in
 * milliseconds.
 */
async function killAndRestartLeader(run: Run): Promise<number> {
  const { cluster, customers, log, signal } = run;
  const observer = new Observer(cluster);
  const { id, term } = await observer.leader(0, signal);
  const fromMs = performance.now();
  log(`killing the leader, ${id} (SIGKILL), after ${customers.acknowledgedAtMs.length} orders`);
  customers.avoid(id);
  await cluster.kill(id);

  // Wait for an order sent after the kill, because earlier ones may have been committed by the old
  // leader.
  await orderAcknowledged(run, performance.now());
  const toMs = customers.acknowledgedAtMs.at(-1) ?? fromMs;
  const pauseMs = largestGapMs(customers.acknowledgedAtMs, { fromMs, toMs });
  const successor = await observer.leader(term, signal);
  log(`${successor.id} is the new leader; writes paused for ${Math.round(pauseMs)} ms`);

  await delayUnless(signal, downMs);
  signal.throwIfAborted();
  await cluster.start(id);
  log(`${id} is back and has caught up`);
  customers.returnTo(id);
  return pauseMs;
}

/** Waits until an order sent after `sinceMs` has been acknowledged. */
async function orderAcknowledged({ customers, signal }: Run, sinceMs: number): Promise<void> {
  const wait = { what: "an acknowledged order", withinMs: 60_000, signal };
  await until(wait, () => (customers.lastAcknowledgedSentAtMs >= sinceMs ? true : undefined));
}

function describeShopVerdict(verdict: Verdict, sent: readonly SentOrder[]): readonly string[] {
  if (!verdict.holds) return describeVerdict(verdict, 3);
  const unknown = countOf(sent, "unknown");
  const details = [
    `${verdict.acknowledged} acknowledged orders, each stored exactly once on all 3 nodes`,
    `${countOf(sent, "rejected")} rejected orders, none of them stored`,
    ...(unknown > 0 ? [`${unknown} with no response, none of them stored twice`] : []),
    "all orders were deleted and then restored from the archive",
    "stock and orders add up",
    `3 identical files pass integrity_check (SHA-256 ${verdict.stateHash?.slice(0, 16)})`,
  ];
  return ["PASSED", ...details.map((fact) => `  ✓ ${fact}`)];
}
