// A two-node test cluster whose witness is an in-memory bucket that tests can inject faults into.

import { type Archive, fullCodeOf } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { onTestFinished } from "vitest";
import { keyOf } from "../../src/archive/format/keys.ts";
import { healthOf } from "../../src/index.ts";
import { addressOf, Fleet, type Instance, type InstanceOptions } from "./fleet.ts";
import { startMember } from "./member.ts";

export type BucketCall = {
  /** The number of the instance making the call. */
  readonly number: number;
  readonly action: "put" | "list" | "delete";
  readonly key: string;
};

export class Pair extends Fleet {
  readonly objects = new Map<string, Uint8Array>();
  /** Runs before each bucket call takes effect. Throw to fail the call, or wait to delay it. */
  before: (call: BucketCall) => void | Promise<void> = () => {};

  constructor() {
    super(startMember);
    onTestFinished(() => this.crash());
  }

  /** Starts instances 1 and 2, and returns the leader and follower once the pair can fail over. */
  async form(optionsOf?: (number: number) => InstanceOptions): Promise<[Instance, Instance]> {
    await this.start(1, optionsOf?.(1));
    await this.start(2, optionsOf?.(2));
    return this.whole();
  }

  override start(number: number, options: InstanceOptions = {}): Promise<Instance> {
    const place = { peers: [1, 2].map(addressOf), voters: undefined };
    const archive = this.#archiveOf(number);
    return super.start(number, {
      ...place,
      archive,
      archiveKey: "none",
      witness: true,
      ...options,
    });
  }

  restart(
    { number, disk }: Pick<Instance, "number" | "disk">,
    options: InstanceOptions = {},
  ): Promise<Instance> {
    return this.start(number, { disk, ...options });
  }

  /** Simulates a crash by stopping instances without a final upload to the archive. */
  override async crash(instances: readonly Instance[] = this.instances): Promise<void> {
    await Promise.all(instances.map(({ raft }) => raft.close({ timeoutMs: 0 })));
  }

  /** Waits until the cluster can tolerate one failure, then returns the leader and a follower. */
  whole(): Promise<[Instance, Instance]> {
    return this.rolesWhen((instance) => healthOf(instance).tolerates === 1);
  }

  /**
   * Waits until a running instance satisfies `holds`, then returns it and another running instance.
   */
  async rolesWhen(holds: (instance: Instance) => boolean): Promise<[Instance, Instance]> {
    const running = this.instances.filter(({ hasStopped }) => !hasStopped);
    await this.until(() => running.some(holds));
    const found = running.find(holds);
    const other = running.find((instance) => instance !== found);
    if (found === undefined || other === undefined) throw new Error("only one instance runs");
    return [found, other];
  }

  /** Makes a write, and waits until it's in the archive. */
  async archiveHit(leader: Instance): Promise<void> {
    await this.settle(leader.hit());
    await this.until(() => this.archivedIndex === leader.raft.currentStatus().lastIndex);
  }

  get archivedIndex(): number {
    const indexes = [...this.objects.keys()].map((key) => /\/log\/(\d+)/.exec(key)?.[1] ?? 0);
    return Math.max(...indexes.map(Number));
  }

  /** Adds a segment that ends at `index`, as if another process had uploaded it. */
  addSegment(clusterId: string, index: number): void {
    const writer = { term: 1, inheritedIndex: 0, id: "other" };
    const times = { firstMs: 0, lastMs: 0, elapsedMs: 0 };
    const key = keyOf({ clusterId, folder: "log", index, firstIndex: index, writer, ...times });
    this.objects.set(key, new Uint8Array(0));
  }

  set isBucketDown(isDown: boolean) {
    this.before = () => (isDown ? Promise.reject(new Error("connection refused")) : undefined);
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.schedule(this.clock.now() + ms, resolve));
  }

  /**
   * The kind of each witness object in the bucket, such as `open` or `process`, in sorted order.
   */
  get kinds(): readonly string[] {
    const keys = [...this.objects.keys()].filter((key) => key.startsWith("witness/"));
    return keys.map((key) => /\/([a-z]+)[^/]*$/.exec(key)?.[1] ?? key).toSorted();
  }

  #archiveOf(number: number): Archive {
    const archive = memoryArchive(this.objects);
    const before = (action: BucketCall["action"], key: string) =>
      this.before({ number, action, key });
    return {
      ...archive,
      async put(key, chunks, options) {
        await before("put", key);
        await archive.put(key, chunks, options);
      },
      async *list(folder, options) {
        await before("list", folder);
        yield* archive.list(folder, options);
      },
      async delete(key) {
        await before("delete", key);
        await archive.delete(key);
      },
    };
  }
}

export function hasLed({ events }: Instance): boolean {
  return events.some(({ type }) => type === "electionWon");
}

export function ticketOf({ raft }: Instance): string | undefined {
  return raft.currentStatus().configuration.ticket;
}

/** Returns an instance's active conditions, formatted as `CODE/reason`. */
export function codesOf({ raft }: Instance): readonly string[] {
  return raft.currentStatus().conditions.map((condition) => fullCodeOf(condition));
}
