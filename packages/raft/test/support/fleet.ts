// Instances with `peers`, in virtual time on a network in memory. Instance number n
// listens at 10.0.0.n:7100.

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
  /** The addresses that DNS returns to this instance alone. */
  readonly sees?: () => readonly number[];
};

export type Instance<Node = RaftMember> = Node & {
  readonly number: number;
  readonly disk: MemoryDisk;
  readonly events: readonly NodeEvent[];
};

export const NAME = "app.internal:7100";
/** Allows bootstrapping during the whole test. */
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
  /** A message is dropped if this returns true. */
  isLost: (message: Message) => boolean = () => false;
  readonly #random = seededRandom(1);
  readonly #startMember: StartMember<Node>;

  constructor(startMember: StartMember<Node>) {
    this.#startMember = startMember;
  }

  /** Sets the DNS response. */
  publish(numbers: readonly number[]): void {
    this.network.dns.set(NAME, numbers.map(addressOf));
  }

  /** Defaults: an empty disk, the DNS name, three voters and the permission to bootstrap. */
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

  /** Publishes and starts the instances 1, 2 and 3, and waits until they are ready. */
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

  /** Makes a write at each instance. Returns the numbers of those that acknowledge it. */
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

  /** The ids of all clusters whose data any instance has had. */
  get clusterIds(): readonly string[] {
    return [...new Set(this.instances.flatMap(({ raft }) => raft.clusterId ?? []))];
  }

  async run(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += 10) await this.clock.jump(10);
  }

  /** Lets time pass until the condition holds, for at most 60 s. */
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

  /** Stops instances without a transfer of leadership or votes. */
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

/** Returns the warnings that an instance has reported, each with its hint. */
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
