// Two real processes use a real S3 server as their witness, under writes and reads of all levels.
// Each fault is healed before the next. `problems` reports every lost write and every old read.

import { s3Archive } from "@quorate/archive-s3";
import { findFreePorts } from "@quorate/testkit/ports";
import { S3Server, s3Credentials, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, test } from "vitest";
import { DatabaseCluster } from "../../src/faults/database/database-cluster.ts";
import { type Outage, outages } from "../../src/faults/database/outages.ts";
import { untilCondition, untilWhole } from "../../src/faults/database/pair.ts";
import { PeerNetwork } from "../../src/faults/peer-network.ts";

let s3: S3Server;
let url: string;

beforeEach(skipWithoutS3Server);
beforeEach(async () => {
  Object.assign(process.env, s3Credentials);
  s3 = await S3Server.start();
  url = s3.urlOf("production");
  return () => s3[Symbol.asyncDispose]();
});

test.each([
  ["is killed", outages.kill],
  ["is paused", outages.pause],
  ["loses its disk", outages.erase],
])("either node continues if the other %s", async (_, outage) => {
  await using cluster = await startPair({ n1: url, n2: url });

  await failEachInEachRole(cluster, outage);

  expect(await cluster.problems()).toEqual([]);
});

test("either node continues if the other is cut off, and its claim arrives late", async () => {
  const toBucket = new PeerNetwork();
  const [proxyPort = 0] = await findFreePorts(1);
  const peerPort = Number(new URL(s3.endpoint).port);
  await toBucket.addProxy({ proxyPort, peerPort });
  const proxyUrl = url.replace(`:${peerPort}`, `:${proxyPort}`);
  await using cluster = await startPair({ n1: proxyUrl, n2: proxyUrl });

  await failEachInEachRole(cluster, async (_, id) => {
    toBucket.cutOff({ pid: cluster.member(id).pid });
    await cluster.partition([id]);
    return () => {
      toBucket.heal();
      return cluster.partition([]);
    };
  });

  expect(await cluster.problems()).toEqual([]);
});

test("only one node continues if the link is cut, and both reach the bucket", async () => {
  await using cluster = await startPair({ n1: url, n2: url });

  for (const leader of cluster.ids) {
    await untilWhole(cluster, leader);
    await cluster.partition([leader]);
    const winner = await untilCondition(cluster, "QUORATE_ON_ONE_DISK");
    await untilCondition(cluster, "QUORATE_NO_LEADER/partnerRanAlone", cluster.othersThan(winner));
    await cluster.writesOn([winner]);
    await cluster.partition([]);
  }

  expect(await cluster.problems()).toEqual([]);
});

test("a pair serves while the bucket is down, slow or emptied, and fails over later", async () => {
  await using cluster = await startPair({ n1: url, n2: url });
  await untilWhole(cluster, "n1");

  s3.isAway = true;
  await untilCondition(cluster, "QUORATE_WITNESS_UNUSABLE/unreachable");
  await cluster.writesOn(cluster.ids);
  s3.isAway = false;
  await untilWhole(cluster, "n1");

  s3.latencyMs = 500;
  await untilWhole(cluster, "n2");
  await cluster.writesOn(cluster.ids);
  s3.latencyMs = 0;

  const deletedTicket = await untilWhole(cluster, "n2");
  await emptyBucket();
  await cluster.writesOn(cluster.ids);
  // A new leader checks the ticket at once. The periodic check would take half a minute.
  await expect.poll(() => untilWhole(cluster, "n1")).not.toBe(deletedTicket);
  await survive(cluster, outages.kill, "n1");

  expect(await cluster.problems()).toEqual([]);
});

test("behind two gateways that cache their listings, a partition stops both nodes", async () => {
  await using gateway = await S3Server.start("127.0.0.1", s3.directory);
  await using cluster = await startPair({ n1: url, n2: gateway.urlOf("production") });
  await untilCondition(cluster, "QUORATE_WITNESS_UNUSABLE/probeFailed");

  await cluster.partition(["n1"]);
  for (const id of cluster.ids) {
    await untilCondition(cluster, "QUORATE_NO_LEADER/witnessUnusable", [id]);
    expect(await cluster.member(id).call("health")).toMatchObject({ ticket: undefined });
  }
  await cluster.partition([]);

  expect(await cluster.problems()).toEqual([]);
});

function startPair(pair: Record<"n1" | "n2", string>): Promise<DatabaseCluster> {
  return DatabaseCluster.start({ pair, hasEagerReaders: true });
}

async function failEachInEachRole(cluster: DatabaseCluster, outage: Outage): Promise<void> {
  for (const leader of cluster.ids) {
    for (const victim of [...cluster.othersThan(leader), leader]) {
      await untilWhole(cluster, leader);
      await survive(cluster, outage, victim);
    }
  }
}

async function survive(cluster: DatabaseCluster, outage: Outage, victim: string): Promise<void> {
  const bringBack = await outage(cluster, victim);
  await cluster.writesOn(cluster.othersThan(victim));
  await bringBack();
}

async function emptyBucket(): Promise<void> {
  const archive = s3Archive(url);
  for await (const { key } of archive.list("")) await archive.delete(key);
}
