// Operators see the state of the archive, and none of its faults stops the cluster or a deploy.

import { ids } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { faultyArchive, leaveGap, outage } from "../support/faulty-archive.ts";
import { OperatedCluster } from "../support/operated-cluster.ts";

test("the status, the metrics and the commands show how far the archive has come", async () => {
  await using cluster = await OperatedCluster.start({ archive: faultyArchive() });
  await cluster.write();
  await cluster.clock.run(2500);

  const { archive, commitIndex } = await cluster.status("n2");
  expect(archive).toEqual({ name: "s3://shop", archivedIndex: commitIndex, lagMs: 0, gaps: 0 });
  expect((await cluster.get("n2", "/metrics")).text).toContain(
    `quorate_archived_index{raft_cluster="test",node_id="n2",node_name="n2"} ${commitIndex}\n`,
  );
  const stdout = expect.stringContaining(`archive s3://shop  index ${commitIndex}  lag 0 ms\n`);
  expect(await cluster.cli(["status"])).toMatchObject({ exitCode: 0, stdout });
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 0, stdout });
});

test("a cluster without an archive reports no lag, not even 0", async () => {
  await using cluster = await OperatedCluster.start();
  expect(await cluster.status("n1")).not.toHaveProperty("archive");
  expect((await cluster.get("n1", "/metrics")).text).not.toMatch(/^quorate_archive/m);
  expect((await cluster.cli(["doctor"])).stdout).not.toContain("archive");
});

test("doctor names the failure of the archive before its lag, but after a dead node", async () => {
  const archive = faultyArchive();
  await using cluster = await OperatedCluster.start({ archive });
  await cluster.lead("n2");
  // Let the followers finish their startup checks, so that only the leader sees the outage.
  await cluster.clock.run(5000);
  await outage(cluster, archive, 32_000);

  const { exitCode, stdout } = await cluster.cli(["doctor"]);
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^Cause \(on n2\): .*s3:\/\/shop.* Hint: Check the archive's address/);
  expect(stdout).toMatch(/n1 {2}archive "s3:\/\/shop" is missing the last 3\d s of writes/);
  await cluster.kill("n3");
  expect((await cluster.cli(["doctor"])).stdout).toMatch(/^Cause \(on n3\): /);
});

test("a failing archive fails no probe, and delays no replacement of a node", async () => {
  const archive = faultyArchive();
  await using cluster = await OperatedCluster.start({ archive });
  archive.fault = "denied";
  await cluster.write();
  await cluster.startEmpty("n3", { archive });
  await cluster.clock.run(32_000);

  for (const id of ids) {
    expect(await cluster.get(id, "/livez")).toMatchObject({ status: 200 });
    expect(await cluster.get(id, "/readyz")).toMatchObject({ status: 200 });
  }
  const { exitCode, stdout } = await cluster.cli(["status"]);
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/archive denied, archive behind[^]*tolerates 1 /);
  await cluster.lead("n3");
  expect(await cluster.status("n3")).toMatchObject({ role: "leader" });
});

test("doctor lists a gap, but does not fail, because no step can close it", async () => {
  const archive = faultyArchive();
  await using cluster = await OperatedCluster.start({ archive });
  await leaveGap(cluster, archive);

  const { exitCode, stdout } = await cluster.cli(["doctor"]);
  expect(stdout).toMatch(
    /^cluster .*\narchive .* 1 gap\n[^]*n1 {2}the node has left 1 gap in the archive/,
  );
  expect(exitCode).toBe(0);
});

test("doctor says what to do if empty nodes have found the archive of their cluster", async () => {
  const archive = faultyArchive();
  await using cluster = await OperatedCluster.start({ archive });
  await cluster.write();
  await cluster.clock.run(2500);
  for (const id of ids) await cluster.kill(id);
  for (const id of ids) await cluster.startEmpty(id, { archive });
  await cluster.clock.run(5000);

  const { stdout } = await cluster.cli(["doctor"]);
  expect(stdout).toMatch(/^Cause \(on n\d\): .*archive[^]*Hint: .*restore/);
  expect(await cluster.get("n1", "/readyz")).toMatchObject({ status: 503 });
  await cluster.kill("n3");
  expect((await cluster.cli(["doctor"])).stdout).toMatch(
    /^Cause \(on n1\): .*already contains a cluster/,
  );
});

test("doctor names a node without the option, even before it leads", async () => {
  await using cluster = await OperatedCluster.start({ archive: faultyArchive() });
  await cluster.startEmpty("n3");
  await cluster.clock.run(3000);

  const stdout = expect.stringMatching(
    /^Cause \(on n3\): the `archive` option isn't set[^]*\narchive s3:/,
  );
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 1, stdout });
  await cluster.lead("n3");
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 1, stdout });
});
