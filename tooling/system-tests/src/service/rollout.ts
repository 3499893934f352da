// Runs rolling restarts of a counter service cluster while clients write to it.

import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { runProgram } from "@quorate/cli/fixtures";
import { connect, type StateClient } from "@quorate/client";
import { isQuorateError } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import { program } from "@quorate/counter/main";
import { type Cluster, type Observer, prepareCluster } from "@quorate/demo/fixtures";
import { byDepth } from "@quorate/repo/depth";
import { onTestFinished } from "vitest";
import { SECRET, soon } from "./instances.ts";

type Keys = Readonly<Record<string, unknown>>;

/** The config keys for one rolling restart, which can depend on the node. */
export type Step = Keys | ((id: string) => Keys);

export type Naming = "members" | "peers";

const COUNTERS = ["a", "b", "c"];
/** Leaves some CPU for the node that's restarting. Deep runs measure pauses, so they write faster. */
const PACE_MS = byDepth({ normal: 50, deep: 10 });
/** Each step replaces these keys, so they're removed unless it sets them. */
const STEP_KEYS = ["transport", "newTransport", "newCodec", "newPorts", "sendOn", "secret"];

/** Returns the three steps that move a cluster between two `transport` sections. */
export function stepsOf(from: Keys, to: Keys): readonly [Keys, Keys, Keys] {
  const both = { transport: from, newTransport: to, secret: SECRET };
  const last = { transport: to, ...(to["type"] === "tcp" && { secret: SECRET }) };
  return [both, { ...both, sendOn: "new" }, last];
}

export class Rollout {
  readonly cluster: Cluster;
  /** The errors of the calls that failed. Each call is then repeated with the same key. */
  readonly failures: string[] = [];
  readonly #observer: Observer;
  readonly #client: StateClient<ServiceState>;
  /** The values that each counter's additions returned, in order. */
  readonly #values = new Map(COUNTERS.map((name): [string, number[]] => [name, []]));
  readonly #stopped = new AbortController();
  #writers: Promise<unknown> | undefined;
  #isFinishing = false;
  #lastWriteMs = 0;
  #longestPauseMs = 0;

  private constructor(cluster: Cluster, observer: Observer) {
    this.cluster = cluster;
    this.#observer = observer;
    this.#client = connect({ endpoints: cluster.urls, timeoutMs: 60_000 });
    onTestFinished(async () => {
      this.#stopped.abort();
      await this.#writers;
      await this.#client.close();
    });
  }

  /** Starts three nodes with the keys in `first`, and then starts writing. */
  static async start(naming: Naming, first: Step = { secret: SECRET }): Promise<Rollout> {
    const { cluster, observer } = await prepareCluster();
    const rollout = new Rollout(cluster, observer);
    const peers = cluster.members.map(({ peer }) => peer);
    for (const { id, peer, url } of cluster.members) {
      const listen = { peer, http: new URL(url).host };
      if (naming === "peers") {
        cluster.configure(id, { id: undefined, members: undefined, peers, listen });
      }
      rollout.#configure(id, first);
    }
    await cluster.startAll();
    for (const id of cluster.ids) await rollout.ready(id);
    rollout.#lastWriteMs = performance.now();
    rollout.#writers = Promise.all(COUNTERS.map((name) => rollout.#write(name)));
    return rollout;
  }

  /** Restarts one node at a time, and waits for it to be ready and for more writes to succeed. */
  async roll(step: Step, ids: readonly string[] = this.cluster.ids): Promise<void> {
    for (const id of ids) {
      await this.restart(id, step);
      await this.ready(id);
      const target = this.#client.lastIndex + 10;
      await soon(async () => assert.ok(this.#client.lastIndex >= target, "writes have stopped"));
    }
  }

  /** Restarts a node without waiting for it to pass its readiness check. */
  async restart(id: string, step: Step): Promise<void> {
    await this.cluster.kill(id, "SIGTERM");
    this.#configure(id, step);
    await this.cluster.start(id);
  }

  ready(id: string): Promise<void> {
    return soon(async () => assert.equal(await this.readiness(id), '{"status":"ok"}'));
  }

  /** Returns the body of a node's `/readyz` response. */
  async readiness(id: string): Promise<string> {
    const response = await fetch(`${this.cluster.member(id).url}/readyz`);
    return (await response.text()).trim();
  }

  /** Kills the leader, and restarts it with the same settings once it has been replaced. */
  async killLeader(): Promise<void> {
    const [id, { term }] = await soon(async () => {
      const statuses = await this.#observer.statuses();
      return [...statuses].find(([, { role }]) => role === "leader") ?? assert.fail("no leader");
    });
    await this.cluster.kill(id, "SIGKILL");
    await this.#observer.leader(term);
    await this.cluster.start(id);
    await this.ready(id);
  }

  /** Returns the transport that each node reports. */
  async transports(): Promise<readonly (string | undefined)[]> {
    return soon(async () => {
      const statuses = [...(await this.#observer.statuses()).values()];
      assert.equal(statuses.length, this.cluster.ids.length);
      return statuses.map(({ transport }) => transport);
    });
  }

  /** Runs a `quorate` command against the cluster. */
  async quorate(line: string): Promise<{ readonly exitCode: number; readonly output: string }> {
    const env = { QUORATE_ENDPOINTS: this.cluster.urls.join(",") };
    const { exitCode, stdout, stderr } = await runProgram(program, line.split(" "), { env });
    return { exitCode, output: stdout + stderr };
  }

  /** Returns the longest time between two acknowledged writes since the previous call. */
  takeLongestPauseMs(): number {
    const pauseMs = this.#longestPauseMs;
    this.#longestPauseMs = 0;
    return Math.round(pauseMs);
  }

  /** Stops writing, and throws unless every node has applied each write exactly once. */
  async verify(): Promise<void> {
    this.#isFinishing = true;
    await this.#writers;
    await this.#observer.settled(this.#client.lastIndex);
    for (const [name, values] of this.#values) {
      assert.deepEqual(
        values,
        values.map((_, at) => at + 1),
      );
      for (const url of this.cluster.urls) {
        await using client = connect<ServiceState>({ endpoints: [url] });
        assert.equal(await client.read.counters.get(name, { consistency: "stale" }), values.length);
      }
    }
  }

  #configure(id: string, step: Step): void {
    const removed = Object.fromEntries(STEP_KEYS.map((key) => [key, undefined]));
    this.cluster.configure(id, { ...removed, ...(typeof step === "function" ? step(id) : step) });
  }

  async #write(name: string): Promise<void> {
    const { signal } = this.#stopped;
    while (!this.#isFinishing && !signal.aborted) {
      await this.#add(name, crypto.randomUUID());
      await delay(PACE_MS);
    }
  }

  async #add(name: string, idempotencyKey: string): Promise<void> {
    const { signal } = this.#stopped;
    while (!signal.aborted) {
      try {
        const value = await this.#client.call.counters.add(
          { name, by: 1 },
          { idempotencyKey, signal },
        );
        this.#values.get(name)?.push(value);
        const nowMs = performance.now();
        this.#longestPauseMs = Math.max(this.#longestPauseMs, nowMs - this.#lastWriteMs);
        this.#lastWriteMs = nowMs;
        return;
      } catch (error) {
        if (signal.aborted) return;
        if (!isQuorateError(error)) throw error;
        this.failures.push(`${error.code}: ${error.message}`);
      }
    }
  }
}
