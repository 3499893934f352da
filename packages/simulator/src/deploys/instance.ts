// A single process of a deployed application. It calls the real `startNode` with the `peers`
// option, then writes in a loop.

import { codeOf } from "@quorate/contracts";
import { startNode, type StateNode } from "@quorate/node";
import type { NodeEvent } from "@quorate/raft";
import type { Bucket } from "../ports/bucket.ts";
import { ProcessClock } from "../ports/clock.ts";
import type { Disk } from "../ports/disk.ts";
import { Process } from "../ports/process.ts";
import { simulatedSnapshots, simulatedStorage } from "../ports/storage.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import type { AddressNetwork, Host } from "./address-network.ts";
import type { BrokerNetwork } from "./broker-network.ts";
import type { Dns } from "./dns.ts";
import { type DeployState, state, type Writes } from "./writes.ts";

/** The grace period between SIGTERM and SIGKILL, as recommended by the deployment guide. */
const GRACE_MS = 15_000;
/** The maximum pause between an instance's writes. */
const MAX_THINK_MS = 1500;
const WRONG_VOLUME_CODES = ["QUORATE_DUPLICATE_ID", "QUORATE_CLUSTER_MISMATCH"];

/** The parts of the site that an instance depends on. */
export type Platform = {
  readonly world: World;
  readonly random: SeededRandom;
  readonly dns: Dns;
  readonly network: AddressNetwork | BrokerNetwork;
  readonly broker: BrokerNetwork | undefined;
  readonly bucket: Bucket | undefined;
  readonly writes: Writes;
  readonly bootstrapUntil: string;
  wallTime(): number;
  report(property: string, finding: string): void;
};

export type InstanceOptions = {
  readonly name: string;
  readonly address: string;
  readonly voters: number;
  readonly disk: Disk;
  /**
   * An operator mistake to simulate:
   *
   * - `wrongVolume`: the disk is a clone or belongs to another cluster, so the node is allowed to
   *   reject it.
   * - `noPeers`: the instance is started without `peers` or a broker. Clients don't use this
   *   instance.
   */
  readonly mistake?: "wrongVolume" | "noPeers" | undefined;
};

export class Instance {
  readonly options: InstanceOptions;
  /**
   * The phase becomes `ready` the first time `ready()` resolves. The platform doesn't probe the
   * instance again after that.
   */
  phase: "starting" | "ready" | "stopping" | "ended" = "starting";
  node: StateNode<DeployState> | undefined;
  /** The start time of this instance's most recent acknowledged write. */
  wroteAtMs: number = Number.NEGATIVE_INFINITY;
  readonly #site: Platform;
  readonly #random: SeededRandom;
  readonly #host: Host;
  readonly #removeRecord: () => void;

  constructor(site: Platform, options: InstanceOptions) {
    const { address } = options;
    this.options = options;
    this.#site = site;
    this.#random = site.random.fork();
    const process = new Process(site.world, { afterTurn: () => {}, delayMs: () => 0 });
    this.#host = { address, process, lookUp: site.dns.resolver(address) };
    this.#removeRecord = site.dns.add(address);
    this.#note("start", `at ${address}, voters ${options.voters}`);
    this.#run().catch((error: unknown) => {
      if (this.isWanted) site.report("unexpected stop", `${options.name}: ${String(error)}`);
    });
  }

  /** False once the instance has received SIGTERM or crashed. */
  get isWanted(): boolean {
    return this.phase === "starting" || this.phase === "ready";
  }

  /** Sends SIGTERM, and reports a violation if the process doesn't exit within the grace period. */
  terminate(): void {
    const { node } = this;
    if (!this.isWanted) return;
    if (node === undefined) {
      this.crash();
      return;
    }
    this.phase = "stopping";
    this.#note("terminate", "");
    this.#host.process.post(GRACE_MS, () => {
      const finding = `instance "${this.options.name}" didn't shut down within ${GRACE_MS} ms`;
      this.#site.report("bounded close", finding);
    });
    node.close().then(
      () => this.#end("exit", { isSilent: false }),
      (error: unknown) => this.#site.report("bounded close", String(error)),
    );
  }

  crash(): void {
    this.#end("crash", { isSilent: this.#random.chance(0.5) });
  }

  describe(): string {
    const { name, address } = this.options;
    const head = `${name} at ${address} is ${this.phase}`;
    if (this.node === undefined) return head;
    const { id, clusterId, role, configuration } = this.node.raft.currentStatus();
    const { voters, learners } = configuration;
    const members = `voters ${voters.join()}; learners ${learners.join()}`;
    return `${head}: ${id}, ${role} in ${clusterId}; ${members}\n  ${this.node.raft.explain()}`;
  }

  async #run(): Promise<void> {
    const { process } = this.#host;
    const node = await this.#startNode();
    this.node = node;
    this.#note("id", node.id);
    await node.ready();
    if (this.phase !== "starting") return;
    this.phase = "ready";
    this.#note("ready", "");
    while (this.isWanted && this.options.mistake !== "noPeers") {
      await this.#write(node);
      const thinkMs = this.#random.between(0, MAX_THINK_MS);
      await new Promise<void>((resolve) => process.post(thinkMs, resolve));
    }
  }

  #startNode(): Promise<StateNode<DeployState>> {
    const site = this.#site;
    const { name, voters, disk, mistake } = this.options;
    const { process } = this.#host;
    const originMs = this.#random.integer(1_000_000);
    const isAlone = mistake === "noPeers";
    const archive = isAlone ? undefined : site.bucket?.archiveOf({ id: name, process });
    disk.open();
    const store = simulatedSnapshots({ process, disk });
    return startNode({
      cluster: "deploys",
      peers: isAlone || site.broker !== undefined ? undefined : "app.internal:7100",
      voters,
      ...(archive && { archive, archiveKey: "none", witness: true }),
      state,
      transport: isAlone ? undefined : site.network.transport(this.#host),
      clock: new ProcessClock(process, { originMs, rate: 1 }),
      wallClock: () => site.wallTime(),
      random: this.#random.fork().next,
      onEvent: (event: NodeEvent) => this.#onEvent(event),
      host: { timeLimit: <T>(run: () => T) => run() },
      bootstrapUntil: site.bootstrapUntil,
      storage: simulatedStorage({ process, disk }),
      // Compact the log frequently, so that new nodes have to catch up from a snapshot.
      snapshots: { store, everyEntries: 100, retainEntries: 20 },
    });
  }

  async #write(node: StateNode<DeployState>): Promise<void> {
    const { world, writes } = this.#site;
    const startMs = world.nowMs;
    const onAcknowledged = writes.begin();
    try {
      const value = await node.call.counter.add(1);
      if (this.phase === "ended") return;
      this.wroteAtMs = startMs;
      onAcknowledged({ clusterId: node.raft.clusterId, value });
    } catch (error) {
      this.#note("write", codeOf(error) ?? String(error));
    }
  }

  #onEvent(event: NodeEvent): void {
    if (this.phase === "ended") return;
    const mayReject = this.options.mistake === "wrongVolume";
    if (event.type === "failed" && mayReject && WRONG_VOLUME_CODES.includes(event.code)) {
      this.#end("exit", { isSilent: false });
    } else if (event.type === "failed") {
      this.#site.report("unexpected stop", `${this.options.name}: ${event.code}: ${event.detail}`);
    } else if (event.type === "condition") {
      this.#note("warning", `${event.code}: ${event.detail}`);
    } else if (event.type === "roleChanged" && event.role === "leader") {
      this.#note("leader", `${this.node?.id} in term ${event.term}`);
    } else if (event.type === "configurationChanged" && this.#isLeader()) {
      const { voters, learners, outgoing = [] } = event.configuration;
      const lists = [`voters ${voters.join()}`, `outgoing ${outgoing.join()}`];
      this.#note("members", [...lists, `learners ${learners.join()}`].join("; "));
    }
  }

  #isLeader(): boolean {
    return this.node?.raft.currentStatus().role === "leader";
  }

  #end(how: "exit" | "crash", silence: { readonly isSilent: boolean }): void {
    if (this.phase === "ended") return;
    this.phase = "ended";
    this.#note(how, "");
    this.#host.process.kill();
    this.options.disk.crash();
    this.#site.network.leave(this.#host, silence);
    this.#removeRecord();
  }

  #note(kind: string, detail: string): void {
    this.#site.world.trace.note(kind, this.options.name, 0, detail);
  }
}
