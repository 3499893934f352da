// A three-node cluster in which a test can hold back selected messages and deliver them later.

import type { Message } from "@quorate/contracts";
import { onTestFinished } from "vitest";
import { TestCluster, type TestNode, type TestOptions } from "./cluster.ts";

export class HoldingCluster extends TestCluster {
  mustHold: (message: Message) => boolean = () => false;
  /** Every message takes this long to arrive. */
  latencyMs = 0;
  readonly #held: (() => void)[] = [];

  /** Starts the cluster, and waits until every node is ready. */
  static async ready(options: TestOptions = {}) {
    const cluster = new HoldingCluster(3);
    onTestFinished(() => cluster.close());
    for (const id of cluster.ids) await cluster.start(id, options);
    const roles = await cluster.roles();
    const otherId =
      cluster.ids.find((id) => id !== roles.leaderId && id !== roles.followerId) ?? "";
    await cluster.clock.run(100);
    return { cluster, ...roles, otherId, other: cluster.node(otherId) };
  }

  override start(id: string, options: TestOptions = {}): Promise<TestNode> {
    const transport = this.network.transport(id);
    const send = transport.send.bind(transport);
    transport.send = (message) => {
      const deliver = () => send(message);
      if (this.mustHold(message)) this.#held.push(deliver);
      else if (this.latencyMs === 0) deliver();
      else this.clock.schedule(this.clock.now() + this.latencyMs, deliver);
    };
    return super.start(id, { transport, ...options });
  }

  /** Delivers the held messages, and stops holding new ones. */
  async sendHeld(): Promise<void> {
    this.mustHold = () => false;
    for (const deliver of this.#held.splice(0)) deliver();
    await this.clock.run(100);
  }

  /** Returns every committed word, as seen by the given node. */
  async words(id: string): Promise<readonly string[]> {
    const { result } = await this.clock.settle(this.node(id).query("all", { forward: true }));
    return result;
  }
}
