// Three processes that use `RaftNode` directly are restarted one at a time, while all of them keep
// forwarded writes and linearizable reads in flight.

import { byDepth } from "@quorate/repo/depth";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, test } from "vitest";
import { LibraryCluster } from "../../src/library/cluster.ts";

const restarts = byDepth({ normal: 4, deep: 20 });
const memberships = byDepth<readonly ("named" | "discovered")[]>({
  normal: ["named"],
  deep: ["named", "discovered"],
});
const carriers = byDepth({ normal: ["TCP"], deep: ["TCP", "NATS"] });
const layouts = memberships.flatMap((membership) =>
  carriers.map((transport) => ({ transport, membership })),
);

test.for(layouts)(
  `${restarts} rolling restarts of $membership members over $transport don't fail any calls`,
  { timeout: 600_000 },
  async ({ transport, membership }, context) => {
    if (transport === "NATS") skipWithoutNatsServer(context);
    await using broker = transport === "NATS" ? await NatsServer.start() : undefined;
    await using cluster = new LibraryCluster();
    const transports = transport === "NATS" ? "nats" : "tcp";
    await cluster.start({
      broker: broker?.url,
      transports,
      directory: temporaryDirectory(),
      membership,
    });

    const acknowledged: Record<string, number> = {};
    for (let restart = 0; restart < restarts; restart += 1) {
      // Restarting the leader twice in a row hands leadership to a node that has only just started.
      const member = await cluster.find(restart % 4 === 1 ? "follower" : "leader");
      const summary = await cluster.restart(member);
      expect(cluster.failures).toEqual([]);
      expect(summary).toMatchObject({ pendingCalls: { before: 10, after: 0 }, timers: 0 });
      acknowledged[member.settings.writer] = summary.acknowledgedWrites;
    }

    for (const member of cluster.running) {
      acknowledged[member.settings.writer] = await member.call("stopLoad");
    }
    expect(cluster.failures).toEqual([]);
    for (const member of cluster.running) {
      expect(await member.call("state")).toEqual({ latest: acknowledged, violations: [] });
    }
  },
);
