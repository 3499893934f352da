// Manages the processes for one SQL system under test: the applications and any database servers
// they need.
import { setTimeout as delay } from "node:timers/promises";
import { acrossSnapshot, PATIENCE } from "../across-snapshot.ts";
import { type Ask, askForAction } from "../control-port.ts";
import { type Load, loadOf, longestMsOf, sampleOf, type Sequence } from "../load.ts";
import { type Sample, SAMPLE_LENGTH } from "../measure.ts";
import { cpuMs, withChildren } from "../processes.ts";
import { startPostgres } from "../systems/postgres.ts";
import { membersOf } from "../systems/sqlite.ts";
import { Deployment, type Member, type Roles, type System } from "../systems/system.ts";
import { importedRows, pacedWrites } from "../workloads.ts";
import type { Actions, Engine } from "./application.ts";
import type { OperationName, ReadOptions } from "./shop.ts";

export interface Calls {
  readonly operation: OperationName;
  /** The total number of concurrent callers across all processes. */
  readonly callers: number;
  readonly at: "leader" | "follower" | "all";
  /** How long each caller waits between operations. */
  readonly pauseMs?: number;
  /** A background workload that runs at the same time but isn't measured. */
  readonly beside?: Calls;
}

interface Setup {
  readonly name: Engine["name"];
  /** The number of application processes. Defaults to 3, but plain SQLite always uses one. */
  readonly nodes?: number;
  readonly reads?: ReadOptions;
}

const ask: Ask<Actions> = askForAction;

const request = (member: Member) => ask(member, "takeSnapshot");
const snapshotsOf: Partial<Record<Engine["name"], Pick<System, "snapshots">>> = {
  quorate: { snapshots: { directoryOf: ({ id }) => id, request } },
  driver: { snapshots: { directoryOf: ({ id }) => `${id}.db.quorate`, request } },
};
const readOnly: ReadonlySet<OperationName> = new Set(["read", "view"]);

export class Installation {
  readonly #applications: Deployment;
  readonly #serverPids: readonly number[];

  constructor(applications: Deployment, serverPids: readonly number[]) {
    this.#applications = applications;
    this.#serverPids = serverPids;
  }

  /**
   * Starts a system and populates its tables. When `resources` is disposed, the system's data is
   * audited and its processes are stopped.
   */
  static async start(
    { name, nodes = 3, reads = {} }: Setup,
    resources: AsyncDisposableStack,
  ): Promise<Installation> {
    const engine =
      name === "postgres" ? { name, ...(await startPostgres(resources)) } : { name, reads };
    const members = membersOf("sql/application", { engine });
    const system = { ...members, ...snapshotsOf[name] };
    const applications = resources.use(
      await Deployment.start(system, name === "plain" ? 1 : nodes),
    );
    const { leader } = await applications.roles();
    await ask(leader, "createTables");
    for (const member of applications.members) await ask(member, "catchUp");
    const installation = new Installation(
      applications,
      engine.name === "postgres" ? engine.pids : [],
    );
    resources.defer(() => installation.#audit());
    return installation;
  }

  async insertOneByOne(sequence: Sequence): Promise<Load> {
    const { leader } = await this.#applications.roles();
    return ask(leader, "insertOneByOne", sequence);
  }

  insertPaced(sampleMs: number): Promise<Load> {
    return this.#acrossSnapshot(() => this.insertOneByOne(pacedWrites(sampleMs)), sampleMs);
  }

  /**
   * Runs an import repeatedly and returns the mean duration, because the median would hide the cost
   * of the checkpoint.
   */
  async importOrders(at: "leader" | "follower", sampleMs: number): Promise<number> {
    const roles = await this.#applications.roles();
    const plan = { rows: importedRows(sampleMs), forMs: SAMPLE_LENGTH * sampleMs };
    const run = () => ask(roles[at], "importOrders", plan);
    const { perSecond } = await this.#acrossSnapshot(run, sampleMs);
    return 1000 / perSecond;
  }

  async run(calls: Calls, sampleMs: number): Promise<Load> {
    const roles = await this.#applications.roles();
    const run = () => this.#run(calls, roles, SAMPLE_LENGTH * sampleMs);
    return readOnly.has(calls.operation) ? run() : this.#acrossSnapshot(run, sampleMs);
  }

  /**
   * Measures throughput. The `cpu` detail covers both the database servers and the applications.
   */
  async measure(calls: Calls, sampleMs: number): Promise<Sample> {
    const pids = withChildren([...this.#applications.pids, ...this.#serverPids]);

    const cpuBeforeMs = cpuMs(pids);
    const load = await this.run(calls, sampleMs);
    const usedMs = cpuMs(pids) - cpuBeforeMs;

    const { value, details } = sampleOf(load);
    const cpu = [(1000 * usedMs) / load.completed, "µs/call"] as const;
    return { value, details: { ...details, longest: [longestMsOf(load), "ms"], cpu } };
  }

  /**
   * Freezes a follower for the middle half of the run, and returns the worst-case latency in ms.
   */
  async longestWithPausedFollower(calls: Calls, forMs: number): Promise<number> {
    const roles = await this.#applications.roles();
    const pause = async (): Promise<void> => {
      await delay(forMs / 4);
      await this.#applications.signal(roles.follower, "SIGSTOP");
      await delay(forMs / 2);
      await this.#applications.signal(roles.follower, "SIGCONT");
    };
    const [load] = await Promise.all([this.#run(calls, roles, forMs), pause()]);
    return longestMsOf(load);
  }

  #acrossSnapshot(run: () => Promise<Load>, sampleMs: number): Promise<Load> {
    return acrossSnapshot(run, this.#applications.snapshots, PATIENCE * sampleMs);
  }

  async #run(calls: Calls, roles: Roles, forMs: number): Promise<Load> {
    const { operation, callers, at, pauseMs, beside } = calls;
    const members = at === "all" ? this.#applications.members : [roles[at]];
    const plan = { operation, callers: callers / members.length, forMs, pauseMs };
    const [results] = await Promise.all([
      Promise.all(members.map((member) => ask(member, "load", plan))),
      beside && this.#run(beside, roles, forMs),
    ]);

    const latenciesMs = results.flatMap((result) => result.latenciesMs);
    const elapsedMs = Math.max(...results.map((result) => result.elapsedMs));
    return loadOf(latenciesMs, elapsedMs);
  }

  async #audit(): Promise<void> {
    const { members } = this.#applications;
    const total = { orders: 0, transfers: 0 };
    for (const member of members) {
      const { orders, transfers } = await ask(member, "written");
      total.orders += orders;
      total.transfers += transfers;
    }
    await Promise.all(members.map((member) => ask(member, "audit", total)));
  }
}
