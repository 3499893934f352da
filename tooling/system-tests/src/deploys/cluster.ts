// A cluster of three members, each in a process of its own. A test can replace any member with
// another release of the application.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { onTestFinished } from "vitest";
import { MemberProcess } from "./member-process.ts";
import type { Release } from "./releases.ts";

export const ids = ["a", "b", "c"] as const;
export type Id = (typeof ids)[number];

type Machine = { readonly flags?: readonly string[]; readonly processBytes?: number };

export class Cluster {
  /** Every process that was started, oldest first. */
  readonly processes: MemberProcess[] = [];
  readonly #members: Readonly<Record<string, string>>;
  readonly #directory: string;
  readonly #machine: Machine;

  constructor(ports: readonly number[], directory: string, machine: Machine) {
    this.#members = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${ports[at]}`]));
    this.#directory = directory;
    this.#machine = machine;
  }

  /** Starts a cluster that ends with the test. */
  static async start(release: Release, machine: Machine = {}): Promise<Cluster> {
    const directory = await mkdtemp(join(tmpdir(), "quorate-deployment-"));
    const cluster = new Cluster(await findFreePorts(ids.length), directory, machine);
    onTestFinished(async () => {
      await Promise.all(cluster.processes.map((each) => each.kill()));
      await rm(directory, { recursive: true });
    });
    await Promise.all(ids.map((id) => cluster.launch(id, release)));
    return cluster;
  }

  /** The ids of the members whose process has ended without `stop` or `kill`. */
  get deaths(): string[] {
    return this.processes.filter(({ hasDied }) => hasDied).map(({ setup }) => setup.id);
  }

  member(id: Id): MemberProcess {
    const member = this.processes.findLast(({ setup }) => setup.id === id);
    if (member === undefined) throw new Error(`${id} was not started`);
    return member;
  }

  /** Starts a member, and waits until it is ready. */
  async launch(id: Id, release: Release): Promise<void> {
    const { flags = [], processBytes } = this.#machine;
    const directory = join(this.#directory, id);
    const setup = { id, members: this.#members, directory, release, processBytes };
    const member = new MemberProcess(setup, flags);
    this.processes.push(member);
    await member.ask("ready");
  }

  /** Replaces one member after the other. */
  async deploy(release: Release, members: readonly Id[] = ids): Promise<void> {
    for (const id of members) {
      await this.member(id).stop();
      await this.launch(id, release);
    }
  }

  /** Stops all members before it starts any, so that the state comes from the files alone. */
  async restartAll(release: Release): Promise<void> {
    await Promise.all(ids.map((id) => this.member(id).kill()));
    await Promise.all(ids.map((id) => this.launch(id, release)));
  }

  async elect(id: Id): Promise<void> {
    await until({ what: `${id} to lead`, withinMs: 60_000 }, async () => {
      // Only the leader accepts the request.
      await Promise.allSettled(ids.map((each) => this.member(each).ask("transferTo", id)));
      const { role } = await this.member(id).ask("status");
      return role === "leader" ? true : undefined;
    });
  }

  /** Waits until all members hold the same records. */
  async converge(): Promise<void> {
    await until({ what: "equal hashes", withinMs: 60_000 }, async () => {
      const statuses = await Promise.all(ids.map((id) => this.member(id).ask("status")));
      return new Set(statuses.map(({ hash }) => hash)).size === 1 ? true : undefined;
    });
  }
}
