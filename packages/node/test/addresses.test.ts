// `startNode` passes the options for addresses to Raft, and offers the addresses of all members.

import { addressOf, Fleet } from "@quorate/raft/fixtures";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type CountingNode, startCounting } from "./support/counting-node.ts";

let fleet: Fleet<CountingNode>;
beforeEach(() => {
  fleet = new Fleet(startCounting);
});
afterEach(() => fleet.crash());

test("advertise gives every member the addresses for clients", async () => {
  const advertise = { http: "https://{host}:8100", client: "{host}:8200" };
  const [one, two] = await fleet.bootstrap({ advertise });
  const expected = { peer: addressOf(2), http: "https://10.0.0.2:8100", client: "10.0.0.2:8200" };
  expect(one.addresses.of(two.id)).toEqual(expected);
  expect(two.addresses.of(two.id)).toEqual(expected);
});

test("the option address replaces the address that a node finds", async () => {
  fleet.publish([1]);
  const one = await fleet.start(1, { voters: 1, address: "one.example:9000" });
  await fleet.ready([one]);
  const { records } = one.raft.currentStatus().configuration;
  expect(records?.[0]?.address).toContain("one.example:9000");
});

test("a node that Raft stops aborts its signal with the cause", async () => {
  const staging = await fleet.start(9, {
    peers: undefined,
    voters: undefined,
    transport: undefined,
  });
  await fleet.ready([staging]);
  await staging.close();
  await fleet.bootstrap();
  fleet.publish([1, 2, 3, 4]);
  const wrong = await fleet.start(4, { disk: staging.disk });
  await fleet.run(3000);
  expect(wrong.signal.reason).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" });
});
