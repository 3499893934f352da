// One run of the demo: the cluster, its load, and the actions on both.

import { setTimeout as delay } from "node:timers/promises";
import { Cluster } from "./cluster.ts";
import { largestGapMs, Ledger } from "./ledger.ts";
import { NetworkPlan, type NetworkQuality } from "./network.ts";
import { Observer } from "./observer.ts";
import type { DemoOptions } from "./options.ts";
import type { Verdict } from "./proof.ts";
import { type Condition, Recorder, type Story } from "./recorder.ts";
import { proveReplicas } from "./replicas.ts";
import { demoNodeCommand } from "./server-command.ts";
import { until } from "./wait.ts";
import { Workload } from "./workload.ts";

/** Modest enough that three servers and their clients leave a small machine time for heartbeats. */
const workers = 8;
const writesPerSecond = 400;

/** Time for writes that are under way to be settled when the load ends. */
const settleWithinMs = 30_000;

/** The interval between requests for the status of each node. */
const sampleEveryMs = 100;

type SessionOptions = {
  readonly demo: DemoOptions;
  readonly story: Story;
  readonly signal: AbortSignal;
  /** Called if a process ends by itself. */
  readonly onFailure: (message: string) => void;
};

/** A cluster under load. */
export class Session {
  readonly cluster: Cluster;
  /** The network as it should be; `changeNetwork` makes it so. */
  readonly network: NetworkPlan;
  readonly observer: Observer;
  readonly ledger: Ledger = new Ledger();
  /** Write gaps around the kills so far, in ms. */
  readonly failoversMs: number[] = [];
  readonly story: Story;
  readonly recorder: Recorder;
  /** Aborted when the run is to end with its proof. */
  readonly ending: AbortController = new AbortController();
  verdict: Verdict | undefined;
  readonly #signal: AbortSignal;
  #workload: Workload | undefined;
  #isClosed = false;

  private constructor({ demo, story, signal }: SessionOptions, cluster: Cluster) {
    this.cluster = cluster;
    this.observer = new Observer(cluster);
    this.network = new NetworkPlan(cluster.ids, demo.network);
    this.story = story;
    this.recorder = new Recorder(this.ledger, story);
    this.#signal = signal;
  }

  /** Starts the processes, and resolves when they have formed the cluster. */
  static async start(options: SessionOptions): Promise<Session> {
    const { demo, story, signal, onFailure } = options;
    const cluster = await Cluster.create({ ...demo, command: demoNodeCommand(), onFailure });
    if (cluster.broker !== undefined) story.tell(`broker  nats-server at ${cluster.broker.url}`);
    const session = new Session(options, cluster);
    try {
      if (demo.network === "bad") await session.setQuality("bad");
      await cluster.startAll();
      await session.observer.leader(0, signal);
      // All initial members form the cluster together, so wait until each has the first entry before any fault.
      await session.observer.applied(1, cluster.ids, signal);
      for (const { id, url } of cluster.members) story.tell(`${id}  ${url}`);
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

  /** Returns the condition of a node, independent of its own status. */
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
        ? ": messages between the nodes are lost, doubled, late and out of order"
        : "";
    return this.changeNetwork(`network is ${quality}`, quality === "bad", detail);
  }

  /** Reports a change of the network plan, and applies it to the nodes. */
  changeNetwork(...incident: Parameters<Recorder["incident"]>): Promise<void> {
    this.recorder.incident(...incident);
    return this.#applyNetwork();
  }

  /** Kills the leader, waits until another one acknowledges writes, and returns the dead node's id. */
  async killLeader(): Promise<string> {
    const { id, term } = await this.observer.leader(0, this.#signal);
    const fromMs = performance.now();
    await this.kill(id);
    if (this.spareNodes < 0) {
      this.recorder.incident(`${id} restarted`, false, " at once: no majority is left");
      await this.cluster.start(id);
    }
    await this.#successor(term);
    this.failoversMs.push(
      largestGapMs(this.ledger.acknowledgedAtMs, { fromMs, toMs: performance.now() }),
    );
    return id;
  }

  /** Cuts the leader off from the others, waits until another one acknowledges writes, and returns the old leader's id. */
  async cutOffLeader(): Promise<string> {
    const { id, term } = await this.observer.leader(0, this.#signal);
    await this.cutOff(id);
    if (this.spareNodes < 0) this.story.tell("no majority is left: writes wait");
    else await this.#successor(term);
    return id;
  }

  /** Starts a dead node and waits until it has applied everything that was acknowledged when it came back. */
  async restart(id: string): Promise<void> {
    const startedMs = performance.now();
    this.recorder.incident(`${id} restarted`, false);
    if (!this.cluster.isRunning(id)) await this.cluster.start(id);
    if (this.network.isCutOff(id)) this.story.tell(`${id} is back, and still cut off`);
    else if (this.spareNodes >= 0) await this.catchUp(id, startedMs);
  }

  /** Waits until a node has applied everything that is acknowledged by now. */
  async catchUp(id: string, sinceMs: number = performance.now()): Promise<void> {
    const { lastIndex } = this.ledger;
    await this.observer.applied(lastIndex, [id], this.#signal);
    const tookMs = Math.round(performance.now() - sinceMs);
    this.story.tell(`${id} is back and has applied index ${lastIndex}, after ${tookMs} ms`);
  }

  /** Ends the load, starts missing nodes, reads all replicas and compares them. */
  async prove(): Promise<Verdict> {
    this.ending.abort();
    if (this.network.hasCuts) await this.heal();
    this.network.reset();
    await this.#applyNetwork();
    const { cluster, ledger } = this;
    for (const id of cluster.ids) if (cluster.isPaused(id)) this.resume(id);
    await Promise.all(
      cluster.ids.filter((id) => !cluster.isRunning(id)).map((id) => this.restart(id)),
    );
    await this.#workload?.stop(settleWithinMs);
    await this.#endFaults();
    this.story.tell(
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
   * How many more nodes may fail before no majority is left that can work together; -1 if there is none already. A node
   * that is down, paused or cut off has failed.
   */
  get spareNodes(): number {
    const isAwake = (id: string): boolean => this.cluster.isAwake(id);
    const groups = this.cluster.ids
      .filter(isAwake)
      .map((id) => this.network.companionsOf(id).filter(isAwake).length);
    const majority = Math.floor(this.cluster.ids.length / 2) + 1;
    return Math.max(-1, Math.max(0, ...groups) - majority);
  }

  async #keepSampling(): Promise<void> {
    while (!this.#isClosed) await delay(sampleEveryMs).then(() => this.#sample());
  }

  async #sample(): Promise<void> {
    const statuses = await this.observer.statuses();
    this.recorder.sample(
      statuses,
      new Map(this.cluster.ids.map((id) => [id, this.conditionOf(id)])),
    );
  }

  /** Waits until a leader of a later term has acknowledged a write, and the story has reported it. */
  async #successor(term: number): Promise<void> {
    const wait = {
      what: "a write acknowledged by a new leader",
      withinMs: 2 * settleWithinMs,
      signal: this.#signal,
    };
    await until(
      wait,
      () => Math.min(this.ledger.lastTerm, this.recorder.toldTerm) > term || undefined,
    );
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
      doubled: cluster.countOf("duplicated"),
      delayed: cluster.countOf("delayed"),
      overtaken: cluster.countOf("reordered"),
      "kept away by cuts": cluster.countOf("cut"),
    };
    const texts = Object.entries(counts).map(([what, count]) => `${count} ${what}`);
    if (Object.values(counts).some((count) => count > 0))
      this.story.tell(`network: ${texts.join(", ")}`);
  }
}
