// What the commands, the status, the metrics and the log say about two voters with a witness.

import { memoryDisk, memoryLogStorage } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { faultyArchive, outage } from "../support/faulty-archive.ts";
import { OperatedCluster } from "../support/operated-cluster.ts";

async function startPair(options: { readonly voters?: number } = {}) {
  const cluster = new OperatedCluster();
  const archive = faultyArchive();
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  await cluster.startPair({ archive, ...options });
  await cluster.write();
  await cluster.clock.run(2000);
  return {
    cluster,
    archive,
    ask: (id: string, ...argv: string[]) => cluster.cli([...argv, "--endpoints", `${id}.test`]),
    logOf: async (id: string) => (await cluster.events(id)).map(({ text }) => text).join("\n"),
    metricsOf: async (id: string) => {
      const { text } = await cluster.get(id, "/metrics");
      const series = text.matchAll(/^quorate_(on_one_disk|witness_ready)\S+ (\d)/gm);
      return Array.from(series, ([, name, value]) => `${name} ${value}`);
    },
  };
}

test("a whole pair tolerates one failure, and needs no attention", async () => {
  const { cluster, ask, metricsOf, logOf } = await startPair();

  const stdout = expect.stringContaining("quorum 2, or 1 with the witness  tolerates 1 more");
  expect(await ask("n2", "status")).toMatchObject({ exitCode: 0, stdout });
  expect(await ask("n2", "doctor")).toMatchObject({ exitCode: 0, stdout });
  expect((await cluster.status("n1")).witness).toEqual({ isReady: true, isOnOneDisk: false });
  expect(await metricsOf("n1")).toEqual(["on_one_disk 0", "witness_ready 1"]);
  expect(await metricsOf("n2")).toEqual([]);
  expect(await logOf("n2")).toContain("learners none; the witness holds failover ticket ");
});

test.each([
  ["a learner", 3000, 2],
  ["removed", 35_000, 1],
])("writes are on one disk while the absent node is %s", async (_, absentMs, members) => {
  const { cluster, ask, metricsOf, logOf } = await startPair({ voters: 2 });
  await cluster.kill("n1");
  await cluster.clock.run(absentMs);

  expect((await cluster.status("n2")).members).toHaveLength(members);
  expect((await ask("n2", "status")).stdout).toMatch(/on one disk[^]*ONE DISK {2}tolerates 0/);
  const stdout = expect.stringMatching(/only stored on one disk.*\s+Hint: Start or reconnect/);
  expect(await ask("n2", "doctor")).toMatchObject({ exitCode: 1, stdout });
  expect(await ask("n2", "members", "list")).toMatchObject({ stdout });
  expect(await metricsOf("n2")).toEqual(["on_one_disk 1", "witness_ready 0"]);
  expect(await logOf("n2")).toMatch(/votes from n1; the witness .* continue alone/);
  expect(await logOf("n2")).toMatch(/ticket \S+ was dropped[^]*QUORATE_ON_ONE_DISK: /);
});

test("a pair without its witness tolerates no failure, and names both ways out of one", async () => {
  const { cluster, archive, ask, metricsOf } = await startPair();
  await outage(cluster, archive, 3000);

  expect((await ask("n2", "status")).stdout).toMatch(/witness unusable[^]*ready {2}tolerates 0/);
  const stdout = expect.stringMatching(/^Cause \(on n1\): the witness is unusable/);
  expect(await ask("n2", "doctor")).toMatchObject({ exitCode: 1, stdout });
  expect(await metricsOf("n1")).toEqual(["on_one_disk 0", "witness_ready 0"]);

  await cluster.kill("n1");
  await cluster.clock.run(12_000);
  const advice = (await ask("n2", "doctor")).stdout;
  expect(advice).toMatch(/^Cause: .*restore access to the archive, or start node "n1"/);
  expect(advice).not.toContain("recover");
});

test("a restore is advised only when the node that ran alone is gone, and with its loss", async () => {
  const { cluster, ask, logOf } = await startPair();
  cluster.loses = () => true;
  await cluster.clock.run(12_000);
  const { stdout, stderr } = await ask("n2", "status");
  expect(stdout).toContain("waiting for partner");
  expect(stderr + (await ask("n2", "doctor")).stdout).not.toMatch(/recover|restore/);

  await cluster.kill("n1");
  expect((await ask("n2", "doctor")).stdout).toMatch(
    /^Cause: .*"n1", which may have been running alone.*start node "n1".*restore.*lose any writes/,
  );
  expect(await logOf("n2")).toContain("QUORATE_NO_LEADER/partnerRanAlone");
});

test("doctor names the ways out when both nodes are behind their archive", async () => {
  const cluster = new OperatedCluster();
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const members = { n1: { http: "http://n1.test" }, n2: { http: "http://n2.test" } };
  const options = { members, witness: true, archive: faultyArchive() };
  const disks = { n1: memoryDisk(), n2: memoryDisk() };
  const startBoth = async (given: typeof disks) => {
    for (const id of ["n1", "n2"]) await cluster.kill(id);
    for (const [id, disk] of Object.entries(given)) {
      await cluster.startEmpty(id, { ...options, storage: memoryLogStorage(disk) });
    }
  };
  await startBoth(disks);
  await cluster.clock.run(1000);
  await cluster.lead("n1");
  const copies = structuredClone(disks);
  await cluster.write();
  await cluster.clock.run(2000);

  await startBoth(copies);
  await cluster.clock.run(6000);
  const { stdout } = await cluster.cli(["doctor", "--endpoints", "n1.test"]);
  expect(stdout).toMatch(/^Cause.*entries that this node doesn't have[^]*quorate restore.*clone/);
});

test("the log reports when writes are on two disks again", async () => {
  const { cluster, ask, logOf } = await startPair();
  cluster.loses = () => true;
  await cluster.clock.run(3000);
  cluster.loses = () => false;
  await cluster.clock.run(5000);

  expect(await logOf("n1")).toContain("QUORATE_ON_ONE_DISK resolved");
  expect(await ask("n1", "doctor")).toMatchObject({ exitCode: 0 });
});
