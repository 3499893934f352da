// `close()` and `ready()` of a node whose vote matters. The rules for votes are tested in Raft.

import { listOf, Site, votersOf } from "@quorate/raft/fixtures";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type CountingNode, startCounting } from "../support/counting-node.ts";
import { hit } from "../support/state-cluster.ts";

const automatic = { voters: 3, bootstrapUntil: "2027-01-15T08:00:01Z" };
const graceful = { timeoutMs: 10_000 };

let site: Site<CountingNode>;
beforeEach(() => {
  site = new Site(startCounting);
});
afterEach(() => site.close());

/**
 * Bootstraps a, b and c, of which a leads. Afterwards, no node may bootstrap a cluster any more.
 */
async function bootstrap() {
  const initialVoters = await site.bootstrap(1, automatic);
  await site.run(1000);
  return initialVoters;
}

function start(id: string) {
  return site.start(id, { ...automatic, members: listOf(`abc${id}`) });
}

async function join(id: string) {
  const process = await start(id);
  await site.settle(process.ready());
  return process;
}

/** Returns the members as "voters/learners". */
function members(): string {
  const { learners } = site.leader.raft.currentStatus().configuration;
  return `${votersOf(site.leader)}/${learners.toSorted().join("")}`;
}

describe("close", () => {
  test("a voter that is needed stops after the time limit", async () => {
    const [, b, c] = await bootstrap();
    await c.close();
    await site.run(500);
    const closed = b.close(graceful);
    await site.run(9990);
    expect(b.signal.aborted).toBe(false);
    await site.run(10);
    await closed;
  });

  test("a member makes calls during its hooks, after it has given up its vote", async () => {
    const [a] = await bootstrap();
    await join("d");
    const job = Promise.withResolvers<void>();
    a.beforeClose(async () => {
      await job.promise;
      await a.call.counters.add(hit);
    });
    const closed = a.close(graceful);
    await site.run(2000);
    expect(members()).toBe("bcd/a");
    job.resolve();
    await site.settle(closed);
    expect(members()).toBe("bcd/");
    expect(await site.hitsAt(site.leader)).toBe(2);
  });
});

describe("ready", () => {
  test("a learner that restarts is not ready just after a voter has crashed", async () => {
    const [, , c] = await bootstrap();
    const d = await join("d");
    await site.run(10_000);
    await c.close();
    const again = await site.restart(d, { ...automatic, members: listOf("abcd") });
    await site.settle(again.ready());
    expect(members()).toBe("abd/c");
  });

  test("a learner that was catching up when a voter crashed is not ready until it replaces that voter", async () => {
    const [, , c] = await bootstrap();
    site.tamper = (sent) => (sent.to === "d" && sent.type === "appendRequest" ? undefined : sent);
    const d = await start("d");
    await site.run(10_000);
    await c.close();
    site.tamper = (sent) => sent;
    await site.settle(d.ready());
    expect(members()).toBe("abd/c");
  });

  test("a wiped member is not ready while its vote does not count", async () => {
    const raft = { readmission: "manual" } as const;
    const [, , c] = await site.bootstrap(1, { raft });
    await c.close();
    const wiped = await site.start("c", { raft });
    await expect(site.settle(wiped.ready({ timeoutMs: 5000 }))).rejects.toMatchObject({
      code: "QUORATE_MEMBER_BEHIND",
    });
  });
});
