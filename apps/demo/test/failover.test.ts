// The service runs in three processes, and its leader is killed. e2e/ has further faults.
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, describe, expect, test } from "vitest";
import { killLeader } from "./kill-leader.ts";

describe.each(["tcp", "nats"] as const)("over %s, when the leader is killed", (transport) => {
  if (transport === "nats") beforeEach(skipWithoutNatsServer);

  test("another one leads, nothing is lost, and the dead node catches up when it is back", async () => {
    expect(await killLeader(transport)).toEqual([]);
  });
});
