// Runs HAProxy with the configuration from the load balancer guide.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { Cluster } from "@quorate/demo/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { step } from "../deploy-files/steps.ts";
import { startHaproxy } from "../programs.ts";

const PROXIES = ["http", "client"];

export type BalancerOptions = {
  /**
   * A feature to leave out of the balancer's config. Omitting health checks makes a test stricter,
   * because the balancer keeps sending requests to paused and partitioned nodes. Those nodes are
   * the most likely to serve a stale read or report the wrong outcome for a write.
   */
  readonly omits?: "health checks" | "retries";
};

export class Balancer {
  /** The base URL of the HTTP API. */
  readonly url: string;
  /** The URL of the client port. */
  readonly clientUrl: string;
  readonly #adminPort: number;

  private constructor([httpPort, clientPort, adminPort = 0]: readonly number[]) {
    this.url = `http://127.0.0.1:${httpPort}`;
    this.clientUrl = `tcp://127.0.0.1:${clientPort}`;
    this.#adminPort = adminPort;
  }

  /** Resolves once HAProxy is accepting connections. */
  static async start({ members }: Cluster, options: BalancerOptions): Promise<Balancer> {
    const balancer = new Balancer(await findFreePorts(3));
    const file = join(temporaryDirectory(), "haproxy.cfg");
    writeFileSync(file, balancer.#configFor(members, options));
    await startHaproxy(file);
    await eventually(async () => assert.match(await balancer.#run("show info"), /HAProxy/));
    return balancer;
  }

  /** Stops sending connections to a node, and closes the ones that it already has. */
  async exclude(id: string): Promise<void> {
    for (const proxy of PROXIES) {
      assert.equal(await this.#run(`disable server ${proxy}/${id}`), "");
      assert.equal(await this.#run(`shutdown sessions server ${proxy}/${id}`), "");
    }
  }

  /** Waits until HAProxy considers every node healthy. */
  async ready(): Promise<void> {
    await eventually(async () => assert.doesNotMatch(await this.#run("show stat"), /,DOWN/));
  }

  async include(id: string): Promise<void> {
    for (const proxy of PROXIES) assert.equal(await this.#run(`enable server ${proxy}/${id}`), "");
  }

  /** Runs a command through HAProxy's runtime API and returns the output. */
  async #run(command: string): Promise<string> {
    const socket = connect(this.#adminPort, "127.0.0.1");
    socket.write(`${command}\n`);
    const output = await text(socket);
    return output.trim();
  }

  #configFor(members: Cluster["members"], { omits }: BalancerOptions): string {
    const hostOf = (url: string) => new URL(url).host;
    const replacements: Record<string, string> = {
      "bind :8101": `bind ${hostOf(this.url)}`,
      "bind :8201": `bind ${hostOf(this.clientUrl)}`,
    };
    for (const [position, { id, url, clientUrl }] of members.entries()) {
      const server = `n${position + 1} 10.0.0.${position + 1}`;
      replacements[`${server}:8101`] = `${id} ${hostOf(url)}`;
      replacements[`${server}:8201 port 8101`] =
        `${id} ${hostOf(clientUrl)} port ${new URL(url).port}`;
    }
    if (omits === "health checks") replacements["default-server check"] = "default-server";
    if (omits === "retries") replacements["retries 3"] = "retries 0";
    const config = step("docs/deploy/configuration.md", "listen http", replacements);
    return `global\n  stats socket 127.0.0.1:${this.#adminPort} level admin\n${config}\n`;
  }
}
