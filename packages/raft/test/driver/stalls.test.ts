// Tests that a node reports a stuck state machine or disk, and gives up leadership.
import type { CommittedCommand } from "@quorate/contracts";
import { seededRandom } from "@quorate/testkit/random";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { healthOf, type NodeEvent } from "../../src/index.ts";
import { TestCluster, type TestOptions, WordList, word } from "../support/cluster.ts";

/** A cluster in which a test can make any node's `apply` calls or disk writes hang. */
class StallingCluster extends TestCluster {
  readonly events: NodeEvent[] = [];
  /** Returns the duration of the next disk write on any node. */
  writeMs: (() => number) | undefined;
  readonly #gates = new Map<string, PromiseWithResolvers<void>>();

  hang(part: "apply" | "disk", ...ids: readonly string[]): void {
    for (const id of ids) this.#gates.set(`${part} ${id}`, Promise.withResolvers());
  }

  resume(): void {
    for (const gate of this.#gates.values()) gate.resolve();
    this.#gates.clear();
  }

  override start(id: string, options: TestOptions = {}) {
    const list = new WordList();
    const log = this.storage(id);
    let doneAtMs = 0;
    const ignore = (): void => {};
    return super.start(id, {
      stateMachine: {
        apply: async (batch: readonly CommittedCommand[]) => {
          await this.#gates.get(`apply ${id}`)?.promise;
          return list.apply(batch);
        },
        query: () => list.query(),
        snapshot: () => list.snapshot(),
        restore: (chunks) => list.restore(chunks),
      },
      storage: {
        ...log,
        write: async (change) => {
          await this.#gates.get(`disk ${id}`)?.promise;
          if (this.writeMs !== undefined) {
            // Writes have to complete in order.
            doneAtMs = Math.max(doneAtMs + 1, this.clock.now() + this.writeMs());
            await new Promise<void>((resolve) => this.clock.schedule(doneAtMs, resolve));
          }
          await log.write(change);
        },
      },
      logger: { debug: ignore, info: ignore, warn: ignore, error: ignore },
      onEvent: (event) => this.events.push(event),
      ...options,
    });
  }

  /** Starts a write that the test doesn't wait for. */
  write(id: string): void {
    const proposed = this.node(id).propose(word("x"), { forward: true });
    proposed.catch(() => {});
  }

  slownessOf(id: string): readonly unknown[] {
    const { conditions } = healthOf(this.node(id));
    return conditions.filter(({ code }) => code === "QUORATE_SLOW").map(({ reason }) => reason);
  }
}

let cluster: StallingCluster;

afterEach(() => {
  cluster.resume();
  return cluster.close();
});

async function started(options?: TestOptions) {
  cluster = new StallingCluster(3);
  for (const id of cluster.ids) await cluster.start(id, options);
  const leader = await cluster.elect();
  await cluster.clock.run(100);
  const [first = "", last = ""] = cluster.ids.filter((id) => id !== leader);
  return { leader, first, last };
}

describe("a node reports a stall after five seconds, and until it recovers", () => {
  test.each([
    ["apply", "stateMachine"],
    ["disk", "disk"],
  ] as const)("when its %s hangs", async (part, reason) => {
    const { leader, first } = await started();
    cluster.hang(part, first);
    cluster.write(leader);
    await cluster.clock.run(4500);
    expect(cluster.slownessOf(first)).toEqual([]);
    await cluster.clock.run(3500);
    expect(cluster.slownessOf(first)).toEqual([reason]);
    expect(cluster.node(first).explain()).toMatch(/has been waiting \d+ ms for its/);
    expect(cluster.events).toContainEqual(expect.objectContaining({ type: "condition", reason }));
    cluster.resume();
    await cluster.clock.run(100);
    expect(cluster.slownessOf(first)).toEqual([]);
  });
});

test.each(["apply", "disk"] as const)("a pause during %s isn't a stall", async (part) => {
  const { leader, first } = await started();
  cluster.hang(part, first);
  cluster.write(leader);
  await cluster.clock.run(100);
  cluster.clock.skip(60_000);
  await cluster.clock.run(100);
  expect(cluster.node(first).currentStatus().stall).toBeUndefined();
});

describe("a leader whose apply is stuck", () => {
  test("still answers forwarded proposals", async () => {
    const { leader, first } = await started();
    cluster.hang("apply", leader);
    const proposed = cluster.node(first).propose(word("a"), { forward: true, timeoutMs: 100 });
    expect(await cluster.clock.settle(proposed)).toMatchObject({ result: 1 });
  });

  test("says that a proposal that timed out wasn't applied", async () => {
    const { leader } = await started();
    cluster.hang("apply", leader);
    const proposed = cluster.node(leader).propose(word("a"), { timeoutMs: 100 });
    expect(await cluster.clock.settle(rejectionOf(proposed))).toMatchObject({
      outcome: "unknown",
      message: expect.stringContaining("wasn't applied in time"),
    });
  });

  test.each(["first", "last"] as const)("hands over, but not to a stuck %s voter", async (name) => {
    const ids = await started();
    const healthy = name === "first" ? ids.last : ids.first;
    cluster.hang("apply", ids.leader, ids[name]);
    cluster.write(ids.leader);
    await cluster.clock.run(5500);
    expect(cluster.node(healthy).currentStatus()).toMatchObject({ role: "leader", term: 2 });
  });

  test("still completes a long call after handing over", async () => {
    const { leader } = await started();
    cluster.hang("apply", leader);
    const proposed = cluster.node(leader).propose(word("a"), { timeoutMs: 60_000 });
    await cluster.clock.run(8000);
    cluster.resume();
    expect(await cluster.clock.settle(proposed)).toMatchObject({ result: 1 });
  });

  test("stays if every node is stuck", async () => {
    const { leader } = await started();
    cluster.hang("apply", ...cluster.ids);
    cluster.write(leader);
    await cluster.clock.run(10_000);
    expect(cluster.node(leader).currentStatus()).toMatchObject({ role: "leader", term: 1 });
  });

  test("stays if it belongs to @quorate/node, which has its own watchdog", async () => {
    const { leader } = await started({ owner: "quorate" });
    cluster.hang("apply", leader);
    cluster.write(leader);
    await cluster.clock.run(6000);
    expect(cluster.node(leader).currentStatus()).toMatchObject({ role: "leader", term: 1 });
  });
});

describe.each(["first", "last"] as const)("a stuck %s follower isn't chosen", (name) => {
  test.each(["transferLeadership", "close"] as const)("by %s()", async (method) => {
    const ids = await started();
    cluster.hang("apply", ids[name]);
    cluster.write(ids.leader);
    await cluster.clock.run(3000);
    await cluster.clock.settle<unknown>(cluster.node(ids.leader)[method]());
    expect(await cluster.elect()).toBe(name === "first" ? ids.last : ids.first);
  });
});

test("a leader with a hung disk stays until a healthy majority could replace it", async () => {
  const { leader, first, last } = await started();
  cluster.hang("disk", first, last);
  cluster.write(leader);
  await cluster.clock.run(2000);
  cluster.resume();
  cluster.hang("disk", leader);
  cluster.write(leader);
  await cluster.clock.run(3000);
  expect(cluster.node(leader).currentStatus().role).toBe("leader");
  await cluster.clock.run(3000);
  expect([first, last]).toContain(await cluster.elect());
});

test("leadership stays put if every disk is equally slow, although write times vary", async () => {
  const { leader } = await started();
  const random = seededRandom(1);
  cluster.writeMs = () => 100 + Math.round(1400 * random());
  for (let count = 0; count < 300; count += 1) {
    cluster.write(leader);
    await cluster.clock.run(200);
  }
  await cluster.clock.run(5000);
  expect(cluster.node(leader).currentStatus()).toMatchObject({ role: "leader", term: 1 });
});
