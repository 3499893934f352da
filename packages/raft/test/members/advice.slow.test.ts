// Tests that calls report why a node has no leader, and that hints suit the node's owner.

import { QuorateError } from "@quorate/contracts";
import { memoryDisk, memoryLogStorage } from "@quorate/memory";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type TestNode, word } from "../support/cluster.ts";
import { startMember } from "../support/member.ts";
import { closeAll, listOf, Site } from "../support/site.ts";

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

const calls: Readonly<Record<string, (node: TestNode) => Promise<unknown>>> = {
  propose: (node) => node.propose(word("x")),
  "a forwarded propose": (node) => node.propose(word("x"), { forward: true }),
  query: (node) => node.query("all"),
  "a forwarded query": (node) => node.query("all", { forward: true }),
  changeMembership: (node) => node.changeMembership([{ type: "remove", id: "b" }]),
  "a forwarded change": (node) =>
    node.changeMembership([{ type: "remove", id: "b" }], { forward: true }),
  transferLeadership: (node) => node.transferLeadership(),
  "a forwarded transfer": (node) => node.transferLeadership(undefined, { forward: true }),
  ready: (node) => node.ready({ timeoutMs: 100 }),
};

describe.each(Object.entries(calls))("%s", (_name, call) => {
  test("names silent voters", async () => {
    const [a, b, c] = await site.bootstrap(0);
    await closeAll([b, c]);
    await site.run(7000);
    await expect(site.settle(call(a.raft))).rejects.toMatchObject({
      code: "QUORATE_NO_LEADER",
      outcome: "none",
      message: expect.stringContaining("No response from b, c"),
      hint: expect.stringMatching(/^start the voters that are down/),
      details: { reason: "votersSilent" },
    });
  });

  test("says how to add a node that isn't a member yet", async () => {
    await site.bootstrap(0);
    const d = await site.start("d", { members: listOf("abcd") });
    await site.run(5000);
    await expect(site.settle(call(d.raft))).rejects.toMatchObject({
      code: "QUORATE_NO_LEADER",
      message: expect.stringContaining("hasn't added this node"),
      hint: expect.stringContaining("changeMembership("),
    });
  });

  test("suggests a retry until the node knows the cause", async () => {
    const a = await site.start("a");
    await expect(site.settle(call(a.raft))).rejects.toMatchObject({
      code: "QUORATE_NO_LEADER",
      hint: expect.stringContaining("retry"),
    });
  });
});

describe.each([
  { owner: "application", add: "changeMembership(", recover: "recoverCluster(" },
  { owner: "quorate", add: "quorate members add", recover: "quorate recover" },
] as const)("a node whose owner is $owner", ({ owner, add, recover }) => {
  const corrupt = () => new QuorateError({ code: "QUORATE_LOG_CORRUPT", message: "bad checksum" });
  const recovery = { hint: expect.stringContaining(recover) };

  test(`recommends ${add} while it waits to be added`, async () => {
    await site.bootstrap(0);
    const d = await site.start("d", { members: listOf("abcd"), owner });
    await site.run(5000);
    expect(d.raft.currentStatus().conditions).toMatchObject([
      { hint: expect.stringContaining(add) },
    ]);
  });

  test(`recommends ${recover} when most disks are lost`, async () => {
    const [a, b, c] = await site.bootstrap(1, { owner });
    await closeAll([b, c]);
    await site.start("b", { owner });
    await site.start("c", { owner });
    await site.run(10_000);
    expect(a.raft.currentStatus().conditions).toMatchObject([recovery]);
  });

  test(`recommends ${recover} when its storage adapter can't load the log`, async () => {
    const storage = memoryLogStorage(memoryDisk());
    storage.load = () => Promise.reject(corrupt());
    await expect(site.start("a", { owner, storage })).rejects.toMatchObject(recovery);
  });

  test(`recommends ${recover} when its log turns out to be corrupted later`, async () => {
    const [a] = await site.bootstrap(0, { owner });
    a.raft.fail(corrupt());
    expect(a.events.filter(({ type }) => type === "failed")).toMatchObject([recovery]);
    await expect(a.raft.propose(word("x"))).rejects.toMatchObject(recovery);
  });
});
