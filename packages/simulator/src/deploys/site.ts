// The platform on which instances run, with its addresses, volumes, DNS name and network. Like a
// real platform, it has no knowledge of Raft. It waits only for readiness probes and for processes
// to exit.

import { Tickets } from "../checkers/tickets.ts";
import { Bucket } from "../ports/bucket.ts";
import { EPOCH_MS } from "../ports/clock.ts";
import { Disk } from "../ports/disk.ts";
import type { SeededRandom } from "../world/random.ts";
import { World } from "../world/world.ts";
import { AddressNetwork } from "./address-network.ts";
import { BrokerNetwork } from "./broker-network.ts";
import { Dns } from "./dns.ts";
import { Instance, type InstanceOptions, type Platform } from "./instance.ts";
import { Writes } from "./writes.ts";

/** The pool of addresses is small, so that a new instance often gets the address of an old one. */
const ADDRESSES = 12;
const HOUR_MS = 3_600_000;
/** A deploy that waits longer than this for a condition violates the property "progress". */
const STEP_TIMEOUT_MS = 90_000;
const POLL_MS = 20;

export type Violation = { readonly property: string; readonly finding: string };

type SiteOptions = { readonly usesBroker: boolean; readonly hasWitness?: boolean };

export class Site implements Platform {
  readonly world: World = new World();
  readonly random: SeededRandom;
  readonly dns: Dns;
  readonly network: AddressNetwork | BrokerNetwork;
  /** The network, if the instances find each other through a broker instead of DNS. */
  readonly broker: BrokerNetwork | undefined;
  /** The archive and witness of a cluster that begins as a pair. */
  readonly bucket: Bucket | undefined;
  readonly writes: Writes;
  readonly bootstrapUntil: string = new Date(EPOCH_MS + 2 * HOUR_MS).toISOString();
  /** The option `voters` of the instances that start from now on. */
  voters = 3;
  /** The first violation. It ends the run. */
  violation: Violation | undefined;
  readonly #instances: Instance[] = [];
  #wallAheadMs = 0;

  constructor(random: SeededRandom, { usesBroker, hasWitness }: SiteOptions) {
    this.random = random;
    this.dns = new Dns(this.world, random.fork());
    if (usesBroker) this.broker = new BrokerNetwork(random.fork(), () => this.dns.omission);
    this.network = this.broker ?? new AddressNetwork(random.fork());
    const report = this.report.bind(this);
    this.writes = new Writes(this.world, report);
    const tickets = new Tickets(this.world.reached, report);
    if (hasWitness) this.bucket = new Bucket(this.world, random.fork(), tickets);
    this.world.settleAfterEveryEvent();
  }

  /** The instances whose processes exist, oldest first. */
  get running(): readonly Instance[] {
    return this.#instances.filter(({ phase }) => phase !== "ended");
  }

  /** The running instances that have not received SIGTERM. */
  get wanted(): readonly Instance[] {
    return this.#instances.filter(({ isWanted }) => isWanted);
  }

  /** True while empty instances may bootstrap a cluster. */
  get mayBootstrap(): boolean {
    return this.#wallAheadMs === 0;
  }

  wallTime(): number {
    return EPOCH_MS + this.#wallAheadMs + this.world.nowMs;
  }

  /** Moves the wall clocks past `bootstrapUntil`. */
  expirePermission(): void {
    this.#wallAheadMs = 3 * HOUR_MS;
  }

  /** Starts an instance at a free address, with this volume or an empty one. */
  start(volume?: Disk, mistake?: InstanceOptions["mistake"]): Instance {
    const disk = volume ?? new Disk(this.world, this.random.fork());
    const name = `i${this.#instances.length + 1}`;
    const address = this.#freeAddress();
    const instance = new Instance(this, { name, address, voters: this.voters, disk, mistake });
    this.#instances.push(instance);
    return instance;
  }

  startMany(count: number): readonly Instance[] {
    return Array.from({ length: count }, () => this.start());
  }

  /** Returns `count` random instances among the wanted ones. */
  pick(count: number): readonly Instance[] {
    const left = [...this.wanted];
    return Array.from({ length: count }).flatMap(() =>
      left.splice(this.random.integer(left.length), 1),
    );
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.world.after(ms, resolve));
  }

  /**
   * Resolves when the condition holds. If that takes too long, reports a violation and ends the
   * run.
   */
  async until(goal: string, isReached: () => boolean): Promise<void> {
    const deadlineMs = this.world.nowMs + STEP_TIMEOUT_MS;
    while (!isReached()) {
      if (this.world.nowMs >= deadlineMs) {
        this.report("progress", `waited ${STEP_TIMEOUT_MS} ms in vain for: ${goal}`);
      }
      await this.sleep(POLL_MS);
    }
  }

  untilReady(instances: readonly Instance[] = this.wanted): Promise<void> {
    const goal = `${instances.map(({ options }) => options.name).join(", ")} ready`;
    return this.until(goal, () => instances.every(({ phase }) => phase !== "starting"));
  }

  /** Waits for the end of all instances that have received SIGTERM. */
  untilExited(): Promise<void> {
    return this.until("exits", () => this.running.every(({ isWanted }) => isWanted));
  }

  report(property: string, finding: string): void {
    this.violation ??= { property, finding };
    this.world.stop();
  }

  #freeAddress(): string {
    const used = new Set(this.running.map(({ options }) => options.address));
    const count = Math.max(ADDRESSES, used.size + 1);
    const all = Array.from({ length: count }, (_, at) => `10.0.0.${at + 1}:7100`);
    return this.random.pick(all.filter((address) => !used.has(address)));
  }
}
