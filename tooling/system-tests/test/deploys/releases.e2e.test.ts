// An application is updated and rolled back. No acknowledged value changes, and no member stops.

import { expect, onTestFinished, test } from "vitest";
import { Cluster, type Id, ids } from "../../src/deploys/cluster.ts";
import { Load } from "../../src/deploys/load.ts";
import type { Payment } from "../../src/deploys/releases.ts";

type Shop = { readonly payments: Record<string, Payment>; readonly calls: number };

const unknown = { code: "QUORATE_NOT_DEFINED/command", outcome: "none" };
const outdated = { code: "QUORATE_RELEASE_OUTDATED" };
const shopAt = async (cluster: Cluster, id: Id) =>
  (await cluster.member(id).call("read", "all")) as Shop;

/**
 * Repeats the call until it fails with the expected error. On a busy machine, an attempt may time
 * out first.
 */
function expectError(call: () => Promise<unknown>) {
  return expect.poll(() => call().catch((error: unknown) => error));
}

async function expectEverywhere(cluster: Cluster, payments: Shop["payments"]): Promise<void> {
  for (const id of ids) expect((await shopAt(cluster, id)).payments).toEqual(payments);
  await cluster.converge();
  expect(cluster.deaths).toEqual([]);
}

test("edited, renamed and removed commands keep their old effects after a restart", async () => {
  const cluster = await Cluster.start("first");
  for (const name of ["charge", "tip", "gift"]) {
    await cluster.member("a").call("command", name, name);
  }
  await cluster.member("b").call("takeSnapshot");

  await cluster.restartAll("third");
  await cluster.member("a").call("command", "charge", "new");

  await expectEverywhere(cluster, {
    charge: { cents: 9900 },
    tip: { cents: 100 },
    gift: { cents: 0 },
    new: { cents: 9000, currency: "EUR" },
  });
});

test("with one or two updated nodes, the release of the leader decides", async () => {
  const cluster = await Cluster.start("first");
  await cluster.deploy("second", ["a"]);
  await cluster.elect("b");
  await cluster.member("a").call("command", "charge", "old leader");
  await expectError(() =>
    cluster.member("a").call("command", "donate", "early", 300),
  ).toMatchObject(unknown);
  await cluster.elect("a");
  await cluster.member("b").call("command", "charge", "canary leads");
  await cluster.member("a").call("command", "donate", "new command");

  await cluster.deploy("second", ["b"]);
  await cluster.elect("c");
  await cluster.member("b").call("command", "charge", "old leader again");

  await expectEverywhere(cluster, {
    "old leader": { cents: 9900 },
    "canary leads": { cents: 9500, currency: "EUR" },
    "new command": { cents: 100, currency: "EUR" },
    "old leader again": { cents: 9900 },
  });
});

test("a rollback keeps the effects of new commands, and a table that it does not know", async () => {
  const cluster = await Cluster.start("third");
  await cluster.member("a").call("command", "donate", "new");
  await cluster.member("a").call("command", "review", "new");

  await cluster.restartAll("first");
  await cluster.member("a").call("command", "gift", "old");
  await expectEverywhere(cluster, { new: { cents: 100, currency: "EUR" }, old: { cents: 0 } });
  await cluster.member("a").call("takeSnapshot");

  await cluster.deploy("third", ["a"]);
  expect(await cluster.member("a").call("read", "review", "new")).toBe("good");
});

test("a breaking step waits for all nodes, and then excludes the earlier release", async () => {
  const cluster = await Cluster.start("first");
  await cluster.member("a").call("command", "charge", "old");
  await cluster.deploy("breaking", ["a", "b"]);
  await cluster.elect("a");
  await expectError(() => cluster.member("a").call("migrate", 500)).toMatchObject({
    code: "QUORATE_MIGRATION_BLOCKED",
  });
  expect((await shopAt(cluster, "c")).payments).toEqual({ old: { cents: 9900 } });

  await cluster.deploy("breaking", ["c"]);
  await cluster.member("c").call("migrate");
  await expect(cluster.deploy("first", ["c"])).rejects.toMatchObject(outdated);
  await expect(shopAt(cluster, "c")).rejects.toMatchObject(outdated);
  await expect(cluster.member("c").call("command", "tip", "late")).rejects.toMatchObject(outdated);

  // The outdated member is needed for this commit.
  await cluster.stop("b");
  await cluster.member("a").call("command", "charge", "new");
  await cluster.launch("b", "breaking");
  await cluster.deploy("breaking", ["c"]);
  await expectEverywhere(cluster, {
    old: { cents: 9900, currency: "EUR" },
    new: { cents: 9500, currency: "EUR" },
  });
});

test("three releases, a migration and a rollback under load keep every value", async () => {
  const cluster = await Cluster.start("first");
  const load = new Load(cluster);
  onTestFinished(() => load.stop());
  const rollOut = async (release: "second" | "third") => {
    for (const id of ids) {
      await cluster.deploy(release, [id]);
      await cluster.elect(id);
      await load.acknowledgeMore();
    }
  };

  await load.acknowledgeMore();
  await rollOut("second");
  await cluster.member("b").call("migrate");
  await cluster.member("a").call("takeSnapshot");
  await rollOut("third");
  await rollOut("second");
  await load.stop();

  const { payments, calls } = await shopAt(cluster, "a");
  const migrated = [...load.acknowledged].map(([id, paid]) => [id, { currency: "EUR", ...paid }]);
  expect(payments).toMatchObject(Object.fromEntries(migrated));
  expect(load.rejected.filter((id) => id in payments)).toEqual([]);
  expect(calls, "each call has taken effect once").toBe(Object.keys(payments).length);
  const prices = new Set([...load.acknowledged.values()].map(({ cents }) => cents));
  expect(prices, "every release has led").toEqual(new Set([9900, 9500, 9000, 100, 0]));
  await expectEverywhere(cluster, payments);
});
