// Runs three counter service processes that clients can only reach through a load balancer, because
// none of the addresses that the nodes advertise are reachable.

import assert from "node:assert/strict";
import { ask, Cluster, Observer, testedCommand } from "@quorate/demo/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { findFreePorts } from "@quorate/testkit/ports";
import { onTestFailed, onTestFinished } from "vitest";
import { PeerNetwork } from "../faults/peer-network.ts";
import { Balancer, type BalancerOptions } from "./balancer.ts";

/**
 * Each node is unreachable in a different way. The first host refuses connections, the second isn't
 * routable (RFC 5737), and the third doesn't resolve (RFC 2606).
 */
const ADVERTISED_HOSTS = ["127.0.0.2", "192.0.2.1", "quorate.invalid"];

export type Fault = "kill" | "pause" | "partition";

export class HiddenCluster {
  readonly nodes: Cluster;
  readonly balancer: Balancer;
  /** Fetches each node's status directly, bypassing the load balancer. */
  readonly observer: Observer;
  readonly #network = new PeerNetwork();

  private constructor(nodes: Cluster, balancer: Balancer) {
    this.nodes = nodes;
    this.balancer = balancer;
    this.observer = new Observer(nodes);
  }

  /** Resolves once every node is ready. The test fails if a node exits unexpectedly. */
  static async start(options: BalancerOptions = {}, config: object = {}): Promise<HiddenCluster> {
    const crashes: string[] = [];
    const nodes = await Cluster.create({
      command: testedCommand,
      nodes: 3,
      transport: "tcp",
      storage: "file",
      onFailure: (message) => crashes.push(message),
    });
    onTestFinished(async () => {
      await nodes.close();
      assert.deepEqual(crashes, []);
    });
    onTestFailed(() => {
      for (const id of nodes.ids) console.error(nodes.process(id)?.output);
    });

    const cluster = new HiddenCluster(nodes, await Balancer.start(nodes, options));
    await cluster.#configure(config);
    await nodes.startAll();
    await cluster.ready();
    await cluster.balancer.ready();
    return cluster;
  }

  /** Waits until every node passes its readiness check. */
  async ready(): Promise<void> {
    for (const url of this.nodes.urls) {
      await eventually(async () => assert.equal((await ask(url, "/readyz")).status, 200));
    }
  }

  /** Injects a fault and returns a function that repairs it. */
  async inject(fault: Fault, id: string): Promise<() => unknown> {
    const { nodes } = this;
    switch (fault) {
      case "kill":
        await nodes.kill(id);
        return () => nodes.start(id);
      case "pause":
        nodes.pause(id);
        return () => nodes.resume(id);
      case "partition": {
        const pid = nodes.process(id)?.pid ?? assert.fail(`node "${id}" isn't running`);
        this.#network.cutOff({ pid, peerPort: portOf(nodes.member(id).peer) });
        return () => this.#network.heal();
      }
    }
  }

  /** Advertises unreachable addresses to clients, and routes peer traffic through the proxies. */
  async #configure(config: object): Promise<void> {
    const members: Record<string, object> = {};
    for (const [position, { id, peer }] of this.nodes.members.entries()) {
      const [proxyPort = 0, httpPort, clientPort] = await findFreePorts(3);
      await this.#network.addProxy({ proxyPort, peerPort: portOf(peer) });
      const host = ADVERTISED_HOSTS[position];
      members[id] = {
        peer: `127.0.0.1:${proxyPort}`,
        http: `${host}:${httpPort}`,
        client: `${host}:${clientPort}`,
      };
    }
    for (const { id, peer, url, clientUrl } of this.nodes.members) {
      const listen = { peer, http: new URL(url).host, client: new URL(clientUrl).host };
      this.nodes.configure(id, { ...config, members, listen, access: "open" });
    }
  }
}

function portOf(address: string): number {
  return Number(address.split(":")[1]);
}
