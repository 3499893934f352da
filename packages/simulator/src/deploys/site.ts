// The hosting platform that instances run on, including its addresses, volumes, DNS name and
// network. Like a real platform, it knows nothing about Raft, and only waits for readiness probes
// to pass and processes to exit.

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

/** Keep the address pool small, so that new instances often reuse an old instance's address. */
const ADDRESSES = 12;
const HOUR_MS = 3_600_000;
/** A deploy violates the "progress" property if it has to wait longer than this for anything. */
const STEP_TIMEOUT_MS = 90_000;
const POLL_MS = 20;

export type Violation = { readonly property: string; readonly finding: string };

type SiteOptions = { readonly usesBroker: boolean; readonly hasWitness?: boolean };

export class Site implements Platform {
  readonly world: World = new World();
  readonly random: SeededRandom;
  readonly dns: Dns;
  readonly network: AddressNetwork | BrokerNetwork;
  /**
   * The same object as `network`, but only set if instances discover each other through a broker
   * instead of DNS.
   */
  readonly broker: BrokerNetwork | undefined;
  /** The bucket that serves as archive and witness, if the cluster starts out with two voters. */
  readonly bucket: Bucket | undefined;
  readonly writes: Writes;
  readonly bootstrapUntil: string = new Date(EPOCH_MS + 2 * HOUR_MS).toISOString();
  /** The `voters` option to pass to newly started instances. */
  voters = 3;
  /** The first violation, which ends the run. */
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

  /** The instances that haven't exited yet, oldest first. */
  get running(): readonly Instance[] {
    return this.#instances.filter(({ phase }) => phase !== "ended");
  }

  /** The running instances that haven't received SIGTERM. */
  get wanted(): readonly Instance[] {
    return this.#instances.filter(({ isWanted }) => isWanted);
  }

  /** True as long as empty instances are allowed to bootstrap a cluster. */
  get mayBootstrap(): boolean {
    return this.#wallAheadMs === 0;
  }

  wallTime(): number {
    return EPOCH_MS + this.#wallAheadMs + this.world.nowMs;
  }

  /** Advances the wall clocks past `bootstrapUntil`. */
  expirePermission(): void {
    this.#wallAheadMs = 3 * HOUR_MS;
  }

  /** Starts an instance at an unused address, with the given volume or an empty one. */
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

  /** Picks `count` instances at random from `wanted`. */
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
   * Resolves once `isReached` returns true. If that takes too long, reports a violation and ends
   * the run.
   */
  async until(goal: string, isReached: () => boolean): Promise<void> {
    const deadlineMs = this.world.nowMs + STEP_TIMEOUT_MS;
    while (!isReached()) {
      if (this.world.nowMs >= deadlineMs) {
        this.report("progress", `timed out after ${STEP_TIMEOUT_MS} ms waiting for ${goal}`);
      }
      await this.sleep(POLL_MS);
    }
  }

  untilReady(instances: readonly Instance[] = this.wanted): Promise<void> {
    const goal = `${instances.map(({ options }) => options.name).join(", ")} to become ready`;
    return this.until(goal, () => instances.every(({ phase }) => phase !== "starting"));
  }

  /** Waits until every instance that has received SIGTERM has exited. */
  untilExited(): Promise<void> {
    return this.until("terminated instances to exit", () =>
      this.running.every(({ isWanted }) => isWanted),
    );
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
