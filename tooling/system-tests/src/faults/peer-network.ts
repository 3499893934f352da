// Proxies the traffic between nodes, so that tests can partition a node without root privileges. As
// in a real network partition, connections stay open and the data is delayed.

import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { onTestFinished } from "vitest";

type Route = { readonly proxyPort: number; readonly peerPort: number };
type Target = { readonly pid: number; readonly peerPort?: number };
type Connection = { readonly peerPort: number; readonly caller: Socket; readonly callee: Socket };

export class PeerNetwork {
  readonly #connections = new Set<Connection>();
  #target: Target | undefined;

  async addProxy(route: Route): Promise<void> {
    const server = createServer({ noDelay: true }, (caller) => this.#forward(caller, route));
    onTestFinished(() => void server.close());
    await once(server.listen(route.proxyPort, "127.0.0.1"), "listening");
  }

  cutOff(target: Target): void {
    this.#target = target;
    for (const connection of this.#connections) this.#holdIfCut(connection);
  }

  heal(): void {
    this.#target = undefined;
    for (const { caller, callee } of this.#connections) {
      caller.uncork();
      callee.uncork();
    }
  }

  #forward(caller: Socket, route: Route): void {
    const callee = connect({ host: "127.0.0.1", port: route.peerPort, noDelay: true });
    const connection = { peerPort: route.peerPort, caller, callee };
    this.#connections.add(connection);
    // Avoid `end`, which would flush a corked socket immediately. Instead, queue an empty write
    // behind the buffered data and close the socket when that write completes.
    for (const [from, to] of [
      [caller, callee],
      [callee, caller],
    ] as const) {
      from.pipe(to, { end: false });
      from.on("error", () => {});
      from.on("close", () => to.write("", () => to.destroy()));
    }
    this.#holdIfCut(connection);
  }

  #holdIfCut({ caller, callee, peerPort }: Connection): void {
    if (this.#target === undefined || caller.destroyed) return;
    if (peerPort !== this.#target.peerPort && !comesFrom(caller, this.#target.pid)) return;
    caller.cork();
    callee.cork();
  }
}

/**
 * Returns true if process `pid` opened this connection. All nodes connect from the same address, so
 * the only way to tell them apart is to look in the Linux socket table.
 */
function comesFrom({ remotePort = 0, localPort = 0 }: Socket, pid: number): boolean {
  const ports = new RegExp(`:0*${remotePort.toString(16)} \\w+:0*${localPort.toString(16)} `, "i");
  const rows = readFileSync("/proc/net/tcp", "utf8").split("\n");
  const row = rows.find((each) => ports.test(each));
  const inode = Number(row?.trim().split(/\s+/)[9]);
  const folder = `/proc/${pid}/fd`;
  try {
    const inodeOf = (name: string) => statSync(`${folder}/${name}`, { throwIfNoEntry: false })?.ino;
    return readdirSync(folder).some((name) => inodeOf(name) === inode);
  } catch {
    // The process has already exited.
    return false;
  }
}
