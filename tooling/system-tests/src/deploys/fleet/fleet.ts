// A minimal orchestrator that gives each instance a new address and publishes it on a real DNS
// server. It only relies on features that every platform offers: SIGTERM, SIGKILL and a readiness
// probe.

import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import { type DnsServer, startDnsServer } from "@quorate/testkit/dns-server";
import { findFreePorts } from "@quorate/testkit/ports";
import { MemberProcess, PATIENCE_MS } from "../../members/member-process.ts";
import type { InstanceProcess, Settings, Status, Write } from "./instance.ts";

const NAME = "shop.test";
const HOUR_MS = 3_600_000;

export function newSecret(): string {
  return randomBytes(32).toString("base64");
}

/** Returns a `bootstrapUntil` value that allows the cluster to bootstrap now. */
export function inOneHour(): string {
  return new Date(Date.now() + HOUR_MS).toISOString();
}

/**
 * Returns an instance's node ID, or an empty string if the node hasn't started yet. This differs
 * from `instance.id`, which is the IP address.
 */
export function nodeIdOf(instance: InstanceProcess): string {
  return instance.textsOf("started")[0] ?? "";
}

export function writesOf(instance: InstanceProcess): readonly Write[] {
  return instance.textsOf("wrote").map((text): Write => JSON.parse(text));
}

export class Fleet {
  /** Every process started so far, oldest first. */
  readonly processes: InstanceProcess[] = [];
  /** The default settings for instances launched from now on. */
  template: Omit<Settings, "data" | "dnsServer">;
  readonly #dns: DnsServer;
  readonly #port: number;
  readonly #directory: string;

  constructor(dns: DnsServer, port: number, directory: string) {
    this.#dns = dns;
    this.#port = port;
    this.#directory = directory;
    this.template = { peers: `${NAME}:${port}`, voters: 3, secret: newSecret() };
  }

  /** Creates an empty fleet. */
  static async create(): Promise<Fleet> {
    const [port = 0] = await findFreePorts(1);
    const directory = await mkdtemp(join(tmpdir(), "quorate-fleet-"));
    return new Fleet(await startDnsServer(), port, directory);
  }

  get running(): readonly InstanceProcess[] {
    return this.processes.filter(({ isWanted }) => isWanted);
  }

  /**
   * Starts an instance, with an empty data directory by default. Its DNS record appears before it
   * starts listening.
   */
  launch(overrides: Partial<Settings> = {}): InstanceProcess {
    const host = `127.0.0.${this.processes.length + 2}`;
    const own = { data: join(this.#directory, host), listen: `${host}:${this.#port}` };
    const settings = { dnsServer: this.#dns.address, ...this.template, ...own, ...overrides };
    const program = new URL("instance.ts", import.meta.url);
    const instance: InstanceProcess = new MemberProcess({ id: host, program, settings });
    this.processes.push(instance);
    this.#dns.records.set(NAME, [...(this.#dns.records.get(NAME) ?? []), host]);
    return instance;
  }

  /** Starts `count` instances concurrently and waits until they're all ready. */
  async add(count: number, settings: Partial<Settings> = {}): Promise<void> {
    const added = Array.from({ length: count }, () => this.launch(settings));
    await Promise.all(added.map((instance) => instance.reported(/^ready/)));
  }

  /**
   * Sends SIGTERM to all the given instances at once. They stay in DNS until they've all exited.
   */
  async stop(...instances: readonly InstanceProcess[]): Promise<void> {
    await Promise.all(instances.map(terminate));
    const listed = this.#dns.records.get(NAME) ?? [];
    const remaining = listed.filter((record) => !instances.some(({ id }) => id === record));
    this.#dns.records.set(NAME, remaining);
  }

  /**
   * Replaces the instances one at a time like a Kubernetes Deployment, starting a new instance with
   * an empty data directory before stopping an old one.
   */
  async replaceInTurn(): Promise<void> {
    for (const old of this.running) {
      await this.add(1);
      await this.stop(old);
    }
  }

  /**
   * Restarts the instances one at a time like a Kubernetes StatefulSet. Each keeps its data
   * directory but gets a new address.
   */
  async restartInTurn(): Promise<void> {
    for (const old of this.running) {
      await this.stop(old);
      await this.add(1, { data: old.settings.data });
    }
  }

  /**
   * Waits until the cluster has exactly `voters` voters, all of them running, and every other
   * running instance is a learner.
   */
  settle(voters: number): Promise<{ readonly leader: InstanceProcess; readonly status: Status }> {
    return until({ what: `${voters} running voters`, withinMs: PATIENCE_MS }, async () => {
      const ids = this.running.map(nodeIdOf);
      for (const leader of this.running) {
        const status = await leader.call("status");
        if (!status.isLeader || !status.isSettled || status.voters.length !== voters) continue;
        const members = [...status.voters, ...status.learners];
        const areVotersRunning = status.voters.every((id) => ids.includes(id));
        if (areVotersRunning && ids.every((id) => members.includes(id))) return { leader, status };
      }
      return undefined;
    });
  }

  /** Returns the output of every process, for inclusion in a failure report. */
  describe(): string {
    return this.processes
      .map((each) => `instance "${each.id}" is node "${nodeIdOf(each)}"\n${each.output}`)
      .join("");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.processes.map((instance) => instance.kill()));
    await this.#dns[Symbol.asyncDispose]();
    await rm(this.#directory, { recursive: true });
  }
}

/** Sends SIGTERM, and rejects unless the process shuts down cleanly with exit code 0. */
async function terminate(instance: InstanceProcess): Promise<void> {
  const { id } = instance;
  void instance.kill("SIGTERM");
  const exit = await until(
    { what: `instance "${id}" to exit`, withinMs: PATIENCE_MS },
    () => instance.exit,
  );
  if (exit !== 0) {
    throw new Error(`instance "${id}" exited with ${exit} after SIGTERM, instead of 0`);
  }
}
