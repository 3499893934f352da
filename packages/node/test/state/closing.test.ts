// `close()` and changes through any member, in a cluster with named members and without `voters`.

import { listOf, Site, votersOf } from "@quorate/raft/fixtures";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type CountingNode, startCounting } from "../support/counting-node.ts";
import { hit } from "../support/state-cluster.ts";

const CLOSE_TIMEOUT_MS = 10_000;
const never = new Promise<void>(() => {});

let site: Site<CountingNode>;
beforeEach(() => {
  site = new Site((options) => startCounting(options, CLOSE_TIMEOUT_MS));
});
afterEach(() => site.close());

describe("close", () => {
  test("a leader hands over its leadership, and its calls in flight succeed", async () => {
    const [a] = await site.bootstrap(0);
    const startMs = site.clock.now();
    site.tamper = (sent) => (sent.type === "appendResponse" ? undefined : sent);
    const call = a.call.counters.add(hit);
    await site.run(10);
    site.tamper = (sent) => sent;
    await site.settle(a.close());
    expect(site.clock.now() - startMs).toBeLessThan(100);
    expect(votersOf(site.leader)).toBe("abc");
    expect(await call).toBe(1);
  });

  test("a leader passes over a voter that has just stopped", async () => {
    const [a, b] = await site.bootstrap(0);
    await b.close({ timeoutMs: 0 });
    await site.run(10);
    await site.settle(a.close());
    expect(a.events.filter(({ type }) => type === "transferStarted")).toMatchObject([{ to: "c" }]);
  });

  test("a leader gives up when no voter takes over", async () => {
    const [a] = await site.bootstrap(0);
    site.tamper = (sent) => (sent.type === "timeoutNow" ? undefined : sent);
    const startMs = site.clock.now();
    await site.settle(a.close());
    expect(site.clock.now() - startMs).toBeLessThan(1000);
  });

  test("a follower and a single node stop while time stands still", async () => {
    const [, b] = await site.bootstrap(0);
    const single = await site.start("x", { voters: 3, members: listOf("x") });
    await site.settle(single.ready());
    await Promise.all([b.close(), single.close()]);
    expect([b.signal.aborted, single.signal.aborted]).toEqual([true, true]);
  });
});

describe("beforeClose", () => {
  test("hooks make calls, and a removed hook does not run", async () => {
    const [a, b] = await site.bootstrap(0);
    const add = async () => void (await a.call.counters.add(hit));
    a.beforeClose(add);
    a.beforeClose(add);
    a.beforeClose(add)();
    await site.settle(Promise.all([a.close(), a.close()]));
    expect(await site.hitsAt(b)).toBe(2);
  });

  test("a hook that hangs is aborted after nine tenths of the time", async () => {
    const [, b] = await site.bootstrap(0);
    const signals: AbortSignal[] = [];
    b.beforeClose((signal) => never.finally(void signals.push(signal)));
    const closed = b.close({ timeoutMs: 1000 });
    await site.run(890);
    expect(signals).toMatchObject([{ aborted: false }]);
    await site.run(10);
    expect(signals).toMatchObject([{ aborted: true }]);
    await site.run(50);
    await closed;
  });

  test("a hook can still make a call after its signal has aborted", async () => {
    const [a, b] = await site.bootstrap(0);
    b.beforeClose(async (signal) => {
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      await b.call.counters.add(hit);
    });
    await site.settle(b.close({ timeoutMs: 1000 }));
    expect(await site.hitsAt(a)).toBe(1);
  });

  test("a second call with no time ends the wait", async () => {
    const [, b] = await site.bootstrap(0);
    b.beforeClose(() => never);
    await Promise.all([b.close(), b.close({ timeoutMs: 0 })]);
    expect(b.raft.currentStatus().state).toBe("closed");
  });

  test("an error of a hook is an incident", async () => {
    const [, b] = await site.bootstrap(0);
    b.beforeClose(() => Promise.reject(new Error("no luck")));
    await b.close();
    expect(b.events).toContainEqual(
      expect.objectContaining({ type: "incident", code: "QUORATE_CLOSE_HOOK_FAILED" }),
    );
  });
});

describe("a follower", () => {
  test("forwards a change of members, even its own removal", async () => {
    const [a, b] = await site.bootstrap(0);
    const changed = await site.settle(
      b.raft.changeMembership([{ type: "remove", id: "b" }], { forward: true }),
    );
    expect(changed.configuration.voters).toEqual(["a", "c"]);
    expect(votersOf(a)).toBe("ac");
  });

  test("forwards a transfer, even to itself", async () => {
    const [, b] = await site.bootstrap(0);
    expect(await site.settle(b.raft.transferLeadership("b", { forward: true }))).toMatchObject({
      leaderId: "b",
    });
  });

  test("passes on the conditions and the leader's rejection", async () => {
    const [, b] = await site.bootstrap(0);
    const change = b.raft.changeMembership([{ type: "demote", id: "c" }], {
      expectedIndex: 99,
      forward: true,
    });
    await expect(site.settle(change)).rejects.toMatchObject({
      code: "QUORATE_CHANGE_REJECTED",
      outcome: "none",
      details: { reason: "configurationChanged" },
    });
  });

  test("reports an unknown outcome if the response is lost", async () => {
    const [, b] = await site.bootstrap(0);
    site.tamper = (sent) => (sent.type === "callResponse" ? undefined : sent);
    const change = b.raft.changeMembership([{ type: "demote", id: "c" }], { forward: true });
    await expect(site.settle(change)).rejects.toMatchObject({ outcome: "unknown" });
  });
});
