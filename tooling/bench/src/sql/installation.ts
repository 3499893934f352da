// The running processes of one SQL system: its applications, and the servers that they need.
import { type Ask, askForAction } from "../control-port.ts";
import { type Load, loadOf, sampleOf, type Sequence } from "../load.ts";
import type { Sample } from "../measure.ts";
import { cpuMs, withChildren } from "../processes.ts";
import { startPostgres } from "../systems/postgres.ts";
import { membersOf } from "../systems/sqlite.ts";
import { Deployment } from "../systems/system.ts";
import type { Actions, Engine } from "./application.ts";
import type { OperationName } from "./shop.ts";

export interface Calls {
  readonly operation: OperationName;
  /** The number of callers in all processes together. */
  readonly callers: number;
  readonly at: "leader" | "follower" | "all";
}

const ask: Ask<Actions> = askForAction;

export class Installation {
  readonly #applications: Deployment;
  readonly #serverPids: readonly number[];

  constructor(applications: Deployment, serverPids: readonly number[]) {
    this.#applications = applications;
    this.#serverPids = serverPids;
  }

  /** Starts a system and fills its tables. Disposing of `resources` audits and stops it. */
  static async start(
    { name, usesSources }: { readonly name: Engine["name"]; readonly usesSources: boolean },
    resources: AsyncDisposableStack,
  ): Promise<Installation> {
    const engine = name === "postgres" ? { name, ...(await startPostgres(resources)) } : { name };
    const system = membersOf("sql/application", { usesSources, engine });
    const applications = resources.use(await Deployment.start(system, name === "plain" ? 1 : 3));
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

  /** Returns the rate. The detail `cpu` includes the servers and the applications. */
  async measure({ operation, callers, at }: Calls, forMs: number): Promise<Sample> {
    const roles = await this.#applications.roles();
    const members = at === "all" ? this.#applications.members : [roles[at]];
    const plan = { operation, callers: callers / members.length, forMs };
    const pids = withChildren([...this.#applications.pids, ...this.#serverPids]);

    const cpuBeforeMs = cpuMs(pids);
    const results = await Promise.all(members.map((member) => ask(member, "load", plan)));
    const usedMs = cpuMs(pids) - cpuBeforeMs;

    const latenciesMs = results.flatMap((result) => result.latenciesMs);
    const elapsedMs = Math.max(...results.map((result) => result.elapsedMs));
    const { value, details } = sampleOf(loadOf(latenciesMs, elapsedMs));
    const longestMs = latenciesMs.reduce((longest, each) => Math.max(longest, each));
    const cpu = [(1000 * usedMs) / latenciesMs.length, "µs/call"] as const;
    return { value, details: { ...details, longest: [longestMs, "ms"], cpu } };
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
