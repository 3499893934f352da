// A cluster of three members, each in a process of its own. A test can replace any member with
// another release of the application.

import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished } from "vitest";
import { MemberProcess } from "../members/member-process.ts";
import type { ReleaseProcess } from "./member.ts";
import type { Release } from "./releases.ts";

export const ids = ["a", "b", "c"] as const;
export type Id = (typeof ids)[number];

type Machine = { readonly flags?: readonly string[]; readonly processBytes?: number };

export class Cluster {
  /** Every process that was started, oldest first. */
  readonly processes: ReleaseProcess[] = [];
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
    const directory = temporaryDirectory();
    const cluster = new Cluster(await findFreePorts(ids.length), directory, machine);
    onTestFinished(async () => {
      await Promise.all(cluster.processes.map((each) => each.kill()));
    });
    await Promise.all(ids.map((id) => cluster.launch(id, release)));
    return cluster;
  }

  /** The ids of the members whose process has ended without `stop` or `kill`. */
  get deaths(): string[] {
    return this.processes.filter(({ hasDied }) => hasDied).map((each) => each.id);
  }

  member(id: Id): ReleaseProcess {
    const member = this.processes.findLast((each) => each.id === id);
    if (member === undefined) throw new Error(`${id} was not started`);
    return member;
  }

  /** Starts a member, and waits until it is ready. */
  async launch(id: Id, release: Release): Promise<void> {
    const { flags = [], processBytes } = this.#machine;
    const directory = join(this.#directory, id);
    const settings = { id, members: this.#members, directory, release, processBytes };
    const program = new URL("member.ts", import.meta.url);
    const member: ReleaseProcess = new MemberProcess({ id, program, settings, flags });
    this.processes.push(member);
    await member.call("ready");
  }

  /** Closes the node and then ends the process, as a graceful deploy does. */
  async stop(id: Id): Promise<void> {
    const member = this.member(id);
    member.isWanted = false;
    await member.call("close");
    await member.kill();
  }

  /** Replaces one member after the other. */
  async deploy(release: Release, members: readonly Id[] = ids): Promise<void> {
    for (const id of members) {
      await this.stop(id);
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
      await Promise.allSettled(ids.map((each) => this.member(each).call("transferTo", id)));
      const { role } = await this.member(id).call("status");
      return role === "leader" ? true : undefined;
    });
  }

  /** Waits until all members hold the same records. */
  async converge(): Promise<void> {
    await until({ what: "equal hashes", withinMs: 60_000 }, async () => {
      const statuses = await Promise.all(ids.map((id) => this.member(id).call("status")));
      return new Set(statuses.map(({ hash }) => hash)).size === 1 ? true : undefined;
    });
  }
}
