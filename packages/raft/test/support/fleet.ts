// A test harness for nodes that use the `peers` option. They run in virtual time on an in-memory
// network, where instance n listens on 10.0.0.n:7100.

import type { Message, Transport } from "@quorate/contracts";
import {
  memoryDisk,
  type MemoryDisk,
  memoryLogStorage,
  memoryNetwork,
  type MemoryNetwork,
  memorySnapshotStore,
  VirtualClock,
} from "@quorate/memory";
import { seededRandom } from "@quorate/testkit/random";
import type { NodeEvent } from "../../src/index.ts";
import { ListedConditions } from "./listed-conditions.ts";
import type { Member, MemberOptions, RaftMember, StartMember } from "./member.ts";
import { WALL_START } from "./site.ts";

export type InstanceOptions = Partial<MemberOptions> & {
  readonly disk?: MemoryDisk;
  /** Overrides DNS for this instance only, returning the numbers of the instances it can find. */
  readonly sees?: () => readonly number[];
};

export type Instance<Node = RaftMember> = Node & {
  readonly number: number;
  readonly disk: MemoryDisk;
  readonly events: readonly NodeEvent[];
};

export const NAME = "app.internal:7100";
/** A `bootstrapUntil` value that's late enough to allow bootstrapping throughout a test. */
const TODAY = "2027-01-15T12:00Z";
export const YESTERDAY = "2027-01-14T12:00Z";

export function addressOf(number: number): string {
  return `10.0.0.${number}:7100`;
}

export class Fleet<Node extends Member = RaftMember> {
  readonly clock = new VirtualClock();
  readonly network: MemoryNetwork = memoryNetwork();
  readonly instances: Instance<Node>[] = [];
  readonly counts = { announcements: 0, lookups: 0, handshakes: 0 };
  /** Return true to drop a message. */
  isLost: (message: Message) => boolean = () => false;
  readonly #random = seededRandom(1);
  readonly #startMember: StartMember<Node>;

  constructor(startMember: StartMember<Node>) {
    this.#startMember = startMember;
  }

  /** Points the cluster's DNS name at these instances. */
  publish(numbers: readonly number[]): void {
    this.network.dns.set(NAME, numbers.map(addressOf));
  }

  /**
   * Starts an instance. By default it has an empty disk, finds its peers through DNS, expects three
   * voters and is allowed to bootstrap.
   */
  async start(number: number, options: InstanceOptions = {}): Promise<Instance<Node>> {
    const { disk = memoryDisk(), sees, ...others } = options;
    const events: NodeEvent[] = [];
    const listed = new ListedConditions();
    const node = await this.#startMember({
      cluster: "app",
      peers: NAME,
      voters: 3,
      bootstrapUntil: TODAY,
      storage: memoryLogStorage(disk),
      snapshots: { store: memorySnapshotStore(disk) },
      transport: () => this.transport(number, sees),
      onEvent(event) {
        events.push(event);
        listed.check(event);
      },
      clock: this.clock,
      wallClock: () => Date.parse(WALL_START) + this.clock.now(),
      random: this.#random,
      ...others,
    });
    listed.node = node;
    const instance = Object.assign(node, { number, disk, events });
    this.instances.push(instance);
    return instance;
  }

  async startEach(
    numbers: readonly number[],
    options?: InstanceOptions,
  ): Promise<Instance<Node>[]> {
    const started: Instance<Node>[] = [];
    for (const number of numbers) started.push(await this.start(number, options));
    return started;
  }

  /** Adds instances 1, 2 and 3 to DNS, starts them and waits until they're ready. */
  async bootstrap(
    options?: InstanceOptions,
  ): Promise<[Instance<Node>, Instance<Node>, Instance<Node>]> {
    this.publish([1, 2, 3]);
    const one = await this.start(1, options);
    const two = await this.start(2, options);
    const three = await this.start(3, options);
    await this.ready([one, two, three]);
    return [one, two, three];
  }

  async ready(instances: readonly Node[]): Promise<void> {
    await this.settle(Promise.all(instances.map((instance) => instance.ready())));
  }

  /** Attempts a write through each instance, and returns the numbers of those that succeed. */
  async writing(instances: readonly Instance<Node>[]): Promise<readonly number[]> {
    const writes = instances.map((instance) => instance.hit({ timeoutMs: 3000 }));
    const results = await this.settle(Promise.allSettled(writes));
    return instances.flatMap(({ number }, at) =>
      results[at]?.status === "fulfilled" ? number : [],
    );
  }

  /** Cuts all links between the two groups. */
  partition(one: readonly number[], other: readonly number[]): void {
    for (const from of one.map(addressOf)) {
      for (const to of other.map(addressOf)) {
        this.network.cut({ from, to });
        this.network.cut({ from: to, to: from });
      }
    }
  }

  /** The distinct cluster IDs of all instances that have had data, including stopped ones. */
  get clusterIds(): readonly string[] {
    return [...new Set(this.instances.flatMap(({ raft }) => raft.clusterId ?? []))];
  }

  async run(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += 10) await this.clock.jump(10);
  }

  /** Advances the clock until `holds` returns true, or throws after 60 s. */
  async until(holds: () => boolean): Promise<void> {
    for (let step = 0; !holds() && step < 6000; step += 1) await this.run(10);
    if (holds()) return;
    const explanations = this.instances.map(({ raft }) => raft.explain());
    throw new Error(`not reached within 60 s:\n${explanations.join("\n")}`);
  }

  async settle<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const note = (): void => {
      isSettled = true;
    };
    promise.then(note, note);
    await this.until(() => isSettled);
    return promise;
  }

  /** Simulates a crash by stopping instances without handing over their leadership or votes. */
  async crash(instances: readonly Node[] = this.instances): Promise<void> {
    await Promise.all(instances.map((instance) => instance.close()));
  }

  transport(number: number, sees?: InstanceOptions["sees"]): Transport {
    const { counts } = this;
    const inner = this.network.listen(addressOf(number));
    return {
      ...inner,
      discovery: {
        resolve: async (name) => {
          counts.lookups += 1;
          return sees?.().map(addressOf) ?? inner.discovery.resolve(name);
        },
        identify: (address) => {
          counts.handshakes += 1;
          return inner.discovery.identify(address);
        },
      },
      send: (message) => {
        if (message.type === "announcement") counts.announcements += 1;
        if (!this.isLost(message)) inner.send(message);
      },
    };
  }
}

/** Returns the conditions and incidents that an instance has reported, including their hints. */
export function reported({ events }: Pick<Instance, "events">): readonly string[] {
  return events.flatMap((event) =>
    event.type === "condition" || event.type === "incident"
      ? `${event.code}: ${event.detail}. ${event.hint}`
      : [],
  );
}

export function voterIdsOf({ raft }: Member): readonly string[] {
  return raft.currentStatus().configuration.voters.toSorted();
}

export function idsOf(instances: readonly Member[]): readonly string[] {
  return instances.map(({ id }) => id).toSorted();
}
