// A three-node test cluster whose state machines block their event loops for a configurable time.

import type { CommittedCommand } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import type { NodeEvent } from "../../src/index.ts";
import { TestCluster, type TestNode, type TestOptions, WordList, word } from "./cluster.ts";
import { EventLoop } from "./event-loop.ts";

/** How long each state machine method blocks per call, in milliseconds. */
type Costs = Record<"apply" | "query" | "snapshot" | "restore", number>;

class BlockingWords extends WordList {
  readonly #spend: (method: keyof Costs) => void;

  constructor(spend: (method: keyof Costs) => void) {
    super();
    this.#spend = spend;
  }

  override apply(batch: readonly CommittedCommand[]): readonly number[] {
    this.#spend("apply");
    return super.apply(batch);
  }

  override query(): readonly string[] {
    this.#spend("query");
    return super.query();
  }

  override snapshot(): Uint8Array {
    this.#spend("snapshot");
    return super.snapshot();
  }

  override async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    await super.restore(chunks);
    this.#spend("restore");
  }
}

export class BlockingCluster extends TestCluster {
  readonly costs: Costs = { apply: 0, query: 0, snapshot: 0, restore: 0 };
  readonly events: NodeEvent[] = [];
  /** The ID of the node that made each call to `snapshot`. */
  readonly snapshotCalls: string[] = [];

  constructor() {
    super(3);
  }

  /**
   * The events that disrupted the cluster. Every role change counts, because even a pre-vote fails
   * the node's pending requests.
   */
  get disturbances(): readonly NodeEvent[] {
    return this.events.filter(({ type }) => type === "roleChanged" || type === "steppedDown");
  }

  override start(id: string, options: TestOptions = {}): Promise<TestNode> {
    const loop = new EventLoop(this.clock);
    const store = memorySnapshotStore(this.disks.get(id));
    const spend = (method: keyof Costs): void => {
      if (method === "snapshot") this.snapshotCalls.push(id);
      loop.block(this.costs[method]);
    };
    return super.start(id, {
      clock: loop,
      transport: loop.attach(this.network.transport(id)),
      stateMachine: new BlockingWords(spend),
      compareSnapshots: false,
      onEvent: (event) => this.events.push(event),
      ...options,
      snapshots: { store, retainEntries: 0, ...options.snapshots },
    });
  }

  /** Starts all the nodes, waits for a leader and then clears the events recorded so far. */
  async begin(options: TestOptions = {}) {
    for (const id of this.ids) await this.start(id, options);
    const roles = await this.roles();
    await this.clock.run(100);
    this.events.length = 0;
    const otherId = this.ids.find((id) => id !== roles.leaderId && id !== roles.followerId) ?? "";
    return { ...roles, otherId };
  }

  /** Adds 1 MiB to the state and makes subsequent snapshots block for `ms` milliseconds. */
  async grow(leader: TestNode, ms: number): Promise<void> {
    await this.clock.settle(leader.propose(word("a".repeat(2 ** 20))));
    await this.clock.run(100);
    this.costs.snapshot = ms;
  }
}
