// The failover of failover.test.ts, with certificates.
import { expect, test } from "vitest";
import { killLeader } from "./kill-leader.ts";

test("over tcp+tls, nothing is lost when the leader is killed", async () => {
  expect(await killLeader("tcp+tls")).toEqual([]);
});
