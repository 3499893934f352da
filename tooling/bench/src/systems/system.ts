// Defines the interface for a system under test (such as Quorate, etcd or Redis), and manages the
// system's server processes on the local host.
import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { cleanUp, temporaryFolder } from "@quorate/testkit/clean-up";
import { findFreePorts } from "@quorate/testkit/ports";
import type { Program } from "@quorate/testkit/programs";
import type { Snapshots } from "../across-snapshot.ts";
import type { Benchmark, ForeignName, Sampler } from "../measure.ts";
import { foreignProgram } from "../foreign-programs.ts";
import { cpuMs } from "../processes.ts";
import { latestSnapshotIn } from "./snapshots.ts";

export const smallValue: string = "v".repeat(128);
export const largeValue: string = "v".repeat(512 * 1024);

/** A server and the ports it listens on at 127.0.0.1. */
export type Member = {
  readonly id: string;
  readonly peer: number;
  readonly http: number;
  readonly client: number;
};

export interface Roles {
  readonly leader: Member;
  /** The first follower in the member list. */
  readonly follower: Member;
  readonly term: number;
}

/**
 * A set of client connections to a system. Callers are numbered and distributed evenly across the
 * connections.
 */
export interface Store extends Disposable {
  /** Writes a value, and resolves once the write has been acknowledged. */
  readonly put: (caller: number, key: string, value: string) => Promise<unknown>;
}

export interface System<S extends Store = Store> {
  /** The name of the server binary, if it's a third-party program. */
  readonly program?: ForeignName;
  /**
   * Returns the command line for a server that will run in `directory`. If `program` is set,
   * returns only the arguments.
   */
  readonly command: (
    member: Member,
    members: readonly Member[],
    directory: string,
  ) => readonly string[];
  /** Returns a server's role and term. Rejects if the server doesn't respond. */
  readonly status: (
    member: Member,
  ) => Promise<{ readonly isLeader: boolean; readonly term: number }>;
  readonly connect: (
    first: Member,
    members: readonly Member[],
    connections: number,
  ) => S | Promise<S>;
  /** If set, write samples keep running until every server has taken a snapshot. */
  readonly snapshots?: {
    /** Returns the server's data directory, relative to its working directory. */
    readonly directoryOf: (member: Member) => string;
    readonly request: (member: Member) => Promise<unknown>;
  };
}

type Open<S extends Store> = (
  servers: Deployment<S>,
  resources: AsyncDisposableStack,
) => Sampler | Promise<Sampler>;

/** Opens a benchmark on its own freshly started servers. */
export function on<S extends Store>(
  system: System<S>,
  open: Open<S>,
  count?: number,
): Benchmark["open"] {
  return async (resources) => open(resources.use(await Deployment.start(system, count)), resources);
}

/**
 * Returns a function that opens benchmarks on a shared set of servers, which the first benchmark in
 * the group starts. Pass a function as `system` if something else has to start before the servers,
 * such as a broker.
 */
export function sharing<S extends Store>(
  system: System<S> | ((resources: AsyncDisposableStack) => Promise<System<S>>),
  count?: number,
): (open: Open<S>) => Benchmark["open"] {
  const running = new WeakMap<AsyncDisposableStack, Deployment<S>>();
  return (open) => async (resources) => {
    let servers = running.get(resources);
    if (servers === undefined) {
      const prepared = typeof system === "function" ? await system(resources) : system;
      servers = resources.use(await Deployment.start(prepared, count));
      running.set(resources, servers);
    }
    return open(servers, resources);
  };
}

/**
 * Starts fresh servers for every sample, and skips the warm-up since there's nothing to keep warm.
 */
export function separately<S extends Store>(
  system: System<S>,
  open: (servers: Deployment<S>) => Sampler,
): Benchmark["open"] {
  return () => async (sampleMs, isWarmUp) => {
    if (isWarmUp) return Number.NaN;
    await using servers = await Deployment.start(system);
    return await open(servers)(sampleMs, isWarmUp);
  };
}

/** A system's running servers, which keep their data in a temporary directory. */
export class Deployment<S extends Store = Store> implements AsyncDisposable {
  readonly members: readonly Member[];
  readonly folder = temporaryFolder("bench");
  /** When the processes were spawned, according to `performance.now()`. */
  readonly startedAtMs: number;
  readonly #system: System<S>;
  readonly #commands: ReadonlyMap<Member, readonly string[]>;
  readonly #running = new Map<
    Member,
    { readonly child: ChildProcess; readonly closed: Promise<unknown> }
  >();
  readonly #program: Program | undefined;
  #errorOutput = "";
  readonly #killer = cleanUp(() => this.#running.forEach(({ child }) => child.kill("SIGKILL")));

  constructor(system: System<S>, members: readonly Member[], program: Program | undefined) {
    this.#system = system;
    this.#program = program;
    this.members = members;
    this.#commands = new Map(
      members.map((member) => [member, system.command(member, members, this.folder.path)]),
    );
    this.startedAtMs = performance.now();
    for (const member of members) this.launch(member);
  }

  /** Spawns the servers without waiting for them to be ready. */
  static async start<S extends Store>(system: System<S>, servers = 3): Promise<Deployment<S>> {
    const program = system.program && (await foreignProgram(system.program));
    const ports = await findFreePorts(3 * servers);
    const members = Array.from({ length: servers }, (_, at) => {
      const [peer = 0, http = 0, client = 0] = ports.slice(3 * at);
      return { id: `n${at + 1}`, peer, http, client };
    });
    return new Deployment(system, members, program);
  }

  get pids(): readonly number[] {
    return [...this.#running.values()].flatMap(({ child }) => child.pid ?? []);
  }

  get snapshots(): Snapshots | undefined {
    const { snapshots } = this.#system;
    if (snapshots === undefined) return undefined;
    const pathOf = (member: Member) => join(this.folder.path, snapshots.directoryOf(member));
    return {
      latestIndexes: () => this.members.map(pathOf).map(latestSnapshotIn),
      request: () => Promise.all(this.members.map(snapshots.request)),
    };
  }

  /** Returns the CPU time used by a server's current process in ms, or NaN if it can't be read. */
  cpuMsOf(member: Member): number {
    const pid = this.#running.get(member)?.child.pid;
    return pid === undefined ? Number.NaN : cpuMs([pid]);
  }

  launch(member: Member): void {
    const command = this.#commands.get(member) ?? [];
    const [program = "", ...args] = this.#program ? [this.#program.path, ...command] : command;
    const child = spawn(program, args, {
      cwd: this.folder.path,
      env: this.#program?.env,
      stdio: ["ignore", "ignore", "pipe"],
    });
    const note = (text: Buffer | Error) => {
      this.#errorOutput = (this.#errorOutput + String(text)).slice(-2000);
    };
    child.on("error", note).stderr.on("data", note);
    this.#running.set(member, {
      child,
      closed: new Promise((resolve) => child.once("close", resolve)),
    });
  }

  /** Sends a signal to a server. For SIGKILL, also waits for the process to exit. */
  async signal(member: Member, signal: NodeJS.Signals): Promise<void> {
    const running = this.#running.get(member);
    running?.child.kill(signal);
    if (signal === "SIGKILL") await running?.closed;
  }

  /** Waits until every server responds with the same term and one of them is the leader. */
  leader(): Promise<{ readonly member: Member; readonly term: number }> {
    return this.retry(async () => {
      const all = await Promise.all(
        this.members.map(async (member) => ({ member, ...(await this.#system.status(member)) })),
      );
      const leader = all.find(({ isLeader }) => isLeader);
      if (leader === undefined || all.some(({ term }) => term !== leader.term)) {
        throw new Error("no leader");
      }
      return leader;
    });
  }

  async roles(): Promise<Roles> {
    const { member: leader, term } = await this.leader();
    const followers = this.members.filter((member) => member !== leader);
    return { leader, follower: followers[0] ?? leader, term };
  }

  /** Connects to the `first` server, or to the leader if none is given. */
  async connect(connections: number, first?: Member): Promise<S> {
    return this.#system.connect(first ?? (await this.leader()).member, this.members, connections);
  }

  /** Retries `attempt` every 20 ms until it succeeds, giving up after `forMs`. */
  async retry<T>(attempt: () => Promise<T>, { forMs = 60_000 } = {}): Promise<T> {
    for (const deadline = performance.now() + forMs; ; await delay(20)) {
      try {
        return await attempt();
      } catch (cause) {
        if (performance.now() > deadline) {
          throw new Error(
            "timed out waiting for the servers; their most recent error output was:\n" +
              this.#errorOutput,
            { cause },
          );
        }
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map((member) => this.signal(member, "SIGKILL")));
    this.#killer[Symbol.dispose]();
    this.folder[Symbol.dispose]();
  }
}
