// A test cluster whose state machines count commands. The sums survive node restarts, as they would
// if they were stored in files.

import { text } from "node:stream/consumers";
import { memorySnapshotStore } from "@quorate/memory";
import { onTestFinished } from "vitest";
import type { NodeEvent, StateMachine } from "../../src/index.ts";
import { TestCluster, type TestNode, type TestOptions, word } from "./cluster.ts";

export type SumMachine = StateMachine<"all", readonly string[], number>;

export class SumCluster extends TestCluster {
  readonly files = new Map<string, number>();
  readonly events: NodeEvent[] = [];
  /** Returns how much each command adds on a node. Override this to make the nodes diverge. */
  amount = (_id: string): number => 1;

  constructor(size = 3) {
    super(size);
    onTestFinished(() => this.clock.settle(this.close()));
  }

  get sums(): readonly (number | undefined)[] {
    return this.ids.map((id) => this.files.get(id));
  }

  machine(id: string): SumMachine {
    const sum = () => this.files.get(id) ?? 0;
    return {
      apply: (commands) =>
        commands.map(() => {
          this.files.set(id, sum() + this.amount(id));
          return sum();
        }),
      query: () => [String(sum())],
      snapshot: () => word(String(sum())),
      restore: async (chunks) => void this.files.set(id, Number(await text(chunks))),
    };
  }

  /** Starts or restarts a node. */
  override async start(id: string, options: TestOptions = {}): Promise<TestNode> {
    await this.clock.settle(Promise.resolve(this.nodes.get(id)?.close({ handOver: false })));
    const starting = super.start(id, {
      stateMachine: this.machine(id),
      snapshots: { store: memorySnapshotStore(this.disks.get(id)) },
      onEvent: (event) => this.events.push(event),
      ...options,
    });
    return this.clock.settle(starting);
  }

  async startAll(optionsOf: (id: string) => TestOptions = () => ({})): Promise<this> {
    for (const id of this.ids) await this.start(id, optionsOf(id));
    await this.elect();
    return this;
  }

  async write(count: number): Promise<void> {
    const leader = this.node(await this.elect());
    const writes = Array.from({ length: count }, () => leader.propose(word("+")));
    await this.clock.settle(Promise.all(writes));
    await this.clock.run(100);
  }

  eventsWith(code: string): readonly NodeEvent[] {
    return this.events.filter((event) => "code" in event && event.code === code);
  }
}
