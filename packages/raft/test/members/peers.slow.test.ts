// Tests nodes that have random IDs instead of configured names, covering their identity, addresses,
// options and conditions.

import { QuorateError, type Transport } from "@quorate/contracts";
import { describe, expect, test, vi } from "vitest";
import { healthOf } from "../../src/index.ts";
import {
  addressOf,
  idsOf,
  type InstanceOptions,
  NAME,
  reported,
  voterIdsOf,
  YESTERDAY,
} from "../support/fleet.ts";
import { ALONE, fleet, listing, useFleet } from "../support/fleet-setup.ts";
import { failureOf } from "../support/site.ts";

useFleet();

describe("a node without the peers option", () => {
  test("ignores bootstrapUntil and keeps its ID and data across restarts", async () => {
    const first = await fleet.start(1, { ...ALONE, bootstrapUntil: YESTERDAY });
    await fleet.settle(first.hit());
    await first.close();
    const second = await fleet.start(1, { ...ALONE, disk: first.disk });
    expect(await fleet.settle(second.hits())).toBe(1);
    expect(second.id).toBe(first.id);
    expect((await fleet.start(2, ALONE)).id).not.toBe(first.id);
  });

  test("asks for the peers option if its configuration has other voters", async () => {
    const [one] = await fleet.bootstrap();
    await one.close();
    const alone = await fleet.start(1, { ...ALONE, disk: one.disk });
    await fleet.run(6000);
    expect(reported(alone)).toEqual([expect.stringContaining("so set `peers`")]);
    expect(alone.raft.explain()).not.toContain("recover");
  });

  test.each<[string, InstanceOptions]>([
    ["DNS without bootstrapUntil", { bootstrapUntil: undefined }],
    ["DNS after bootstrapUntil", { bootstrapUntil: YESTERDAY }],
    ["a list", listing(1, 2, 3)],
  ])("grows into a three-node cluster using %s", async (_, options) => {
    const alone = await fleet.start(1, ALONE);
    await fleet.settle(alone.hit());
    await alone.close();
    fleet.publish([1, 2, 3]);
    const first = await fleet.start(1, { ...options, disk: alone.disk });
    await fleet.run(2000);
    const two = await fleet.start(2, options);
    const three = await fleet.start(3, options);
    await fleet.until(() => voterIdsOf(first).length === 3);
    await fleet.run(5000);
    expect([first, two, three].flatMap(reported)).toEqual([]);
    await first.close();
    expect(await fleet.settle(two.hits())).toBe(1);
  });
});

describe("a list", () => {
  test("blocks promotions if it would let one member bootstrap alone", async () => {
    const one = await fleet.start(1, { ...listing(1), voters: 1 });
    const two = await fleet.start(2, { ...listing(1, 2), voters: 1 });
    await fleet.ready([one, two]);
    await fleet.run(1000);
    const promotion = one.raft.changeMembership([{ type: "promote", id: two.id }]);
    await expect(fleet.settle(promotion)).rejects.toMatchObject({
      code: "QUORATE_CHANGE_REJECTED",
      details: { reason: "listsTooFew" },
    });
  });

  test("isn't blamed when a majority of the nodes have lost their disks", async () => {
    const options = listing(1, 2, 3);
    const [one, ...lost] = await fleet.bootstrap(options);
    await fleet.crash(lost);
    await fleet.startEach([2, 3], options);
    await fleet.run(15_000);
    expect(reported(one).join()).not.toContain("MEMBERS_OUTDATED");
    expect(one.raft.explain()).toMatch(/different data directories.*volumes.*recoverCluster/s);
    expect(one.raft.currentStatus().conditions).toMatchObject([{ reason: "disksReplaced" }]);
  });

  test("lets the cluster replace two lost disks in quick succession", async () => {
    const options = listing(1, 2, 3);
    const [one, ...lost] = await fleet.bootstrap(options);
    const startedAtMs = fleet.clock.now();
    for (const instance of lost) {
      await instance.close();
      const replacement = await fleet.start(instance.number, options);
      await fleet.until(() => voterIdsOf(one).includes(replacement.id));
      await fleet.ready([replacement]);
    }
    expect(fleet.clock.now() - startedAtMs).toBeLessThan(10_000);
  });

  test("still bootstraps if a host only responds at one of its two addresses", async () => {
    fleet.network.dns.set("localhost:7100", ["[::1]:7100", addressOf(1)]);
    const one = await fleet.start(1, {
      peers: ["localhost:7100"],
      voters: 1,
      bootstrapUntil: undefined,
    });
    await fleet.ready([one]);
    expect(voterIdsOf(one)).toEqual([one.id]);
  });
});

describe("addresses", () => {
  test("the cluster recovers when all members restart at swapped or new addresses", async () => {
    const before = await fleet.bootstrap();
    await fleet.settle(before[0].hit());
    await fleet.crash();
    fleet.publish([2, 3, 4]);
    const restartedAtMs = fleet.clock.now();
    const after = await Promise.all(
      before.map(({ number, disk }) =>
        fleet.start(number + 1, { disk, bootstrapUntil: YESTERDAY }),
      ),
    );
    await fleet.ready(after);
    expect(fleet.clock.now() - restartedAtMs).toBeLessThan(1500);
    await fleet.run(1000);
    for (const member of after) {
      expect(after.map(({ id }) => member.addresses.of(id)?.peer)).toEqual(
        [2, 3, 4].map(addressOf),
      );
      expect(await fleet.settle(member.hits())).toBe(1);
    }
  });

  test("a member can return at a new address that isn't in DNS yet", async () => {
    const [one] = await fleet.bootstrap();
    await one.close();
    const moved = await fleet.start(9, { disk: one.disk });
    await fleet.ready([moved]);
    expect(moved.addresses.of(moved.id)).toEqual({ peer: addressOf(9) });
  });

  test("empty nodes at lost voters' addresses don't inherit their votes", async () => {
    const initialVoters = await fleet.bootstrap();
    const [one, ...lost] = initialVoters;
    await fleet.crash(lost);
    await fleet.startEach([2, 3]);
    await fleet.run(15_000);
    expect(one.raft.currentStatus().leaderId).toBeUndefined();
    expect(voterIdsOf(one)).toEqual(idsOf(initialVoters));
    expect(reported(one)).toEqual([expect.stringMatching(/NO_LEADER.*can reach 1 of 3 voters/)]);
    const { conditions } = healthOf(one);
    expect(conditions.filter(({ code }) => code === "QUORATE_NO_LEADER")).toHaveLength(1);
  });

  test.each<[InstanceOptions, string]>([
    [{}, "[::]:7100"],
    [{ peers: ["a:7", "b:7"] }, "[::]:7"],
    [{ peers: ["a:7", "b:8"], listen: 8 }, "[::]:8"],
    [{ peers: "_app._tcp.internal", address: "a:9" }, "[::]:9"],
    [{ listen: "127.0.0.2:7100" }, "127.0.0.2:7100"],
  ])("with %j, the transport listens on %s", async (options, expected) => {
    const transport = vi.fn<() => Transport>(() => fleet.transport(1));
    await fleet.start(1, { ...options, transport });
    expect(transport).toHaveBeenCalledWith(expected);
  });

  test("an idle node does two DNS lookups a minute and no handshakes", async () => {
    await fleet.bootstrap({ bootstrapUntil: "2027-01-15T08:00:10Z" });
    await fleet.run(10_000);
    Object.assign(fleet.counts, { announcements: 0, lookups: 0, handshakes: 0 });
    await fleet.run(60_000);
    expect(fleet.counts).toMatchObject({ lookups: 6, handshakes: 0 });
    // Each store starts one new generation, which takes an announcement and a reply per peer.
    expect(fleet.counts.announcements).toBeLessThanOrEqual(12);
  });
});

describe("conditions", () => {
  test("a DNS name that doesn't resolve is reported once", async () => {
    const one = await fleet.start(1);
    await fleet.run(20_000);
    expect(reported(one)).toEqual([expect.stringContaining(`"${NAME}" couldn't be resolved`)]);
  });

  test("a node that can reach a majority doesn't blame discovery", async () => {
    const [one, , three] = await fleet.bootstrap();
    await fleet.crash([three]);
    fleet.isLost = ({ type }) => type !== "announcement";
    await fleet.run(20_000);
    expect(one.raft.explain()).toContain("can reach 2 of 3 voters");
    expect(one.raft.explain()).not.toContain("discovery");
  });

  test("a voter that responds intermittently doesn't cause repeated conditions", async () => {
    const [one, two, three] = await fleet.bootstrap();
    await fleet.crash([three]);
    fleet.isLost = ({ type, from }) => {
      const isMuted = from === two.id && fleet.clock.now() % 10_000 < 5000;
      return type !== "announcement" || isMuted;
    };
    await fleet.run(45_000);
    expect(reported(one)).toEqual([...new Set(reported(one))]);
  });

  test("a rejected handshake is reported instead of an expired bootstrapUntil", async () => {
    fleet.publish([1, 2]);
    const inner = fleet.transport(1);
    const rejection = new QuorateError({
      code: "QUORATE_TLS_FAILED",
      reason: "certificateRejected",
      message: "another secret",
    });
    const discovery = {
      resolve: async () => [addressOf(2)],
      identify: () => Promise.reject(rejection),
    };
    const one = await fleet.start(1, {
      transport: { ...inner, discovery },
      bootstrapUntil: YESTERDAY,
    });
    await fleet.run(20_000);
    expect(reported(one)).toEqual([
      expect.stringMatching(/10.0.0.2:7100 failed \(another secret\).*same secret/),
    ]);
  });

  test("a node started on another cluster's volume stops", async () => {
    const staging = await fleet.start(9, ALONE);
    await fleet.ready([staging]);
    await staging.close();
    await fleet.bootstrap();
    fleet.publish([1, 2, 3, 4]);
    const wrong = await fleet.start(4, { disk: staging.disk });
    await fleet.run(3000);
    expect(failureOf(wrong)).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" });
  });
});

describe("options", () => {
  test.each<[InstanceOptions, string]>([
    [{ peers: "app.internal" }, "peers"],
    [{ peers: "a:1,b:1" }, "peers"],
    [{ peers: [] }, "peers"],
    [{ voters: 0 }, "voters must be"],
    [{ id: "a", members: { a: "a:1" } }, "`peers` can't be combined with `id` and `members`"],
    [{ ...ALONE, id: "a" }, "`members` is missing"],
    [{ transport: undefined }, "transport"],
    [{ peers: "_app._tcp.internal" }, "`peers` doesn't specify a single port"],
    [{ peers: ["a:1", "a:2"] }, "`peers` doesn't specify a single port"],
    [{ listen: -1 }, "listen"],
    [{ listen: 0, address: "a:1" }, "can't listen on port 0"],
    [{ address: "10.0.0.1" }, "address"],
    [{ advertise: { http: "{host}:80" } }, "advertise.http"],
  ])("%j is rejected", async (options, text) => {
    await expect(fleet.start(1, options)).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      message: expect.stringContaining(text),
    });
  });

  test("a transport that doesn't support discovery is rejected and closed", async () => {
    const transport = fleet.network.transport("a");
    const close = vi.spyOn(transport, "close");
    await expect(fleet.start(1, { transport })).rejects.toThrow(/can't discover.*certificate/);
    expect(close).toHaveBeenCalled();
  });
});
