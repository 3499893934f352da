// The status, the metrics and the problems of members with a database.

import { readFileSync } from "node:fs";
import { healthOf, metricsOf } from "@quorate/raft";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Database } from "../../src/database.ts";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { DatabaseFiles } from "../../src/wal/database-files.ts";
import { blockWrites } from "../support/blocked-writes.ts";
import { immediateFileSystem } from "../support/immediate-file-system.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const steps = ["create table orders (item)"];
const noSpace = Object.assign(new Error("no space"), { code: "ENOSPC" });

function problemsOf({ node }: Database): string[] {
  return healthOf(node).conditions.map(({ code, detail }) => `${code}: ${detail}`);
}

function metricOf({ node }: Database, name: string): number[] | undefined {
  const metric = metricsOf(node).find((each) => each.name === `quorate_${name}`);
  return metric?.values.map(({ value }) => value);
}

describe("the status of a database", () => {
  it("has its size and its hash, and the pages that a checkpoint takes from the WAL", async () => {
    const cluster = await VirtualCluster.start(steps);
    const { leader, follower } = cluster;
    await cluster.settle(follower.sql`insert into orders values ('tea')`);
    const before = healthOf(follower.node).database;

    await cluster.settle(follower.node.takeSnapshot());

    const { hash } = healthOf(leader.node).database ?? {};
    expect(before).toMatchObject({ sizeBytes: 2 * PAGE_BYTES, hash, checkpoints: 0 });
    expect(before?.walBytes).toBeGreaterThanOrEqual(2 * PAGE_BYTES);
    expect(healthOf(follower.node).database).toMatchObject({ walBytes: 0, checkpoints: 1 });
  });

  it("has the transaction that keeps writes waiting, until it ends", async () => {
    const cluster = await VirtualCluster.start(steps);
    const { leader } = cluster;
    const finish = await blockWrites(cluster);

    expect(healthOf(leader.node).database?.transaction).toBeDefined();
    expect(metricOf(leader, "database_waiting_writes")).toEqual([2]);
    await finish();
    const idle = { transaction: undefined, waitingWrites: 0 };
    expect(healthOf(leader.node).database).toMatchObject(idle);
  });

  it("has only metrics that the guide describes", async () => {
    const { leader } = await VirtualCluster.start();
    const guide = readFileSync(new URL("../../../../docs/sqlite/operations.md", import.meta.url));

    const names = metricsOf(leader.node).flatMap(
      ({ name }) => name.match(/^quorate_database.*/) ?? [],
    );

    expect(names).toContain("quorate_database_bytes");
    expect(names.filter((name) => !guide.includes(`\`${name}\``))).toEqual([]);
  });
});

describe("a full disk", () => {
  it("is a problem while a committed write waits for space", async () => {
    const cluster = await VirtualCluster.start(steps);
    const { leader, follower } = cluster;
    const addFrames = Reflect.get(DatabaseFiles.prototype, "addFrames");
    const full = vi.spyOn(DatabaseFiles.prototype, "addFrames");
    onTestFinished(() => full.mockRestore());
    full.mockImplementation(function (this: DatabaseFiles, ...parts) {
      if (this.name.directory === follower.engine.directory) throw noSpace;
      return addFrames.apply(this, parts);
    });

    await cluster.settle(leader.sql`insert into orders values ('tea')`);
    await cluster.clock.run(500);

    expect(problemsOf(follower)).toEqual([
      expect.stringMatching(/FULL: node "." is out of disk space/),
      expect.stringMatching(/FULL.*can't apply/),
    ]);
    expect(metricOf(follower, "condition")).toEqual([1]);
    full.mockRestore();
    await cluster.clock.run(2000);
    expect(problemsOf(follower)).toEqual([]);
  });

  it("is a problem while a checkpoint is postponed", async () => {
    const cluster = await VirtualCluster.start(steps, { limits: { checkpointFrames: 8 } });
    const { leader } = cluster;
    const full = vi.spyOn(immediateFileSystem, "open").mockRejectedValue(noSpace);
    onTestFinished(() => full.mockRestore());

    await cluster.settle(leader.sql`insert into orders values (zeroblob(50000))`);
    await cluster.clock.run(500);

    expect(problemsOf(leader)).toEqual([expect.stringMatching(/FULL.*space for a checkpoint/)]);
    full.mockRestore();
    await cluster.clock.run(11_000);
    expect(problemsOf(leader)).toEqual([]);
  });
});

describe("an empty node", () => {
  it("reports the progress of its copy until openDatabase resolves", async () => {
    const cluster = await VirtualCluster.start(steps, {
      node: { snapshots: { retainEntries: 0 } },
    });
    const { id } = cluster.follower.node;
    await cluster.crash(id);
    cluster.loseDisk(id);
    await cluster.settle(cluster.leader.sql`insert into orders values (randomblob(1000000))`);
    await cluster.files();
    cluster.isLost = (message) => message.type === "snapshotRequest" && message.offsetBytes > 0;
    const reports = () =>
      cluster.problems.flatMap((event) =>
        event.type === "condition" && event.code === "QUORATE_MEMBER_BEHIND" ? event.detail : [],
      );

    const opening = cluster.start(id);
    await cluster.clock.run(4000);

    expect(reports()).toEqual([
      `node "${id}" is receiving the database: 256.0 KiB of 986.3 KiB (25%)`,
    ]);
    cluster.isLost = () => false;
    const opened = await cluster.settle(opening);
    const count = reports().length;
    await cluster.settle(opened.sql`insert into orders values ('tea')`);
    await cluster.clock.run(10_000);
    expect(reports()).toHaveLength(count);
  });
});

it("counts stale reads, although they pass no part of Raft", async () => {
  const { leader } = await VirtualCluster.start(steps);
  const { counts } = leader.node.monitor.measurements.operations.stale.durationsMs;
  counts.fill(0);
  await leader.stale.sql`select * from orders`;
  expect(counts[0]).toBe(1);
});
