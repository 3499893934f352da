// A replicated SQLite database under load, running as either three processes or a pair. Tests
// inject faults and then call `problems` to check the results.
//
//   bank.ts, member.ts       the application that each process runs
//   adapters.ts, stops.ts    fault injection in the worker thread
//   clients.ts, checker.ts   the workload and its consistency checks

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

/** The number of times that each test repeats its faults. */
export const rounds: number = byDepth({ normal: 1, deepest: 10 });
export const ids: readonly string[] = ["n1", "n2", "n3"];

/**
 * Errors that are expected after an election or a crash, matched against `code/reason: message`.
 */
const usualErrors = [
  /^ended:/,
  /^QUORATE_(TRANSACTION_LOST|NO_LEADER|NOT_LEADER|\w+_TIMEOUT)\b/,
  // A new leader overwrote the log entry from the last attempt.
  /^QUORATE_PROPOSAL_DROPPED\b/,
  /^QUORATE_MEMBER_BEHIND\/minIndex:/,
  // Match on the reason, because a full queue reports the same code. With so few clients, a queue
  // could only fill up because of a leak.
  /^QUORATE_BUSY\/(stillQueued|earlierLeader):/,
];

type Options = {
  /** Gives each member its own file system of this size. */
  readonly diskMebibytes?: number;
  /** A member that falls behind by more than this many entries is sent the whole database. */
  readonly retainEntries?: number;
  /** The archive URL. */
  readonly archive?: string;
  /**
   * Runs a two-node cluster. Maps each member's ID to the archive URL that it uses as the witness.
   */
  readonly pair?: Readonly<Record<string, string>>;
  /** Adds clients that time out, abort, roll back and retry on another member. */
  readonly hasImpatientClients?: boolean;
  /** Adds clients that read often enough for the members to hold read leases. */
  readonly hasEagerReaders?: boolean;
};

export class DatabaseCluster implements AsyncDisposable {
  readonly clients: Clients = new Clients();
  readonly #folder = temporaryFolder("database");
  readonly #addresses: Record<string, string> = {};
  /** Every process started so far, oldest first. */
  readonly #processes: DatabaseProcess[] = [];
  readonly #disks = new Map<string, LoopDisk>();
  #options: Options = {};
  #faults = 0;

  /** Starts a cluster and waits until every member is accepting transfers. */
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

  /** Returns a member's most recent process. */
  member(id: string): DatabaseProcess {
    const member = this.#processes.findLast((each) => each.id === id);
    if (member === undefined) throw new Error(`member "${id}" was never started`);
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

  /** Waits until the highest term has a leader, and returns the leader's ID. */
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

  /** Waits until each of `members` has acknowledged `count` more transfers. */
  async writesOn(members: readonly string[], count = 4): Promise<void> {
    const countOf = (id: string) => this.clients.acknowledgedBy.get(id) ?? 0;
    const goals = members.map((id) => ({ id, goal: countOf(id) + count }));
    await this.until(
      `${count} more transfers on ${members.join(" and ")}`,
      () => goals.every(({ id, goal }) => countOf(id) >= goal) || undefined,
    );
  }

  /** Polls until `probe` returns a value. Rejects immediately if a member stops unexpectedly. */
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

  /**
   * Retries a statement until it succeeds, since an overloaded host can cause an election at any
   * time.
   */
  async execute(id: string, sql: string): Promise<void> {
    await this.until(`a write on "${id}"`, async () => {
      const reply = await this.member(id).ask("execute", sql);
      return "value" in reply || undefined;
    });
  }

  /** Checkpoints a member, so that its database file reflects all the transfers sent so far. */
  async checkpoint(id: string): Promise<void> {
    // Use a no-op write as a barrier. It completes after all earlier writes, even abandoned ones.
    await this.execute(id, "delete from history where 0");
    await this.member(id).call("checkpoint");
  }

  /** Increments the fault count. Tests call this when they inject a fault themselves. */
  countFault(): void {
    this.#faults += 1;
  }

  async kill(members: readonly string[]): Promise<void> {
    this.countFault();
    await Promise.all(members.map((id) => this.member(id).kill()));
  }

  /** Kills a member, compacts the other members' logs and deletes the killed member's data. */
  async erase(id: string): Promise<void> {
    await this.kill([id]);
    await Promise.all(this.othersThan(id).map((other) => this.checkpoint(other)));
    const disk = this.#disks.get(id);
    await disk?.close();
    rmSync(this.dataOf(id), { recursive: true, force: true });
    if (disk === undefined) return;
    this.#disks.set(id, await LoopDisk.mount({ point: disk.point, mebibytes: disk.mebibytes }));
  }

  /**
   * Simulates a power failure by killing `members` and discarding any data they haven't fsynced.
   */
  async cutPower(members: readonly string[]): Promise<void> {
    const disks = [...this.#disks].filter(([id]) => members.includes(id));
    // Pause the processes first. In a real power failure they'd never get to see the disk errors.
    for (const id of members) this.member(id).pause();
    await Promise.all(disks.map(([, disk]) => disk.cutPower()));
    await this.kill(members);
    await Promise.all(disks.map(([, disk]) => disk.powerUp()));
  }

  /** Partitions `group` from the other members. Pass an empty list to heal the partition. */
  async partition(group: readonly string[]): Promise<void> {
    if (group.length > 0) this.countFault();
    const plan = new NetworkPlan(this.ids, "good");
    plan.partition(group);
    await Promise.all(this.ids.map((id) => this.member(id).call("order", plan.order())));
  }

  /**
   * Stops the clients, runs all the checks and returns the first few violations. All members must
   * be running. `expectedCodes` lists the additional errors that the test's faults are allowed to
   * cause.
   */
  async problems(expectedCodes: readonly string[] = []): Promise<readonly string[]> {
    await this.writesOn(this.ids);
    await this.clients.stop();
    const { checker, failures } = this.clients;
    const files = await Promise.all(this.ids.map((id) => this.#finalFile(id)));
    const problems = this.#processes.flatMap(({ failure }) => failure ?? []);
    for (const { id, digest, integrity, view } of files) {
      if (digest !== files[0]?.digest) {
        problems.push(`the database file on "${id}" differs from the first member's`);
      }
      if (integrity !== "ok") {
        problems.push(`the database file on "${id}" is corrupt: ${integrity}`);
      }
      checker.onRead({ member: id, consistency: "stale", minLength: checker.knownLength, view });
    }
    problems.push(...checker.problems(files[0]?.history ?? []));
    for (const { code, reason, message } of failures) {
      const error = reason === undefined ? `${code}: ${message}` : `${code}/${reason}: ${message}`;
      const isUsual = usualErrors.some((usual) => usual.test(error));
      const isExpected = isUsual || expectedCodes.includes(code);
      if (!isExpected) problems.push(`a client received an unexpected error: ${error}`);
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
