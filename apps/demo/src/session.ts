// A session is one run of the demo. It owns the cluster and the workload, injects faults, and
// verifies the replicas at the end. The interactive demo, the unattended demo and the dashboard all
// control the cluster through it.

import { setTimeout as delay } from "node:timers/promises";
import { Cluster } from "./cluster.ts";
import { largestGapMs, Ledger } from "./ledger.ts";
import { NetworkPlan, type NetworkQuality } from "./network.ts";
import { leaderOf, Observer } from "./observer.ts";
import { type DemoOptions, isPair } from "./options.ts";
import { runsAlone, spareNodesOfPair } from "./pair.ts";
import type { Verdict } from "./proof.ts";
import { type Condition, Recorder, type EventLog } from "./recorder.ts";
import { proveReplicas } from "./replicas.ts";
import { demoNodeCommand } from "./server-command.ts";
import { failuresTolerated } from "./tolerance.ts";
import { until } from "./wait.ts";
import { Workload } from "./workload.ts";

/** Keep the load light so that the nodes can still send heartbeats on time on a small host. */
const workers = 8;
const writesPerSecond = 400;

/** How long to wait for in-flight writes to finish when the workload stops. */
const settleWithinMs = 30_000;

/** How often to poll each node's status. */
const sampleEveryMs = 100;

type SessionOptions = {
  readonly demo: DemoOptions;
  readonly log: EventLog;
  readonly signal: AbortSignal;
  /** Called if a node's process exits unexpectedly. */
  readonly onFailure: (message: string) => void;
};

/** A cluster with a workload running against it. */
export class Session {
  readonly cluster: Cluster;
  /** The desired network faults. Call `changeNetwork` to send them to the nodes. */
  readonly network: NetworkPlan;
  readonly observer: Observer;
  readonly ledger: Ledger = new Ledger();
  /** The longest pause in acknowledgements caused by each `killLeader` call, in milliseconds. */
  readonly failoversMs: number[] = [];
  readonly log: EventLog;
  readonly recorder: Recorder;
  /** Abort this to end the run and start verifying the replicas. */
  readonly ending: AbortController = new AbortController();
  verdict: Verdict | undefined;
  readonly #signal: AbortSignal;
  readonly #isPair: boolean;
  #workload: Workload | undefined;
  #isClosed = false;

  private constructor({ demo, log, signal }: SessionOptions, cluster: Cluster) {
    this.cluster = cluster;
    this.observer = new Observer(cluster);
    this.network = new NetworkPlan(cluster.ids, demo.network);
    this.log = log;
    this.recorder = new Recorder(this.ledger, log);
    this.#signal = signal;
    this.#isPair = isPair(demo);
  }

  /** Starts the node processes and resolves once they've bootstrapped the cluster. */
  static async start(options: SessionOptions): Promise<Session> {
    const { demo, log, signal, onFailure } = options;
    const cluster = await Cluster.create({ ...demo, command: demoNodeCommand(), onFailure });
    if (cluster.broker !== undefined) log.write(`broker  nats-server at ${cluster.broker.url}`);
    const session = new Session(options, cluster);
    try {
      if (isPair(demo)) log.write(`witness  rclone at ${await cluster.startWitness()}`);
      if (demo.network === "bad") await session.setQuality("bad");
      await cluster.startAll();
      await session.observer.leader(0, signal);
      // Wait for every node to apply the first entry, because a fault injected any earlier could
      // stop the cluster from bootstrapping.
      await session.observer.applied(1, cluster.ids, signal);
      for (const { id, url } of cluster.members) log.write(`${id}  ${url}`);
      await session.#sample();
      await session.#waitUntilWhole();
      void session.#keepSampling();
      return session;
    } catch (error) {
      await session.close();
      throw error;
    }
  }

  startLoad(): void {
    this.#workload ??= new Workload({
      endpoints: this.cluster.urls,
      ledger: this.ledger,
      workers,
      writesPerSecond,
    });
  }

  /** Infers a node's state from the injected faults, without contacting the node. */
  conditionOf(id: string): Condition {
    if (!this.cluster.isRunning(id)) return "down";
    if (this.cluster.isPaused(id)) return "paused";
    return this.network.isCutOff(id) ? "cut off" : "running";
  }

  kill(id: string): Promise<void> {
    this.recorder.incident(`${id} killed`, true, " (SIGKILL)");
    return this.cluster.kill(id);
  }

  pause(id: string): void {
    this.recorder.incident(`${id} paused`, true, " (SIGSTOP)");
    this.cluster.pause(id);
  }

  resume(id: string): void {
    this.recorder.incident(`${id} resumed`, false, " (SIGCONT)");
    this.cluster.resume(id);
  }

  cutOff(id: string): Promise<void> {
    this.network.isolate(id);
    const detail = this.#isPair
      ? " from the other node, but not from the witness"
      : " from the other nodes";
    return this.changeNetwork(`${id} cut off`, true, detail);
  }

  heal(): Promise<void> {
    this.network.heal();
    return this.changeNetwork("all cuts healed", false);
  }

  setQuality(quality: NetworkQuality): Promise<void> {
    this.network.setQuality(quality);
    const detail =
      quality === "bad"
        ? ": messages between nodes are dropped, duplicated, delayed and reordered"
        : "";
    return this.changeNetwork(`network is ${quality}`, quality === "bad", detail);
  }

  /** Logs a change to the network plan and sends the new plan to the nodes. */
  changeNetwork(...incident: Parameters<Recorder["incident"]>): Promise<void> {
    this.recorder.incident(...incident);
    return this.#applyNetwork();
  }

  /**
   * Kills the leader, waits for a new leader to acknowledge writes, and returns the killed node's
   * ID. If the remaining nodes can't continue without it, the killed node is restarted immediately.
   */
  async killLeader(): Promise<string> {
    await this.#waitUntilWhole();
    const { id, term } = await this.observer.leader(0, this.#signal);
    const fromMs = performance.now();
    await this.kill(id);
    // In a two-node cluster, the leader may have started running alone just before it was killed,
    // in which case there won't be a new leader.
    await this.#until("a new leader", () => this.ledger.lastTerm > term || this.spareNodes < 0);
    if (this.spareNodes < 0) {
      const cause = this.#isPair
        ? "the other node can't continue alone"
        : "there's no majority without it";
      this.recorder.incident(`${id} restarted`, false, ` immediately because ${cause}`);
      await this.cluster.start(id);
    }
    await this.#waitForNewLeader(term);
    const failover = { fromMs, toMs: performance.now() };
    this.failoversMs.push(largestGapMs(this.ledger.acknowledgedAtMs, failover));
    return id;
  }

  /**
   * Partitions the leader from the other nodes, and returns the ID of the node that's left behind.
   * If the cluster can still make progress, first waits until writes are being acknowledged again.
   */
  async cutOffLeader(): Promise<string> {
    await this.#waitUntilWhole();
    const { id, term } = await this.observer.leader(0, this.#signal);
    await this.cutOff(id);
    if (this.#isPair) return this.#waitForLoser();
    if (this.spareNodes < 0) this.log.write("there's no majority, so writes are blocked");
    else await this.#waitForNewLeader(term);
    return id;
  }

  /** Restarts a node that's down, and waits for it to catch up if it can reach a majority. */
  async restart(id: string): Promise<void> {
    const startedMs = performance.now();
    this.recorder.incident(`${id} restarted`, false);
    if (!this.cluster.isRunning(id)) await this.cluster.start(id);
    if (this.network.isCutOff(id)) this.log.write(`${id} is back, but is still cut off`);
    else if (this.#nodesBeyondMajority >= 0) await this.catchUp(id, startedMs);
  }

  /** Waits until a node has applied every write that has been acknowledged so far. */
  async catchUp(id: string, sinceMs: number = performance.now()): Promise<void> {
    const { lastIndex } = this.ledger;
    await this.observer.applied(lastIndex, [id], this.#signal);
    const tookMs = Math.round(performance.now() - sinceMs);
    this.log.write(`${id} is back and caught up to index ${lastIndex} in ${tookMs} ms`);
  }

  /** Repairs all faults, stops the workload, and checks every replica against the ledger. */
  async prove(): Promise<Verdict> {
    this.ending.abort();
    if (this.network.hasCuts) await this.heal();
    this.network.reset();
    await this.#applyNetwork();
    const { cluster, ledger } = this;
    for (const id of cluster.ids) if (cluster.isPaused(id)) this.resume(id);
    const downIds = cluster.ids.filter((id) => !cluster.isRunning(id));
    await Promise.all(downIds.map((id) => this.restart(id)));
    await this.#workload?.stop(settleWithinMs);
    await this.#endFaults();
    this.log.write(
      `load stopped; reading ${ledger.acknowledged} acknowledged writes from each replica`,
    );
    const verdict = await proveReplicas(cluster, ledger, { signal: this.#signal });
    await this.#sample();
    this.verdict = verdict;
    return verdict;
  }

  /** Stops the workload, kills every process and removes the data. Safe to call more than once. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#workload?.stop(0);
    await this.cluster.close();
  }

  /** How many more nodes can fail before writes block, or -1 if they're already blocked. */
  get spareNodes(): number {
    const { cluster, recorder, network } = this;
    const awakeIds = cluster.ids.filter((id) => cluster.isAwake(id));
    if (!this.#isPair) {
      if (this.#nodesBeyondMajority < 0) return -1;
      const respondingIds = awakeIds.filter((id) => recorder.statuses.has(id));
      return failuresTolerated(leaderOf(recorder.statuses)?.members ?? [], respondingIds, network);
    }
    // A node that's too busy to report its status may still be able to continue, so assume that it
    // has no conditions.
    const reports = awakeIds.map((id) => recorder.statuses.get(id) ?? { conditions: [] });
    return spareNodesOfPair(reports, this.#nodesBeyondMajority === 0);
  }

  /**
   * How far the best-connected node's group exceeds a majority, or -1 if no node can reach a
   * majority. Nodes that are down, paused or partitioned count as failed.
   */
  get #nodesBeyondMajority(): number {
    const isAwake = (id: string): boolean => this.cluster.isAwake(id);
    const groups = this.cluster.ids
      .filter(isAwake)
      .map((id) => this.network.connectedGroupOf(id).filter(isAwake).length);
    const majority = Math.floor(this.cluster.ids.length / 2) + 1;
    return Math.max(-1, Math.max(0, ...groups) - majority);
  }

  async #keepSampling(): Promise<void> {
    while (!this.#isClosed) {
      await delay(sampleEveryMs);
      await this.#sample();
    }
  }

  async #sample(): Promise<void> {
    const statuses = await this.observer.statuses();
    const conditions = new Map(this.cluster.ids.map((id) => [id, this.conditionOf(id)]));
    this.recorder.sample(statuses, conditions);
    if (this.#isPair) this.recorder.samplePair();
  }

  /**
   * Waits until a two-node cluster can tolerate a failure, unless a fault injected from the
   * dashboard makes that impossible.
   */
  async #waitUntilWhole(): Promise<void> {
    if (!this.#isPair) return;
    await this.#until("the pair to become healthy", async () => {
      await this.#sample();
      return this.spareNodes === 1 || this.#nodesBeyondMajority < 0;
    });
  }

  /**
   * Waits until one node in a pair is acknowledging writes alone, and returns the other node's ID.
   * Both nodes can still reach the witness, so the partitioned leader may win and keep its term.
   */
  async #waitForLoser(): Promise<string> {
    const { cluster, recorder, ledger } = this;
    const winner = await this.#until("a node to run alone", () =>
      [...recorder.statuses.values()].find(runsAlone),
    );
    await this.#until(
      `node "${winner.id}" to acknowledge a write alone`,
      () => ledger.lastIndex > winner.commitIndex,
    );
    return cluster.ids.find((id) => id !== winner.id) ?? winner.id;
  }

  /**
   * Waits until a leader in a later term has acknowledged a write and its election has been logged.
   */
  async #waitForNewLeader(term: number): Promise<void> {
    const isDone = () => this.ledger.lastTerm > term && this.recorder.loggedTerm > term;
    await this.#until("a new leader to acknowledge a write", isDone);
  }

  /** Polls `probe` and resolves with its first truthy result. */
  #until<Value>(what: string, probe: () => Promise<Value> | Value | undefined): Promise<Value> {
    const wait = { what, withinMs: 2 * settleWithinMs, signal: this.#signal };
    return until<Value>(wait, async () => (await probe()) || undefined);
  }

  #applyNetwork(): Promise<void> {
    return this.cluster.setNetwork(this.network.order());
  }

  /** Stops injecting network faults before verification, and logs how many were injected. */
  async #endFaults(): Promise<void> {
    this.network.setQuality("good");
    await this.#applyNetwork();
    const { cluster } = this;
    const counts = {
      "messages lost": cluster.countOf("dropped") + cluster.countOf("overflowed"),
      duplicated: cluster.countOf("duplicated"),
      delayed: cluster.countOf("delayed"),
      reordered: cluster.countOf("reordered"),
      "blocked by cuts": cluster.countOf("cut"),
    };
    const texts = Object.entries(counts).map(([what, count]) => `${count} ${what}`);
    if (Object.values(counts).some((count) => count > 0)) {
      this.log.write(`network: ${texts.join(", ")}`);
    }
  }
}
