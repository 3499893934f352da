// Repeats the failover in failover.test.ts with the NATS transport.
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, test } from "vitest";
import { killLeader } from "./kill-leader.ts";

beforeEach(skipWithoutNatsServer);

test("over nats, when the leader is killed, another node takes over and nothing is lost", async () => {
  expect(await killLeader("nats")).toEqual([]);
});
