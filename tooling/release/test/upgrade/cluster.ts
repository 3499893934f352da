// Runs three nodes as real processes, and replaces them as docs/operate/upgrade.md describes.

import { randomBytes } from "node:crypto";
import { messageOf } from "@quorate/contracts";
import { findFreePorts } from "@quorate/testkit/ports";
import { type Command, run } from "@quorate/testkit/processes";
import { expect } from "vitest";
import type { Load } from "./load.ts";
import { NodeProcess } from "./node-process.ts";
import type { Release } from "./releases.ts";
import { patienceMs, waitFor } from "./wait-for.ts";

export type Member = {
  readonly id: string;
  readonly peer: string;
  readonly http: string;
  /** The service's client port, or the port on which an application serves its users. */
  readonly port: number;
};

export type Application = {
  readonly members: readonly Member[];
  /** The `quorate-counter` command that the operator uses. */
  readonly cli: Command;
  command(member: Member, release: Release): Command;
  /** Takes a node out of the load balancer, and resolves once its requests have finished. */
  drain?(member: Member): Promise<void>;
  /** Puts a node that has passed its readiness check into the load balancer. */
  admit?(member: Member, node: NodeProcess): Promise<void>;
};

const retainEntries = 20;

/** Options for every node. The timeouts keep a busy host from causing constant elections. */
export const settings = {
  secret: randomBytes(32).toString("hex"),
  raft: { electionTimeoutMs: [1500, 3000], heartbeatMs: 100, diskStallMs: 60_000 },
  snapshots: { retainEntries },
};

export async function threeMembers(): Promise<readonly Member[]> {
  const members: Member[] = [];
  for (const id of ["n1", "n2", "n3"]) {
    const [peer, http, port = 0] = await findFreePorts(3);
    members.push({ id, peer: `127.0.0.1:${peer}`, http: `127.0.0.1:${http}`, port });
  }
  return members;
}

export class Cluster {
  readonly #application: Application;
  readonly #running = new Map<Member, NodeProcess>();
  readonly #everStarted: NodeProcess[] = [];

  constructor(application: Application) {
    this.#application = application;
  }

  /** Runs `steps`. If they fail, adds the nodes' warnings to the error to show the cause. */
  async explainFailure(steps: () => Promise<void>): Promise<void> {
    try {
      await steps();
    } catch (cause) {
      const logs = this.#everStarted.map((node) => node.describeProblems());
      throw new Error([messageOf(cause), ...logs].join("\n\n"), { cause });
    }
  }

  async start(release: Release): Promise<void> {
    await Promise.all(this.#application.members.map((member) => this.#start(member, release)));
    await this.quorate(["members", "wait"]);
  }

  /** Sends SIGKILL to every node at once. */
  async kill(): Promise<void> {
    await Promise.all([...this.#running.values()].map((node) => node.kill()));
  }

  /**
   * Replaces one node at a time, leaving the leader until last. The first node has to catch up from
   * a snapshot, which can only come from the other release. The rest can use the log.
   */
  async rollTo(release: Release, load: Load): Promise<void> {
    const remaining = new Set(this.#application.members);
    while (remaining.size > 0) {
      const isFirst = remaining.size === this.#application.members.length;
      const member = await this.#nextOf(remaining);
      remaining.delete(member);

      await this.#application.drain?.(member);
      await this.#running.get(member)?.stop();
      await load.advance(retainEntries + 10);
      if (isFirst) await this.quorate(["snapshot", "take"], [...remaining]);
      await load.advance(5);

      const node = await this.#start(member, release);
      await this.quorate(["members", "wait"]);
      if (isFirst) await node.printed(/installed snapshot at index/);
      await load.advance(10);
    }
    // A node that was ready in a mixed cluster still has to be ready under its final leader.
    for (const [member, node] of this.#running) await waitUntilReady(member, node);
  }

  /** Restarts a single node on another release. */
  async replace(member: Member, release: Release): Promise<void> {
    await this.#running.get(member)?.stop();
    await this.#start(member, release);
    await this.quorate(["members", "wait"]);
  }

  /** Runs a CLI command against the given nodes, and resolves to its output. */
  quorate(args: readonly string[], members = this.#application.members): Promise<string> {
    const endpoints = members.map(({ http }) => `http://${http}`).join();
    const flags = ["--endpoints", endpoints, "--timeout-ms", String(patienceMs)];
    return run([...this.#application.cli, ...flags, ...args]);
  }

  async #start(member: Member, release: Release): Promise<NodeProcess> {
    const command = this.#application.command(member, release);
    const node = new NodeProcess(`"${member.id}" on ${release.name}`, command);
    this.#running.set(member, node);
    this.#everStarted.push(node);
    await waitUntilReady(member, node);
    await this.#application.admit?.(member, node);
    return node;
  }

  async #nextOf(remaining: ReadonlySet<Member>): Promise<Member> {
    for (const member of remaining) {
      const response = await fetch(`http://${member.http}/v1/status`);
      const { role } = JSON.parse(await response.text());
      if (role !== "leader") return member;
    }
    const [leader] = remaining;
    expect.assert(leader);
    return leader;
  }
}

function waitUntilReady({ http }: Member, node: NodeProcess): Promise<void> {
  const readiness = waitFor(`${node.name} to pass /readyz`, async () => {
    if (node.hasExited) return;
    const response = await fetch(`http://${http}/readyz`);
    const answer = await response.text();
    if (!response.ok) throw new Error(`it responded with ${response.status} ${answer}`);
  });
  return readiness.then(() => node.checkRunning());
}
