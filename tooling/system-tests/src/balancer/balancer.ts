// Runs HAProxy as a TCP load balancer that sends each new connection to the next node.
//
// It deliberately doesn't run health checks, so requests keep reaching nodes that are paused or
// partitioned. Those are the nodes most likely to serve a stale read or report the wrong outcome.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { Cluster } from "@quorate/demo/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { startHaproxy } from "../programs.ts";

const PROXIES = ["http", "client"];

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
  static async start({ members }: Cluster): Promise<Balancer> {
    const balancer = new Balancer(await findFreePorts(3));
    const file = join(temporaryDirectory(), "haproxy.cfg");
    writeFileSync(file, balancer.#configFor(members));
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

  #configFor(members: Cluster["members"]): string {
    const hostOf = (url: string) => new URL(url).host;
    return [
      "global",
      `  stats socket 127.0.0.1:${this.#adminPort} level admin`,
      "defaults",
      "  mode tcp",
      "  balance roundrobin",
      // Try the next node if one refuses the connection.
      "  option redispatch 1",
      "  timeout connect 2s",
      "  timeout client 60s",
      "  timeout server 60s",
      "listen http",
      `  bind ${hostOf(this.url)}`,
      ...members.map(({ id, url }) => `  server ${id} ${hostOf(url)}`),
      "listen client",
      `  bind ${hostOf(this.clientUrl)}`,
      ...members.map(({ id, clientUrl }) => `  server ${id} ${hostOf(clientUrl)}`),
      "",
    ].join("\n");
  }
}
