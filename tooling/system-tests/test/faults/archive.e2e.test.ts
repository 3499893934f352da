// Real processes archive to a real S3 server, and then lose all their disks. A restore returns a
// prefix of the history, with every write up to the index that was reported as archived.

import { Cluster, Observer } from "@quorate/demo/fixtures";
import { serverCommand } from "@quorate/demo/server-command";
import { S3Server, s3Credentials, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { type ArchivedCluster, restore, runDisaster } from "../../src/faults/archive/disaster.ts";
import { readTickets, Tickets } from "../../src/faults/archive/tickets.ts";
import { DatabaseCluster, ids } from "../../src/faults/database/database-cluster.ts";
import { inspectFile } from "../../src/faults/database/database-file.ts";

beforeEach(skipWithoutS3Server);
beforeEach(() => void Object.assign(process.env, s3Credentials));

test("the counter service is restored from S3 after the loss of all disks", async () => {
  await using s3 = await S3Server.start();
  const url = s3.urlOf("production");
  const cluster = await startService(3, url);
  const tickets = new Tickets(cluster.members.map(({ clientUrl }) => clientUrl));
  onTestFinished(() => tickets.stop());
  const archived = await runDisaster(ofService(cluster, tickets), s3);
  await tickets.stop();

  const { data, clientUrl } = cluster.member("n1");
  expect(await restore(url, "--data", data, "--id", "n1")).toBeGreaterThanOrEqual(archived.index);
  await cluster.start("n1");
  const { all, next } = await readTickets(clientUrl);

  const end = Math.max(...all.map(({ revision }) => revision));
  const prefix = tickets.acknowledged.filter(({ revision }) => revision <= end);
  const certain = all.filter(({ ticket }) => !tickets.inDoubt.has(ticket));
  console.log(`${certain.length} of ${tickets.acknowledged.length} tickets are restored`);
  expect(end).toBeGreaterThanOrEqual(archived.position);
  expect(certain.toSorted(byTicket)).toEqual(prefix.toSorted(byTicket));
  expect(next.ticket).toBeGreaterThan(Math.max(...all.map(({ ticket }) => ticket)));
  expect(next.revision).toBeGreaterThan(tickets.lastRevision);
});

test("a database is restored from S3 after the loss of all disks", async () => {
  await using s3 = await S3Server.start();
  const url = s3.urlOf("production");
  await using cluster = await DatabaseCluster.start({ archive: url });
  const archived = await runDisaster(ofDatabase(cluster), s3);
  await cluster.clients.stop();

  const file = cluster.dataOf("restored.db");
  expect(await restore(url, "--to", file)).toBeGreaterThanOrEqual(archived.index);
  const { integrity, history, view } = inspectFile(file);
  const { checker } = cluster.clients;
  console.log(`${history.length} of ${checker.knownLength} transfers are restored`);
  checker.cutAt(history.length);
  checker.onRead({ member: file, consistency: "stale", minLength: archived.position, view });
  expect(integrity).toBe("ok");
  expect([...checker.problems(history)]).toEqual([]);

  await restore(url, "--data", cluster.dataOf("n1"), "--id", "n1");
  expect(await cluster.start("n1").call("read", "lease")).toEqual(view);
  await cluster.execute("n1", "delete from history");
});

test("a node restarts with wrong credentials, and reports them without the secret", async () => {
  await using s3 = await S3Server.start();
  const cluster = await startService(1, s3.urlOf("production"));
  const { next } = await readTickets(cluster.member("n1").clientUrl);
  const output = () => cluster.process("n1")?.output;
  await expect.poll(output).toMatch(/archive \W*s3:\S+production\W* is empty/);
  await cluster.kill("n1");
  process.env["AWS_SECRET_ACCESS_KEY"] = "hunter2";
  await cluster.start("n1");
  await expect.poll(output).toContain("check `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`");
  expect(output()).not.toContain("hunter2");
  expect((await readTickets(cluster.member("n1").clientUrl)).next.ticket).toBe(next.ticket + 1);
});

async function startService(nodes: number, archive: string): Promise<Cluster> {
  const options = { command: serverCommand(), nodes, transport: "tcp", storage: "file" };
  const cluster = await Cluster.create({ ...options, config: { archive, archiveKey: "none" } });
  onTestFinished(() => cluster.close());
  await cluster.startAll();
  return cluster;
}

function ofService(cluster: Cluster, tickets: Tickets): ArchivedCluster {
  const observer = new Observer(cluster);
  return {
    leader: async () => (await observer.leader()).id,
    start: (id) => cluster.start(id),
    kill: (id) => cluster.kill(id),
    dataOf: (id) => cluster.member(id).data,
    position: () => tickets.lastRevision,
    statuses: async () => [...(await observer.statuses()).values()],
  };
}

function ofDatabase(cluster: DatabaseCluster): ArchivedCluster {
  return {
    leader: () => cluster.leader(),
    start: (id) => cluster.start(id),
    kill: (id) => cluster.kill([id]),
    dataOf: (id) => cluster.dataOf(id),
    position: () => cluster.clients.checker.knownLength,
    statuses: () => Promise.all(ids.map((id) => cluster.member(id).call("progress"))),
  };
}

function byTicket(one: { ticket: number }, other: { ticket: number }): number {
  return one.ticket - other.ticket;
}
