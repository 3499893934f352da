// A cluster in which a test decides how long each snapshot takes, and can see the pauses that the
// nodes are honouring. Timeouts are fixed at 150 to 300 ms.

import { memorySnapshotStore } from "@quorate/memory";
import { onTestFinished } from "vitest";
import { encodeJson } from "../../src/messaging/json.ts";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { type TestNode, type TestOptions, WordList } from "./cluster.ts";
import { HoldingCluster } from "./held-messages.ts";

const PAUSE_CALL_TYPE = 0x84;
const MAX_ELECTION_TIMEOUT_MS = 300;

/** Returns how much longer than usual the node currently waits for its leader or its peers. */
export function extensionOf(node: TestNode): number {
  return node.currentStatus().contactTimeoutMs - MAX_ELECTION_TIMEOUT_MS;
}

export class PausingCluster extends HoldingCluster {
  /** The callback that finishes each node's snapshot or install, once that has started. */
  readonly snapshotting = new Map<string, () => void>();
  leaderId = "";

  /** Starts the nodes and waits for a leader. `ids` lists the followers. */
  static async of(size: number, options: TestOptions = {}) {
    const cluster = new PausingCluster(size);
    onTestFinished(() => cluster.close());
    for (const id of cluster.ids) await cluster.start(id, options);
    const leaderId = await cluster.elect();
    cluster.leaderId = leaderId;
    await cluster.clock.run(100);
    const [a = "", b = "", c = "", d = ""] = cluster.ids.filter((id) => id !== leaderId);
    return { cluster, clock: cluster.clock, leaderId, leader: cluster.node(leaderId), a, b, c, d };
  }

  override async start(id: string, options: TestOptions = {}): Promise<TestNode> {
    const store = memorySnapshotStore(this.disks.get(id));
    const words = withSnapshots(new WordList(), { store, clock: this.clock });
    let hasStarted = false;
    const untilFinished = async (): Promise<void> => {
      if (hasStarted) await new Promise<void>((resolve) => this.snapshotting.set(id, resolve));
    };
    const stateMachine: typeof words = {
      snapshots: store,
      apply: (commands) => words.apply(commands),
      query: (query) => words.query(query),
      install: (snapshot) => untilFinished().then(() => words.install(snapshot)),
      persist: (position) => untilFinished().then(() => words.persist(position)),
    };
    const node = await super.start(id, { stateMachine, raft: { adaptive: false }, ...options });
    hasStarted = true;
    return node;
  }

  /** Asks for a snapshot. With nothing measured yet, the node announces a pause of 5,001 ms. */
  async beginSnapshot(id: string): Promise<void> {
    const taken = this.node(id).takeSnapshot();
    taken.catch(() => {});
    await this.clock.run(0);
  }

  async finishSnapshot(id: string): Promise<void> {
    this.snapshotting.get(id)?.();
    await this.clock.run(0);
  }

  /** Sends the leader a follower's announcement. A length of 0 ends the pause. */
  async announce(from: string, ms: unknown): Promise<void> {
    const call = Uint8Array.of(PAUSE_CALL_TYPE, ...encodeJson(ms));
    await this.clock.settle(this.node(from).peerCalls.call(this.leaderId, call, {}));
  }
}
