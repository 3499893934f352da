// One run of the demo. A session owns the cluster and its load, injects faults, and ends with the
// proof. The interactive demo, the unattended demo and the page all act through it.

import { setTimeout as delay } from "node:timers/promises";
import { Cluster } from "./cluster.ts";
import { largestGapMs, Ledger } from "./ledger.ts";
import { NetworkPlan, type NetworkQuality } from "./network.ts";
import { Observer } from "./observer.ts";
import { type DemoOptions, isPair } from "./options.ts";
import { runsAlone, spareNodesOfPair } from "./pair.ts";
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

  /** Starts the processes, and resolves when they have bootstrapped the cluster. */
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
      // The cluster has bootstrapped only when every node has the first entry. A fault before
      // that could keep it from bootstrapping.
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
    const detail = this.#isPair ? " from the other node, not from the witness" : " from the others";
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
   * killed node. If the others cannot continue, it restarts that node at once.
   */
  async killLeader(): Promise<string> {
    await this.#waitUntilWhole();
    const { id, term } = await this.observer.leader(0, this.#signal);
    const fromMs = performance.now();
    await this.kill(id);
    // The leader of a pair may have begun to run alone just before the kill.
    await this.#until("a new leader", () => this.ledger.lastTerm > term || this.spareNodes < 0);
    if (this.spareNodes < 0) {
      const cause = this.#isPair ? "the other node cannot continue" : "no majority is left";
      this.recorder.incident(`${id} restarted`, false, ` at once: ${cause}`);
      await this.cluster.start(id);
    }
    await this.#waitForNewLeader(term);
    const failover = { fromMs, toMs: performance.now() };
    this.failoversMs.push(largestGapMs(this.ledger.acknowledgedAtMs, failover));
    return id;
  }

  /**
   * Cuts the leader off from the other nodes, and returns the id of the node that misses writes.
   * If the cluster can continue, it first waits until writes are acknowledged again.
   */
  async cutOffLeader(): Promise<string> {
    await this.#waitUntilWhole();
    const { id, term } = await this.observer.leader(0, this.#signal);
    await this.cutOff(id);
    if (this.#isPair) return this.#waitForLoser();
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
    else if (this.#nodesBeyondMajority >= 0) await this.catchUp(id, startedMs);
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

  /** How many more nodes may fail before writes wait for a repair, or -1 if they wait now. */
  get spareNodes(): number {
    if (!this.#isPair) return this.#nodesBeyondMajority;
    const { cluster, recorder } = this;
    const awakeIds = cluster.ids.filter((id) => cluster.isAwake(id));
    // A node that is too busy to respond may still continue.
    const reports = awakeIds.map((id) => recorder.statuses.get(id) ?? { conditions: [] });
    return spareNodesOfPair(reports, this.#nodesBeyondMajority === 0);
  }

  /**
   * How many more nodes may fail before no connected majority is left, or -1 if there is no such
   * majority now. A node counts as failed if it is down, paused or cut off.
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

  /** Waits until a pair tolerates a failure, unless a fault from the page prevents that. */
  async #waitUntilWhole(): Promise<void> {
    if (!this.#isPair) return;
    await this.#until("the pair to be whole", async () => {
      await this.#sample();
      return this.spareNodes === 1 || this.#nodesBeyondMajority < 0;
    });
  }

  /**
   * Waits until one node of a pair acknowledges writes alone, and returns the id of the other node.
   * Both reach the witness, so a leader that is cut off may win, and keep its term.
   */
  async #waitForLoser(): Promise<string> {
    const { cluster, recorder, ledger } = this;
    const winner = await this.#until("a node to run alone", () =>
      [...recorder.statuses.values()].find(runsAlone),
    );
    await this.#until(`a write on ${winner.id} alone`, () => ledger.lastIndex > winner.commitIndex);
    return cluster.ids.find((id) => id !== winner.id) ?? winner.id;
  }

  /** Waits until a leader of a later term has acknowledged a write, and its election was logged. */
  async #waitForNewLeader(term: number): Promise<void> {
    const isDone = () => this.ledger.lastTerm > term && this.recorder.loggedTerm > term;
    await this.#until("a write acknowledged by a new leader", isDone);
  }

  /** Resolves with the first result of `probe` that is neither false nor undefined. */
  #until<Value>(what: string, probe: () => Promise<Value> | Value | undefined): Promise<Value> {
    const wait = { what, withinMs: 2 * settleWithinMs, signal: this.#signal };
    return until<Value>(wait, async () => (await probe()) || undefined);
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
