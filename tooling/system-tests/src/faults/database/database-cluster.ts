// Three processes with a replicated SQLite database, or a pair, under load. A test injects its
// faults, and ends with `problems`.
//
//   bank.ts, member.ts       the application in each process
//   adapters.ts, stops.ts    the faults in its worker thread
//   clients.ts, checker.ts   the load, and the rules for its results

import { rmSync } from "node:fs";
import { join } from "node:path";
import { NetworkPlan } from "@quorate/demo/network";
import { until } from "@quorate/demo/wait";
import { byDepth } from "@quorate/repo/depth";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { findFreePorts } from "@quorate/testkit/ports";
import { MemberProcess, PATIENCE_MS } from "../../members/member-process.ts";
import { LoopDisk } from "../loop-disk.ts";
import { Clients } from "./clients.ts";
import { databaseFileIn, inspectFile } from "./database-file.ts";
import type { DatabaseProcess } from "./member.ts";
import type { Step } from "./stops.ts";

/** How often each test repeats its faults. */
export const rounds: number = byDepth({ normal: 1, deepest: 10 });
export const ids: readonly string[] = ["n1", "n2", "n3"];

/** The errors that an election or a killed process can cause, as `code/reason: message`. */
const usualErrors = [
  /^ended:/,
  /^QUORATE_(TRANSACTION_LOST|POISON_COMMAND|NO_LEADER|NOT_LEADER|\w+_TIMEOUT)\b/,
  // A new leader has replaced the entry of the last attempt.
  /^QUORATE_PROPOSAL_DROPPED\b/,
  /^QUORATE_MEMBER_BEHIND\/minIndex:/,
  // A full queue has this code too. These few clients can fill a queue only if it leaks.
  /^QUORATE_BUSY\/(stillQueued|earlierLeader):/,
];

type Options = {
  /** Gives each member a file system of its own, of this size. */
  readonly diskMebibytes?: number;
  /** A member that has missed more entries than this receives the whole database. */
  readonly retainEntries?: number;
  /** The URL of an archive. */
  readonly archive?: string;
  /** Starts only these members. Each uses the archive at its URL as the witness. */
  readonly pair?: Readonly<Record<string, string>>;
  /** Adds clients that time out, abort, roll back, and retry at another member. */
  readonly hasImpatientClients?: boolean;
  /** Adds clients that read so often that the members hold leases. */
  readonly hasEagerReaders?: boolean;
};

export class DatabaseCluster implements AsyncDisposable {
  readonly clients: Clients = new Clients();
  readonly #folder = temporaryFolder("database");
  readonly #addresses: Record<string, string> = {};
  /** All processes that were ever started, oldest first. */
  readonly #processes: DatabaseProcess[] = [];
  readonly #disks = new Map<string, LoopDisk>();
  #options: Options = {};
  #faults = 0;

  /** Resolves when all members accept transfers. */
  static async start(options: Options = {}): Promise<DatabaseCluster> {
    const { diskMebibytes: mebibytes } = options;
    const cluster = new DatabaseCluster();
    cluster.#options = options;
    cluster.clients.areImpatient = options.hasImpatientClients === true;
    cluster.clients.areEager = options.hasEagerReaders === true;
    if (options.pair !== undefined) cluster.clients.levels.push("linearizable");
    try {
      const ports = await findFreePorts(cluster.ids.length);
      for (const [position, id] of cluster.ids.entries()) {
        cluster.#addresses[id] = `127.0.0.1:${ports[position]}`;
        if (mebibytes === undefined) continue;
        cluster.#disks.set(id, await LoopDisk.mount({ point: cluster.dataOf(id), mebibytes }));
      }
      for (const id of cluster.ids) cluster.start(id);
      await cluster.writesOn(cluster.ids);
      return cluster;
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
  }

  get ids(): readonly string[] {
    const { pair } = this.#options;
    return pair === undefined ? ids : Object.keys(pair);
  }

  othersThan(id: string): readonly string[] {
    return this.ids.filter((other) => other !== id);
  }

  dataOf(id: string): string {
    return join(this.#folder.path, id);
  }

  /** Returns the latest process of a member. */
  member(id: string): DatabaseProcess {
    const member = this.#processes.findLast((each) => each.id === id);
    if (member === undefined) throw new Error(`${id} was never started`);
    return member;
  }

  start(id: string, stopAt?: Step): DatabaseProcess {
    const { retainEntries, pair, archive = pair?.[id] } = this.#options;
    const witness = pair !== undefined;
    const common = { members: this.#addresses, retainEntries, archive, witness };
    const settings = { ...common, id, data: this.dataOf(id), stopAt };
    const program = new URL("member.ts", import.meta.url);
    const member: DatabaseProcess = new MemberProcess({ id, program, settings });
    this.#processes.push(member);
    this.clients.serve(member);
    return member;
  }

  /** Resolves with the leader of the highest term. */
  leader(): Promise<string> {
    return this.until("a leader", async () => {
      const awake = this.ids.map((id) => this.member(id)).filter((m) => m.isRunning && !m.isPaused);
      const statuses = await Promise.all(
        awake.map(async (member) => ({ id: member.id, ...(await member.call("status")) })),
      );
      const highestTerm = Math.max(...statuses.map(({ term }) => term));
      return statuses.find(({ role, term }) => role === "leader" && term === highestTerm)?.id;
    });
  }

  async follower(): Promise<string> {
    const [follower = ""] = this.othersThan(await this.leader());
    return follower;
  }

  /** Resolves when each of these members has acknowledged `count` further transfers. */
  async writesOn(members: readonly string[], count = 4): Promise<void> {
    const countOf = (id: string) => this.clients.acknowledgedBy.get(id) ?? 0;
    const goals = members.map((id) => ({ id, goal: countOf(id) + count }));
    await this.until(
      `${count} more transfers on ${members.join(" and ")}`,
      () => goals.every(({ id, goal }) => countOf(id) >= goal) || undefined,
    );
  }

  /** Waits for a condition. Rejects at once if a member stops by itself. */
  async until<Value>(
    what: string,
    probe: () => Promise<Value | undefined> | Value | undefined,
  ): Promise<Value> {
    try {
      return await until({ what, withinMs: PATIENCE_MS, everyMs: 50 }, () => {
        const failed = this.#processes.find(({ failure }) => failure !== undefined);
        if (failed !== undefined) throw new Error(failed.failure);
        return probe();
      });
    } catch (cause) {
      const events = this.ids.map((id) => `${id}:\n${this.member(id).lastEvents}`);
      const errors = JSON.stringify(this.clients.failures.slice(-3));
      const counts = `acknowledged: ${[...this.clients.acknowledgedBy].join(" ")}`;
      throw new Error([String(cause), ...events, counts, errors].join("\n"), { cause });
    }
  }

  /** Repeats a statement until it succeeds, because a busy machine has elections at any time. */
  async execute(id: string, sql: string): Promise<void> {
    await this.until(`a write on ${id}`, async () => {
      const reply = await this.member(id).ask("execute", sql);
      return "value" in reply || undefined;
    });
  }

  /** Resolves when the file of a member has all transfers that were sent before. */
  async checkpoint(id: string): Promise<void> {
    // A write ends after every earlier write, even if the client of that write has given up.
    await this.execute(id, "delete from history where 0");
    await this.member(id).call("checkpoint");
  }

  /** Counts a fault that the test injects by its own means. */
  countFault(): void {
    this.#faults += 1;
  }

  async kill(members: readonly string[]): Promise<void> {
    this.countFault();
    await Promise.all(members.map((id) => this.member(id).kill()));
  }

  /** Kills a member, and deletes its data. The others compact their logs. */
  async erase(id: string): Promise<void> {
    await this.kill([id]);
    await Promise.all(this.othersThan(id).map((other) => this.checkpoint(other)));
    const disk = this.#disks.get(id);
    await disk?.close();
    rmSync(this.dataOf(id), { recursive: true, force: true });
    if (disk === undefined) return;
    this.#disks.set(id, await LoopDisk.mount({ point: disk.point, mebibytes: disk.mebibytes }));
  }

  /** Ends these members, and discards all that they have not synced. */
  async cutPower(members: readonly string[]): Promise<void> {
    const disks = [...this.#disks].filter(([id]) => members.includes(id));
    // A process without power does not run, so it must not see the errors of its disk.
    for (const id of members) this.member(id).pause();
    await Promise.all(disks.map(([, disk]) => disk.cutPower()));
    await this.kill(members);
    await Promise.all(disks.map(([, disk]) => disk.powerUp()));
  }

  /** Cuts these members off from the others. An empty list heals the network. */
  async partition(group: readonly string[]): Promise<void> {
    if (group.length > 0) this.countFault();
    const plan = new NetworkPlan(this.ids, "good");
    plan.partition(group);
    await Promise.all(this.ids.map((id) => this.member(id).call("order", plan.order())));
  }

  /**
   * Stops the clients, and returns the first violations of any rule. All members must be running.
   * `expectedCodes` are the errors that the faults of the test may cause.
   */
  async problems(expectedCodes: readonly string[] = []): Promise<readonly string[]> {
    await this.writesOn(this.ids);
    await this.clients.stop();
    const { checker, failures } = this.clients;
    const files = await Promise.all(this.ids.map((id) => this.#finalFile(id)));
    const problems = this.#processes.flatMap(({ failure }) => failure ?? []);
    for (const { id, digest, integrity, view } of files) {
      if (digest !== files[0]?.digest) problems.push(`the file of ${id} differs from the first`);
      if (integrity !== "ok") problems.push(`the file of ${id} is corrupted: ${integrity}`);
      checker.onRead({ member: id, consistency: "stale", minLength: checker.knownLength, view });
    }
    problems.push(...checker.problems(files[0]?.history ?? []));
    for (const { code, reason, message } of failures) {
      const error = reason === undefined ? `${code}: ${message}` : `${code}/${reason}: ${message}`;
      const isUsual = usualErrors.some((usual) => usual.test(error));
      const isExpected = isUsual || expectedCodes.includes(code);
      if (!isExpected) problems.push(`a client has received ${error}`);
    }
    const { acknowledged, reads } = checker;
    console.log(`${this.#faults} faults, ${acknowledged.size} transfers, ${reads.length} reads`);
    return [...new Set(problems)].slice(0, 10);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#processes.map((member) => member.kill()));
    await this.clients.stop();
    for (const disk of this.#disks.values()) await disk.close();
    this.#folder[Symbol.dispose]();
  }

  async #finalFile(id: string) {
    await this.checkpoint(id);
    return { id, ...inspectFile(databaseFileIn(this.dataOf(id))) };
  }
}

export function allExcept(...excluded: readonly string[]): string[] {
  return ids.filter((id) => !excluded.includes(id));
}
