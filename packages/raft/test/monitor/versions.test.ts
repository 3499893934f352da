// Tests that every node can see the application version that each member last reported.

import { memoryDisk } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { healthOf } from "../../src/index.ts";
import { DisplayNames } from "../../src/monitor/display-names.ts";
import { TestCluster, type TestNode } from "../support/cluster.ts";
import { Fleet } from "../support/fleet.ts";
import { startMember } from "../support/member.ts";

function versionsOn(node: Pick<TestNode, "currentStatus" | "monitor">) {
  return healthOf(node).members.map(({ version }) => version);
}

async function upgradedCluster(): Promise<TestCluster> {
  const cluster = new TestCluster(3);
  onTestFinished(() => cluster.close());
  const options = { advertise: { version: "2" }, onEvent() {} };
  for (const id of cluster.ids) await cluster.start(id, options);
  await cluster.roles();
  return cluster;
}

test("named members report their versions to every node", async () => {
  const cluster = await upgradedCluster();

  for (const node of cluster.nodes.values()) expect(versionsOn(node)).toEqual(["2", "2", "2"]);
});

test.each([
  { change: "an older version", version: "1", losesDisk: false },
  { change: "no version", version: undefined, losesDisk: false },
  { change: "an older version and an empty disk", version: "1", losesDisk: true },
])("a member that restarts with $change no longer looks upgraded", async (restart) => {
  const { version, losesDisk } = restart;
  const cluster = await upgradedCluster();

  await cluster.node("n3").close({ handOver: false });
  if (losesDisk) cluster.disks.set("n3", memoryDisk());
  await cluster.start("n3", { advertise: { version } });
  await cluster.clock.run(2000);

  for (const node of cluster.nodes.values()) expect(versionsOn(node)).toEqual(["2", "2", version]);
});

test("nodes that use `peers` report their versions, including their own", async () => {
  const fleet = new Fleet(startMember);
  onTestFinished(() => fleet.crash());
  const instances = await fleet.bootstrap({ advertise: { version: "2" } });

  for (const { raft } of instances) expect(versionsOn(raft)).toEqual(["2", "2", "2"]);
});

test("a new node that uses `peers` doesn't report any version until it has joined", async () => {
  const fleet = new Fleet(startMember);
  onTestFinished(() => fleet.crash());
  await fleet.bootstrap({ advertise: { version: "1" } });

  const newcomer = await fleet.start(4, { advertise: { version: "2" } });
  expect(versionsOn(newcomer.raft)).toEqual([undefined]);

  await fleet.ready([newcomer]);
  expect(versionsOn(newcomer.raft).map(String).toSorted()).toEqual(["1", "1", "1", "2"]);
});

test("a restarted node doesn't report versions until it has met a leader", async () => {
  const cluster = await upgradedCluster();
  await cluster.node("n3").close({ handOver: false });
  cluster.isolate("n3");

  const node = await cluster.start("n3", { advertise: { version: "2" }, onEvent() {} });
  await cluster.clock.run(1000);

  expect(versionsOn(node)).toEqual([undefined, undefined, undefined]);
});

test("a node keeps reporting versions while it's between leaders", async () => {
  const cluster = await upgradedCluster();

  cluster.isolate("n3");
  await cluster.clock.run(2000);

  expect(versionsOn(cluster.node("n3"))).toEqual(["2", "2", "2"]);
});

test.each(["1", undefined])("an announced version of %s overrides the log's", (version) => {
  const names = new DisplayNames();
  names.follow({ voters: ["a"], learners: [], records: [{ id: "a", address: '{"version":"2"}' }] });
  names.announcedBy = () => ({ version });

  expect(names.versionOf("a")).toBe(version);
});

test.each([{ http: "http://a:80" }, { client: "a:81" }, { name: "a" }])(
  "a named member can't advertise %j",
  async (advertise) => {
    await expect(new TestCluster(3).start("n1", { advertise })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      hint: expect.stringContaining("only set `version`"),
    });
  },
);
