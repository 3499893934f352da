// A cluster in virtual time whose nodes run in standby mode.

import type { Database } from "@quorate/sqlite";
import { type MemberOptions, runUntil, VirtualCluster } from "@quorate/sqlite/fixtures";
import type { ActiveRole } from "../../src/node-thread/active-role.ts";
import { Standby } from "../../src/node-thread/standby.ts";

/** One run of the application. */
export type Instance = {
  readonly id: string;
  readonly database: Database;
  readonly standby: Standby;
  readonly lines: string[];
  /** How many times the node has asked to be restarted. */
  losses: number;
};

export type ActiveInstance = Instance & { readonly role: ActiveRole };

export const SCHEMA = ["create table t (a)"];

export class StandbyCluster extends VirtualCluster {
  readonly instances: Instance[] = [];
  /** Set this to simulate an application with a call or a transaction in progress. */
  isBusy = false;

  /** Starts three nodes with a database, but no application. */
  static async startNodes(options: MemberOptions = {}): Promise<StandbyCluster> {
    const cluster = new StandbyCluster({ timeoutMs: 120_000, ...options });
    await cluster.settle(Promise.all(["a", "b", "c"].map((id) => cluster.start(id))));
    await cluster.settle(cluster.leader.migrate(SCHEMA));
    return cluster;
  }

  /** The IDs of the nodes on which the application is running. */
  get activeIds(): string[] {
    return this.instances.filter(isRunning).map(({ id }) => id);
  }

  startApplication(database: Database): Instance {
    const lines: string[] = [];
    const standby = new Standby({
      database,
      print: (line) => lines.push(line),
      isBusy: () => this.isBusy,
      onLost: () => (instance.losses += 1),
    });
    standby.active.catch(() => {});
    const instance = { id: database.node.id, database, standby, lines, losses: 0 };
    this.instances.push(instance);
    return instance;
  }

  /** Starts the application on every node, and waits until one instance is active. */
  startApplications(): Promise<ActiveInstance> {
    for (const database of this.running.values()) this.startApplication(database);
    return this.untilActive();
  }

  /** Lets time pass until an instance other than `old` is active. */
  async untilActive(old?: Instance): Promise<ActiveInstance> {
    const find = () =>
      this.instances.find((each) => each.standby !== old?.standby && isRunning(each));
    await runUntil(this, () => find() !== undefined);
    const instance = find() as Instance;
    return Object.assign(instance, { role: await instance.standby.active });
  }

  /** Returns how much virtual time `action` takes. */
  async msOf(action: () => Promise<unknown>): Promise<number> {
    const startMs = this.clock.now();
    await action();
    return this.clock.now() - startMs;
  }
}

function isRunning({ standby, database, losses }: Instance): boolean {
  return standby.role !== undefined && losses === 0 && !database.signal.aborted;
}
