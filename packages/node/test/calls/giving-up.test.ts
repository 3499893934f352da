// A caller gives up in each phase of its call. The outcome is `none` only before the call begins.
import { defineState } from "@quorate/state";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, test } from "vitest";
import { Cluster, counters, hit, members } from "../support/state-cluster.ts";

describe.each(["leader", "follower"])("on a %s", (role) => {
  test.each([
    { by: "abort", phase: "queued", outcome: "none" },
    { by: "close", phase: "queued", outcome: "none" },
    { by: "abort", phase: "running", outcome: "unknown" },
    { by: "close", phase: "running", outcome: "unknown" },
  ])("the $by of a $phase call has the outcome $outcome", async ({ by, phase, outcome }) => {
    const hooks: (() => void)[] = [];
    const add: typeof counters.commands.add = (...given) => {
      // The caller gives up right after the leader's turn, before the batch is committed.
      for (const hook of hooks.splice(0)) queueMicrotask(hook);
      return counters.commands.add(...given);
    };
    const { tables, queries } = counters;
    const definition = defineState({ tables, queries, commands: { add } });
    const cluster = new Cluster();
    for (const id of members) await cluster.start(id, definition);
    await cluster.clock.run(2000);
    const [follower = "", witness = ""] = members.filter((id) => id !== cluster.leader);
    const node = cluster.node(role === "leader" ? cluster.leader : follower);
    await cluster.settle(node.ready());
    const caller = new AbortController();
    const giveUp = () => void (by === "abort" ? caller.abort() : node.close());

    const failing = rejectionOf(node.call.counters.add(hit, { signal: caller.signal }));
    if (phase === "queued") giveUp();
    else hooks.push(giveUp);

    expect(await cluster.settle(failing)).toMatchObject({ outcome });
    await cluster.clock.run(1000);
    const hits = await cluster.settle(cluster.node(witness).read.counters.get(hit.name));
    expect([outcome, hits]).not.toEqual(["none", 1]);
  });
});
