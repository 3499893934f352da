// A three-member cluster in which each member runs in its own process, so that a test can switch
// any member to a different release of the application.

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
  /** Every process started so far, oldest first. */
  readonly processes: ReleaseProcess[] = [];
  readonly #members: Readonly<Record<string, string>>;
  readonly #directory: string;
  readonly #machine: Machine;

  constructor(ports: readonly number[], directory: string, machine: Machine) {
    this.#members = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${ports[at]}`]));
    this.#directory = directory;
    this.#machine = machine;
  }

  /** Starts a cluster, which is shut down when the test ends. */
  static async start(release: Release, machine: Machine = {}): Promise<Cluster> {
    const directory = temporaryDirectory();
    const cluster = new Cluster(await findFreePorts(ids.length), directory, machine);
    onTestFinished(async () => {
      await Promise.all(cluster.processes.map((each) => each.kill()));
    });
    await Promise.all(ids.map((id) => cluster.launch(id, release)));
    return cluster;
  }

  /** The IDs of members whose process exited without `stop` or `kill` being called. */
  get deaths(): string[] {
    return this.processes.filter(({ hasDied }) => hasDied).map((each) => each.id);
  }

  member(id: Id): ReleaseProcess {
    const member = this.processes.findLast((each) => each.id === id);
    if (member === undefined) throw new Error(`member "${id}" was never started`);
    return member;
  }

  /** Starts a member and waits until it's ready. */
  async launch(id: Id, release: Release): Promise<void> {
    const { flags = [], processBytes } = this.#machine;
    const directory = join(this.#directory, id);
    const settings = { id, members: this.#members, directory, release, processBytes };
    const program = new URL("member.ts", import.meta.url);
    const member: ReleaseProcess = new MemberProcess({ id, program, settings, flags });
    this.processes.push(member);
    await member.call("ready");
  }

  /** Closes the node before killing its process, to simulate a graceful shutdown. */
  async stop(id: Id): Promise<void> {
    const member = this.member(id);
    member.isWanted = false;
    await member.call("close");
    await member.kill();
  }

  /** Performs a rolling deployment, replacing one member at a time. */
  async deploy(release: Release, members: readonly Id[] = ids): Promise<void> {
    for (const id of members) {
      await this.stop(id);
      await this.launch(id, release);
    }
  }

  /** Stops every member before restarting any, so that the state has to be recovered from disk. */
  async restartAll(release: Release): Promise<void> {
    await Promise.all(ids.map((id) => this.member(id).kill()));
    await Promise.all(ids.map((id) => this.launch(id, release)));
  }

  async elect(id: Id): Promise<void> {
    await until({ what: `"${id}" to become leader`, withinMs: 60_000 }, async () => {
      // Ask every member and ignore failures, since only the current leader will accept the
      // request.
      await Promise.allSettled(ids.map((each) => this.member(each).call("transferTo", id)));
      const { role } = await this.member(id).call("status");
      return role === "leader" ? true : undefined;
    });
  }

  /** Waits until all members have identical state. */
  async converge(): Promise<void> {
    await until({ what: "the members' state hashes to match", withinMs: 60_000 }, async () => {
      const statuses = await Promise.all(ids.map((id) => this.member(id).call("status")));
      return new Set(statuses.map(({ hash }) => hash)).size === 1 ? true : undefined;
    });
  }
}
