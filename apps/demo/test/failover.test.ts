// Tests a failover by killing the leader of a real three-process cluster. See the e2e directory for
// other kinds of fault.
import { expect, test } from "vitest";
import { killLeader } from "./kill-leader.ts";

test("when the leader is killed, another node takes over and nothing is lost", async () => {
  expect(await killLeader("tcp")).toEqual([]);
});
