// Whole deploys with `peers` and `voters`, while one caller writes continuously. Each message takes
// 2 ms. The permission to bootstrap a cluster ends after the first start.

import {
  Fleet,
  idsOf,
  type Instance as InstanceOf,
  type InstanceOptions,
  voterIdsOf,
} from "@quorate/raft/fixtures";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type CountingNode, startCounting } from "./support/counting-node.ts";
import { hit } from "./support/state-cluster.ts";

type Instance = InstanceOf<CountingNode>;

const LATENCY_MS = 2;
const WRITE_EVERY_MS = 10;
const bootstrapUntil = "2027-01-15T08:00:08Z";

class Deployment extends Fleet<CountingNode> {
  running: Instance[] = [];
  acknowledged = 0;
  /** Calls that have failed. Each may have had an effect. */
  failed = 0;
  /** The longest time between two acknowledged writes. */
  longestPauseMs = 0;
  #writing: Promise<void> | undefined;
  isWriting = true;
  #nextNumber = 1;
  /** The instances that get calls. */
  #serving: Instance[] = [];

  override async run(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += LATENCY_MS) {
      await this.clock.jump(LATENCY_MS);
    }
  }

  override transport(number: number): ReturnType<Fleet["transport"]> {
    const inner = super.transport(number);
    const { clock } = this;
    return {
      ...inner,
      send: (sent) => void clock.schedule(clock.now() + LATENCY_MS, () => inner.send(sent)),
    };
  }

  /** Bootstraps a cluster, and begins to write. */
  async begin(count: number): Promise<void> {
    await this.add(count, { voters: count });
    await this.run(3000);
    this.#writing = this.#write();
  }

  /** Starts instances, and waits until they are ready. */
  async add(count: number, options: InstanceOptions = {}): Promise<Instance[]> {
    const numbers = Array.from({ length: count }, () => this.#nextNumber++);
    this.publish([...this.running.map(({ number }) => number), ...numbers]);
    const added = await this.startEach(numbers, { bootstrapUntil, ...options });
    this.running.push(...added);
    await this.ready(added);
    this.#serving.push(...added);
    return added;
  }

  /** Stops instances. With a timeout of 0, they crash. */
  async stop(instances: readonly Instance[], timeoutMs = 10_000): Promise<void> {
    const stays = (instance: Instance) => !instances.includes(instance);
    this.#serving = this.#serving.filter(stays);
    await this.run(100);
    await this.settle(Promise.all(instances.map((each) => each.close({ timeoutMs }))));
    this.running = this.running.filter(stays);
    this.publish(this.running.map(({ number }) => number));
  }

  /** Replaces each instance in turn, after its successor is ready. */
  async roll(options: InstanceOptions = {}): Promise<void> {
    for (const old of this.running.slice()) {
      await this.add(1, options);
      await this.stop([old]);
    }
  }

  get leader(): Instance {
    const leader = this.running.find(({ raft }) => raft.currentStatus().role === "leader");
    if (leader === undefined) throw new Error("no leader");
    return leader;
  }

  async stopWriting(): Promise<void> {
    this.isWriting = false;
    await this.settle(this.#writing ?? Promise.resolve());
  }

  async #writeOnce(instance: Instance): Promise<void> {
    try {
      await instance.call.counters.add(hit);
      this.acknowledged += 1;
    } catch {
      this.failed += 1;
    }
  }

  async #write(): Promise<void> {
    const { clock } = this;
    for (let turn = 0; this.isWriting; turn += 1) {
      const startMs = clock.now();
      const instance = this.#serving[turn % this.#serving.length];
      const call = instance === undefined ? undefined : this.#writeOnce(instance);
      // A lost message is repeated after 500 ms. Without a hook, `close` would reject the call.
      const removeHook = instance?.beforeClose(async () => call);
      await call;
      removeHook?.();
      await new Promise<void>((resolve) => clock.schedule(clock.now() + WRITE_EVERY_MS, resolve));
      this.longestPauseMs = Math.max(this.longestPauseMs, clock.now() - startMs);
    }
  }
}

let fleet: Deployment;
beforeEach(() => {
  fleet = new Deployment(startCounting);
});
afterEach(() => fleet.crash());

/** Checks that one cluster has every acknowledged write, and that all its instances vote. */
async function expectIntact(): Promise<void> {
  await fleet.run(500);
  await fleet.stopWriting();
  const hits = await fleet.settle(fleet.leader.read.counters.get("hits"));
  expect({ hits, failed: fleet.failed }).toEqual({ hits: fleet.acknowledged, failed: 0 });
  expect(fleet.clusterIds).toHaveLength(1);
  expect(voterIdsOf(fleet.leader)).toEqual(idsOf(fleet.running));
}

test("a rolling deploy with a surge pauses writes for at most 100 ms", async () => {
  await fleet.begin(3);
  await fleet.roll();
  await expectIntact();
  expect(fleet.longestPauseMs).toBeLessThanOrEqual(100);
});

test("a rolling deploy that always stops the leader pauses writes for at most 100 ms", async () => {
  await fleet.begin(3);
  for (let step = 0; step < 3; step += 1) {
    await fleet.stop([fleet.leader]);
    await fleet.add(1);
  }
  await expectIntact();
  expect(fleet.longestPauseMs).toBeLessThanOrEqual(100);
});

test("a blue/green deploy pauses writes for at most 100 ms", async () => {
  await fleet.begin(3);
  const blue = fleet.running.slice();
  await fleet.add(3);
  await fleet.stop(blue);
  await expectIntact();
  expect(fleet.longestPauseMs).toBeLessThanOrEqual(100);
  expect(fleet.leader.raft.currentStatus().configuration.learners).toEqual([]);
});

test("no call fails in deploys that lose 3 % of all messages", async () => {
  await fleet.begin(3);
  let seed = 1;
  fleet.isLost = () => {
    seed = (seed * 16_807) % 2_147_483_647;
    return seed % 100 < 3;
  };
  await fleet.roll();
  await fleet.roll();
  fleet.isLost = () => false;
  await expectIntact();
});

test("a cluster grows from 1 to 3 to 5 voters, and shrinks to 3", async () => {
  await fleet.begin(1);
  await fleet.roll({ voters: 3 });
  await fleet.add(2, { voters: 3 });
  expect(voterIdsOf(fleet.leader)).toHaveLength(3);
  await fleet.roll({ voters: 5 });
  await fleet.add(2, { voters: 5 });
  expect(voterIdsOf(fleet.leader)).toHaveLength(5);
  await fleet.roll({ voters: 3 });
  await fleet.stop(fleet.running.slice(0, 2));
  await expectIntact();
  expect(fleet.longestPauseMs).toBeLessThanOrEqual(100);
});

test("all voters crash in turn, and each is replaced within seconds", async () => {
  await fleet.begin(3);
  const startMs = fleet.clock.now();
  for (const initialVoter of fleet.running.slice()) {
    await fleet.stop([initialVoter], 0);
    await fleet.run(2500);
    await fleet.add(1);
  }
  await expectIntact();
  expect(fleet.clock.now() - startMs).toBeLessThan(15_000);
});

test("a node returns after all members that it knew were replaced", async () => {
  await fleet.begin(3);
  const late = fleet.leader;
  await fleet.stop([late], 0);
  await fleet.run(2500);
  await fleet.add(1);
  await fleet.roll();
  const [returned = late] = await fleet.add(1, { disk: late.disk });
  expect(returned.id).toBe(late.id);
  await fleet.stop([fleet.leader]);
  await expectIntact();
});

test("a leader that stops transfers to the voter that a rolling deploy stops last", async () => {
  await fleet.begin(3);
  await fleet.roll();
  const { term } = fleet.leader.raft.currentStatus();
  await fleet.roll();
  await fleet.roll();
  await expectIntact();
  // Each transfer skips one of the instances that stop next, so six stops cause three terms.
  expect(fleet.leader.raft.currentStatus().term - term).toBe(3);
});
