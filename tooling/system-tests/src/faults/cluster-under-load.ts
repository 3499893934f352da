// A cluster of real counter service processes, with clients that write continuously. Tests inject a
// fault and then check that no acknowledged write was lost or applied twice.

import { Cluster, Ledger, Observer, proveReplicas, Workload } from "@quorate/demo/fixtures";
import { serverCommand } from "@quorate/demo/server-command";
import { until } from "@quorate/demo/wait";

const workers = 6;
const writesPerSecond = 300;

export class ClusterUnderLoad {
  readonly cluster: Cluster;
  readonly observer: Observer;
  readonly ledger: Ledger = new Ledger();
  #workload: Workload | undefined;

  private constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.observer = new Observer(cluster);
  }

  /** Writes the config for three nodes, but doesn't start them. */
  static async create(): Promise<ClusterUnderLoad> {
    const options = { command: serverCommand(), nodes: 3, transport: "tcp", storage: "file" };
    return new ClusterUnderLoad(await Cluster.create(options));
  }

  /** Starts all nodes, waits for a leader and then starts the clients. */
  async start(): Promise<void> {
    await this.cluster.startAll();
    await this.observer.leader();
    const { urls } = this.cluster;
    this.#workload ??= new Workload({
      endpoints: urls,
      ledger: this.ledger,
      workers,
      writesPerSecond,
    });
  }

  /** Waits until `count` more writes have been acknowledged. */
  async acknowledgeMore(count: number): Promise<void> {
    const goal = this.ledger.acknowledged + count;
    await until(
      { what: `${count} more writes`, withinMs: 60_000 },
      () => this.ledger.acknowledged >= goal || undefined,
    );
  }

  /**
   * Stops the clients, checks every replica against the acknowledged writes, and returns any
   * discrepancies. All nodes must be running.
   */
  async problems(): Promise<readonly string[]> {
    await this.#workload?.stop(60_000);
    return (await proveReplicas(this.cluster, this.ledger)).problems;
  }

  /** Stops the clients and the nodes. */
  async close(): Promise<void> {
    await this.#workload?.stop(0);
    await this.cluster.close();
  }
}
