// Runs three copies of member.ts as separate processes, and keeps a record of every process that
// has been part of the cluster.

import { dirname, join } from "node:path";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { MemberProcess, PATIENCE_MS } from "../members/member-process.ts";
import type { LibraryProcess, Settings, Summary } from "./member.ts";

type Layout = Pick<Settings, "broker" | "transports"> & {
  /** An empty directory, in which each node gets a subdirectory. */
  readonly directory: string;
  /** Whether the nodes are listed in `members`, or find each other through `peers` or a broker. */
  readonly membership: "named" | "discovered";
};

const program = new URL("member.ts", import.meta.url);
/** Long enough that a busy host can't cause an election, which could leave outcomes unknown. */
const raft = { electionTimeoutMs: [3000, 4000] } as const;

export class LibraryCluster implements AsyncDisposable {
  /** The TCP ports that the nodes started with. */
  ports: readonly number[] = [];
  /** Every process that has been started, including the ones that have since exited. */
  readonly #processes: LibraryProcess[] = [];

  /** Starts three nodes, and resolves when they're all ready and under load. */
  async start({ broker, transports, directory, membership }: Layout): Promise<void> {
    this.ports = await findFreePorts(3);
    const addresses = this.ports.map((port) => `127.0.0.1:${port}`);
    const members = Object.fromEntries(addresses.map((address, at) => [`n${at + 1}`, address]));
    const bootstrapUntil = new Date(Date.now() + 3_600_000).toISOString();
    const starts = Object.entries(members).map(([id, listen]) => {
      const discovery = transports === "tcp" ? { peers: addresses, listen } : {};
      const placement = membership === "named" ? { id, members } : discovery;
      const options = { ...placement, raft, bootstrapUntil };
      return this.#launch(id, { directory: join(directory, id), broker, transports, options });
    });
    await Promise.all(starts);
  }

  /** The running processes, starting with the one that has been up the longest. */
  get running(): readonly LibraryProcess[] {
    return this.#processes.filter(({ isRunning }) => isRunning);
  }

  /** Describes every call that has failed and every node that has crashed. */
  get failures(): readonly string[] {
    const failedCalls = this.#processes.flatMap((each) => each.textsOf("callFailed"));
    const crashes = this.#processes.flatMap((each) => each.failure ?? []);
    return [...failedCalls, ...crashes];
  }

  get(id: string): LibraryProcess {
    const member = this.running.find((each) => each.id === id);
    if (member === undefined) throw new Error(`"${id}" isn't running`);
    return member;
  }

  /** Returns the leader, or else the follower that has been up the longest. */
  find(role: "leader" | "follower"): Promise<LibraryProcess> {
    return until({ what: `a ${role}`, withinMs: PATIENCE_MS }, async () => {
      const { running } = this;
      const areLeaders = await Promise.all(running.map((each) => each.call("isLeader")));
      return running[areLeaders.indexOf(role === "leader")];
    });
  }

  /** The writes whose outcome is unknown, each as `WRITER: NUMBER`. */
  get failedWrites(): readonly string[] {
    return this.#processes.flatMap((each) => each.textsOf("writeFailed"));
  }

  /** Kills a node, and resolves as soon as its replacement is ready. */
  async crash(member: LibraryProcess): Promise<void> {
    await member.kill();
    await this.#launch(member.id, member.settings);
  }

  /** Shuts a node down gracefully, and resolves as soon as its replacement is ready. */
  async restart(member: LibraryProcess, changes: Partial<Settings> = {}): Promise<Summary> {
    await member.kill("SIGTERM");
    const [summary] = member.textsOf("closed");
    if (summary === undefined) throw new Error(`"${member.id}" didn't close:\n${member.output}`);
    await this.#launch(member.id, { ...member.settings, ...changes });
    return JSON.parse(summary);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.running.map((each) => each.kill()));
  }

  async #launch(id: string, shared: Omit<Settings, "writer">): Promise<void> {
    const settings = { ...shared, writer: `${id}/${this.#processes.length + 1}` };
    // Restarts are much faster if Node.js doesn't have to compile the sources every time.
    const variables = { NODE_COMPILE_CACHE: join(dirname(shared.directory), "compile-cache") };
    const member: LibraryProcess = new MemberProcess({ id, program, settings, variables });
    this.#processes.push(member);
    await member.call("start");
  }
}
