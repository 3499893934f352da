// Runs the deployment in deploy/standby on this host, changing only the addresses, paths and user.

import { randomBytes } from "node:crypto";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { provideProgram } from "@quorate/testkit/debian-package";
import { findFreePorts } from "@quorate/testkit/ports";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { Shell } from "../deploy-files/shell.ts";
import { PeerNetwork } from "../faults/peer-network.ts";
import { startForTest, startHaproxy } from "../programs.ts";

const RUNSV = { program: "runsv", path: "usr/bin/runsv", packages: ["runit"] };

export type SetUp = {
  readonly machines: readonly Machine[];
  readonly network: PeerNetwork;
  /** The load balancer's `host:port`. */
  readonly address: string;
};

/**
 * Starts three servers and a load balancer. `project` is the directory that contains `server.js`.
 */
export async function startSetUp(project: string): Promise<SetUp> {
  const network = new PeerNetwork();
  const machines: Machine[] = [];
  while (machines.length < 3) machines.push(new Machine(project, await findFreePorts(4)));
  const peers = machines.map(({ proxyPort }) => `127.0.0.1:${proxyPort}`).join();
  const secret = randomBytes(32).toString("base64");
  for (const machine of machines) {
    await network.addProxy(machine);
    await machine.start({ peers, secret });
  }
  return { machines, network, address: await startBalancer(machines) };
}

export class Machine {
  readonly port: number;
  readonly adminPort: number;
  readonly peerPort: number;
  readonly proxyPort: number;
  readonly #project: string;
  readonly #files = copyOf("deploy/standby/app");

  constructor(project: string, ports: readonly number[]) {
    this.#project = project;
    [this.port = 0, this.adminPort = 0, this.peerPort = 0, this.proxyPort = 0] = ports;
  }

  /** The application's current process ID. */
  get pid(): number {
    return Number.parseInt(this.#files.read("supervise/pid"), 10);
  }

  /** The last edit included in each successful write on this server. */
  get storedEdits(): readonly string[] {
    return this.#linesOf("stored-edits");
  }

  /**
   * The application's exit codes so far. runit reports -1 if the process was killed by a signal.
   */
  get exitCodes(): readonly number[] {
    return this.#linesOf("exit-codes").map(Number);
  }

  async start({ peers, secret }: { peers: string; secret: string }): Promise<void> {
    const files = this.#files;
    files.write("peers.secret", secret);
    files.replace("run", "/srv/app", this.#project);
    files.replace("run", "chpst -u app ", "");
    files.replace("variables", "=8101", `=${this.adminPort}`);
    files.replace("variables", "=3000", `=${this.port}`);
    files.replace("variables", /10\.0\.0\.1.*/, peers);
    files.replace("variables", /\/(var\/lib|etc\/sv)\/app/g, files.folder);
    files.replace("variables", "2020-01-01T00:00Z", new Date(Date.now() + 3_600_000).toISOString());

    files.write("stored-edits", "");
    files.write("exit-codes", "");
    files.write("finish", '#!/bin/sh\necho "$1" >> exit-codes\n');
    await run(["chmod", "+x", "finish"], { cwd: files.folder });

    const runsv = await provideProgram(RUNSV);
    startForTest([runsv.path, files.folder], {
      // Don't inherit the user's archive setting, which could point at a production bucket.
      QUORATE_ARCHIVE: undefined,
      QUORATE_DATA: undefined,
      QUORATE_LISTEN: `127.0.0.1:${this.peerPort}`,
      STORED_EDITS_FILE: join(files.folder, "stored-edits"),
    });
  }

  /** Runs a command with the server's environment variables, and returns its output. */
  run(command: string): Promise<string> {
    const script = `. "${this.#files.folder}/variables"; ${command}`;
    return run(["sh", "-c", script], { cwd: this.#project });
  }

  #linesOf(file: string): readonly string[] {
    return this.#files.read(file).split("\n").slice(0, -1);
  }
}

async function startBalancer(machines: readonly Machine[]): Promise<string> {
  const files = copyOf("deploy/standby");
  const [publicPort] = await findFreePorts(1);
  const address = `127.0.0.1:${publicPort}`;
  files.replace("haproxy.cfg", "bind :80", `bind ${address}`);
  for (const [position, { port }] of machines.entries()) {
    files.replace("haproxy.cfg", `10.0.0.${position + 1}:3000`, `127.0.0.1:${port}`);
  }
  await startHaproxy(join(files.folder, "haproxy.cfg"));
  return address;
}

function copyOf(folder: string): Shell {
  const copy = temporaryDirectory();
  cpSync(join(root, folder), copy, { recursive: true });
  return new Shell(copy);
}
