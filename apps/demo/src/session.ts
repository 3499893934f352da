// One run of the demo. A session owns the cluster and its load, injects faults, and ends with the
// proof. The interactive demo, the unattended demo and the page all act through it.

import { setTimeout as delay } from "node:timers/promises";
import { Cluster } from "./cluster.ts";
import { largestGapMs, Ledger } from "./ledger.ts";
import { NetworkPlan, type NetworkQuality } from "./network.ts";
import { Observer } from "./observer.ts";
import type { DemoOptions } from "./options.ts";
import type { Verdict } from "./proof.ts";
import { type Condition, Recorder, type EventLog } from "./recorder.ts";
import { proveReplicas } from "./replicas.ts";
import { demoNodeCommand } from "./server-command.ts";
import { until } from "./wait.ts";
import { Workload } from "./workload.ts";

/**
 * The load is light, so that the nodes can still send their heartbeats on time on a small
 * machine.
 */
const workers = 8;
const writesPerSecond = 400;

/** When the load ends, the writes in flight get this long to complete. */
const settleWithinMs = 30_000;

/** The interval between requests for the status of each node. */
const sampleEveryMs = 100;

type SessionOptions = {
  readonly demo: DemoOptions;
  readonly log: EventLog;
  readonly signal: AbortSignal;
  /** Called if a node's process exits unexpectedly. */
  readonly onFailure: (message: string) => void;
};

/** A cluster under load. */
export class Session {
  readonly cluster: Cluster;
  /** The intended faults of the network. `changeNetwork` sends them to the nodes. */
  readonly network: NetworkPlan;
  readonly observer: Observer;
  readonly ledger: Ledger = new Ledger();
  /** The longest pause in the acknowledgements around each `killLeader`, in ms. */
  readonly failoversMs: number[] = [];
  readonly log: EventLog;
  readonly recorder: Recorder;
  /** Abort this to end the run and start the proof. */
  readonly ending: AbortController = new AbortController();
  verdict: Verdict | undefined;
  readonly #signal: AbortSignal;
  #workload: Workload | undefined;
  #isClosed = false;

  private constructor({ demo, log, signal }: SessionOptions, cluster: Cluster) {
    this.cluster = cluster;
    this.observer = new Observer(cluster);
    this.network = new NetworkPlan(cluster.ids, demo.network);
    this.log = log;
    this.recorder = new Recorder(this.ledger, log);
    this.#signal = signal;
  }

  /** Starts the processes, and resolves when they have bootstrapped the cluster. */
  static async start(options: SessionOptions): Promise<Session> {
    const { demo, log, signal, onFailure } = options;
    const cluster = await Cluster.create({ ...demo, command: demoNodeCommand(), onFailure });
    if (cluster.broker !== undefined) log.write(`broker  nats-server at ${cluster.broker.url}`);
    const session = new Session(options, cluster);
    try {
      if (demo.network === "bad") await session.setQuality("bad");
      await cluster.startAll();
      await session.observer.leader(0, signal);
      // The cluster has bootstrapped only when every node has the first entry. A fault before
      // that could keep it from bootstrapping.
      await session.observer.applied(1, cluster.ids, signal);
      for (const { id, url } of cluster.members) log.write(`${id}  ${url}`);
      await session.#sample();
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

  /** Returns the condition of a node according to the injected faults, without asking the node. */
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
    return this.changeNetwork(`${id} cut off`, true, " from the others");
  }

  heal(): Promise<void> {
    this.network.heal();
    return this.changeNetwork("all cuts healed", false);
  }

  setQuality(quality: NetworkQuality): Promise<void> {
    this.network.setQuality(quality);
    const detail =
      quality === "bad"
        ? ": messages between the nodes are lost, duplicated, delayed and reordered"
        : "";
    return this.changeNetwork(`network is ${quality}`, quality === "bad", detail);
  }

  /** Reports a change of the network plan, and applies it to the nodes. */
  changeNetwork(...incident: Parameters<Recorder["incident"]>): Promise<void> {
    this.recorder.incident(...incident);
    return this.#applyNetwork();
  }

  /**
   * Kills the leader, waits until a new leader acknowledges writes, and returns the id of the
   * killed node. If no majority would be left, it restarts that node at once.
   */
  async killLeader(): Promise<string> {
    const { id, term } = await this.observer.leader(0, this.#signal);
    const fromMs = performance.now();
    await this.kill(id);
    if (this.spareNodes < 0) {
      this.recorder.incident(`${id} restarted`, false, " at once: no majority is left");
      await this.cluster.start(id);
    }
    await this.#waitForNewLeader(term);
    const failover = { fromMs, toMs: performance.now() };
    this.failoversMs.push(largestGapMs(this.ledger.acknowledgedAtMs, failover));
    return id;
  }

  /**
   * Cuts the leader off from the other nodes, and returns its id. If a majority is left, it first
   * waits until a new leader acknowledges writes.
   */
  async cutOffLeader(): Promise<string> {
    const { id, term } = await this.observer.leader(0, this.#signal);
    await this.cutOff(id);
    if (this.spareNodes < 0) this.log.write("no majority is left: writes wait");
    else await this.#waitForNewLeader(term);
    return id;
  }

  /** Starts a node that is down. If the node can reach a majority, waits until it has caught up. */
  async restart(id: string): Promise<void> {
    const startedMs = performance.now();
    this.recorder.incident(`${id} restarted`, false);
    if (!this.cluster.isRunning(id)) await this.cluster.start(id);
    if (this.network.isCutOff(id)) this.log.write(`${id} is back, and still cut off`);
    else if (this.spareNodes >= 0) await this.catchUp(id, startedMs);
  }

  /** Waits until a node has applied everything that is acknowledged by now. */
  async catchUp(id: string, sinceMs: number = performance.now()): Promise<void> {
    const { lastIndex } = this.ledger;
    await this.observer.applied(lastIndex, [id], this.#signal);
    const tookMs = Math.round(performance.now() - sinceMs);
    this.log.write(`${id} is back and has applied index ${lastIndex}, after ${tookMs} ms`);
  }

  /** Repairs all faults, ends the load, and compares every replica with the ledger. */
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
      `load ended, reading ${ledger.acknowledged} acknowledged writes from each replica`,
    );
    const verdict = await proveReplicas(cluster, ledger, { signal: this.#signal });
    await this.#sample();
    this.verdict = verdict;
    return verdict;
  }

  /** Ends the load and every process, and removes the data. Idempotent. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#workload?.stop(0);
    await this.cluster.close();
  }

  /**
   * How many more nodes may fail before no connected majority is left, or -1 if there is no such
   * majority now. A node counts as failed if it is down, paused or cut off.
   */
  get spareNodes(): number {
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
  }

  /** Waits until a leader of a later term has acknowledged a write, and its election was logged. */
  async #waitForNewLeader(term: number): Promise<void> {
    const wait = {
      what: "a write acknowledged by a new leader",
      withinMs: 2 * settleWithinMs,
      signal: this.#signal,
    };
    await until(wait, () => {
      const isDone = this.ledger.lastTerm > term && this.recorder.loggedTerm > term;
      return isDone ? true : undefined;
    });
  }

  #applyNetwork(): Promise<void> {
    return this.cluster.setNetwork(this.network.order());
  }

  /** Ends the network faults before the proof, and reports their counts. */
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
