// Kills the leader of three real service processes. The tests in e2e/ cover other faults.
import { expect, test } from "vitest";
import { killLeader } from "./kill-leader.ts";

test("when the leader is killed, another node takes over and nothing is lost", async () => {
  expect(await killLeader("tcp")).toEqual([]);
});
