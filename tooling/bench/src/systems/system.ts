// A replicated store under measurement, and its processes on this machine.
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { findFreePorts } from "@quorate/demo/ports";
import { cleanUp, temporaryFolder } from "../../../programs/src/clean-up.ts";
import type { Benchmark, Sampler } from "../measure.ts";

export const smallValue: string = "v".repeat(128);

/** A server with its ports on 127.0.0.1. */
export type Member = {
  readonly id: string;
  readonly peer: number;
  readonly http: number;
  readonly client: number;
};

/** The connections of a number of callers. */
export interface Store extends Disposable {
  /** Resolves when the write is acknowledged. */
  readonly put: (caller: number, key: string, value: string) => Promise<unknown>;
}

export interface ReadableStore extends Store {
  /** A linearizable read. */
  readonly get: (caller: number, key: string) => Promise<unknown>;
}

export interface System<S extends Store = Store> {
  readonly isInstalled: boolean;
  /** Returns the program and the arguments of a server, which runs in `directory`. */
  readonly command: (
    member: Member,
    members: readonly Member[],
    directory: string,
  ) => readonly string[];
  /** Rejects if the server does not answer. */
  readonly status: (
    member: Member,
  ) => Promise<{ readonly isLeader: boolean; readonly term: number }>;
  readonly connect: (first: Member, members: readonly Member[], callers: number) => S | Promise<S>;
}

export function isOnPath(program: string): boolean {
  return (process.env["PATH"] ?? "")
    .split(delimiter)
    .some((folder) => existsSync(join(folder, program)));
}

/** Opens a benchmark on new servers of a system. */
export function on<S extends Store>(
  system: System<S>,
  open: (servers: Deployment<S>, resources: AsyncDisposableStack) => Sampler | Promise<Sampler>,
  count?: number,
): Benchmark["open"] {
  return async (resources) => open(resources.use(await Deployment.start(system, count)), resources);
}

/** The running servers of a system, with their data in a temporary folder. */
export class Deployment<S extends Store = Store> implements AsyncDisposable {
  readonly members: readonly Member[];
  readonly folder = temporaryFolder("bench");
  /** By `performance.now()`. */
  readonly startedAtMs: number;
  readonly #system: System<S>;
  readonly #commands: ReadonlyMap<Member, readonly string[]>;
  readonly #running = new Map<
    Member,
    { readonly child: ChildProcess; readonly closed: Promise<unknown> }
  >();
  #errorOutput = "";
  readonly #killer = cleanUp(() => this.#running.forEach(({ child }) => child.kill("SIGKILL")));

  constructor(system: System<S>, members: readonly Member[]) {
    this.#system = system;
    this.members = members;
    this.#commands = new Map(
      members.map((member) => [member, system.command(member, members, this.folder.path)]),
    );
    this.startedAtMs = performance.now();
    for (const member of members) this.launch(member);
  }

  /** Starts the processes without waiting for them. */
  static async start<S extends Store>(system: System<S>, servers = 3): Promise<Deployment<S>> {
    const ports = await findFreePorts(3 * servers);
    const members = Array.from({ length: servers }, (_, at) => {
      const [peer = 0, http = 0, client = 0] = ports.slice(3 * at);
      return { id: `n${at + 1}`, peer, http, client };
    });
    return new Deployment(system, members);
  }

  get pids(): readonly number[] {
    return [...this.#running.values()].flatMap(({ child }) => child.pid ?? []);
  }

  launch(member: Member): void {
    const [program = "", ...args] = this.#commands.get(member) ?? [];
    const child = spawn(program, args, {
      cwd: this.folder.path,
      stdio: ["ignore", "ignore", "pipe"],
    });
    const note = (text: Buffer | Error) =>
      (this.#errorOutput = (this.#errorOutput + String(text)).slice(-2000));
    child.on("error", note).stderr.on("data", note);
    this.#running.set(member, {
      child,
      closed: new Promise((resolve) => child.once("close", resolve)),
    });
  }

  /** Sends a signal. After SIGKILL, resolves when the process has ended. */
  async signal(member: Member, signal: NodeJS.Signals): Promise<void> {
    const running = this.#running.get(member);
    running?.child.kill(signal);
    if (signal === "SIGKILL") await running?.closed;
  }

  /** Resolves when all servers answer and one of them leads. */
  leader(): Promise<{ readonly member: Member; readonly term: number }> {
    return this.retry(async () => {
      const all = await Promise.all(
        this.members.map(async (member) => ({ member, ...(await this.#system.status(member)) })),
      );
      const leader = all.find(({ isLeader }) => isLeader);
      if (leader === undefined || all.some(({ term }) => term !== leader.term))
        throw new Error("no leader");
      return leader;
    });
  }

  async connect(callers: number): Promise<S> {
    return this.#system.connect((await this.leader()).member, this.members, callers);
  }

  /** Repeats an attempt every 20 ms until it succeeds, for at most a minute. */
  async retry<T>(attempt: () => Promise<T>): Promise<T> {
    for (const deadline = performance.now() + 60_000; ; await delay(20)) {
      try {
        return await attempt();
      } catch (cause) {
        if (performance.now() > deadline)
          throw new Error(`the servers do not work:\n${this.#errorOutput}`, { cause });
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map((member) => this.signal(member, "SIGKILL")));
    this.#killer[Symbol.dispose]();
    this.folder[Symbol.dispose]();
  }
}
