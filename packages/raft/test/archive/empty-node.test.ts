// Tests that a node with no data refuses to bootstrap if its archive already contains a cluster or
// can't be listed. Otherwise a lost disk could silently turn into an empty database.
import { memoryDisk } from "@quorate/memory";
import { expect, test } from "vitest";
import type { NodeEvent } from "../../src/index.ts";
import { ArchivedCluster } from "../support/archived-cluster.ts";
import { word } from "../support/cluster.ts";

const hint = expect.stringContaining("restoreCluster(");
const used = { code: "QUORATE_NOT_BOOTSTRAPPED", reason: "onlyInArchive", hint };

/** Leaves another cluster's objects in the archive, as if that cluster had lost all its disks. */
async function fillArchive(cluster: ArchivedCluster): Promise<ArchivedCluster> {
  const lost = await new ArchivedCluster(1, { archive: cluster.archive }).startAll();
  await lost.stop("n1");
  return cluster;
}

function termsOf({ nodes }: ArchivedCluster): number[] {
  return Array.from(nodes.values(), (node) => node.currentStatus().term);
}

test("a sole voter immediately reports a non-empty archive in its status and errors", async () => {
  const cluster = await fillArchive(new ArchivedCluster(1));
  const node = await cluster.start("n1");
  await cluster.clock.run(1);

  expect(node.currentStatus().conditions).toMatchObject([used]);
  await expect(node.propose(word("a"))).rejects.toMatchObject({ hint, outcome: "none" });
  await expect(node.query("all")).rejects.toMatchObject({ hint });
  const ready = cluster.clock.settle(node.ready({ timeoutMs: 12_000 }));
  await expect(ready).rejects.toMatchObject({ hint });
});

test("a node bootstraps once its archive is emptied, even if unrelated files remain", async () => {
  const cluster = await fillArchive(new ArchivedCluster(1));
  const node = await cluster.start("n1");
  await cluster.clock.run(1000);

  cluster.objects.clear();
  cluster.objects.set("notes/readme.txt", word("a"));
  await cluster.clock.run(5000);

  expect(node.currentStatus()).toMatchObject({ role: "leader", conditions: [] });
});

test.each([
  { fault: "fails", before: () => Promise.reject(new Error("refused")), cause: /refused/ },
  { fault: "hangs", before: () => new Promise<void>(() => {}), cause: /hasn't responded/ },
])("a node delays bootstrapping while the listing $fault", async ({ before, cause }) => {
  const cluster = new ArchivedCluster(1);
  cluster.before = before;
  const node = await cluster.start("n1");
  await cluster.clock.run(4000);
  await expect(node.propose(word("a"))).rejects.toThrow(cause);
  expect(node.currentStatus().conditions).toMatchObject([{ reason: "archive" }]);

  cluster.isAway = false;
  await cluster.clock.run(12_000);

  expect(node.currentStatus()).toMatchObject({ role: "leader", archive: { conditions: [] } });
});

test.each([1, 3])("a %i-node cluster logs its archive only at bootstrap", async (size) => {
  const cluster = new ArchivedCluster(size);
  const ids = ["n1", "n2", "n3"].slice(0, size);
  const lines: string[] = [];
  const warn = (_: object, text: string) => void lines.push(text);
  const logger = { debug() {}, info() {}, warn, error: warn };
  for (const id of ids) await cluster.start(id, { logger });
  await cluster.clock.run(3000);
  expect(cluster.nodes.get("n1")?.currentStatus().conditions).toEqual([]);

  for (const id of ids) await cluster.stop(id);
  for (const id of ids) await cluster.start(id, { logger });
  await cluster.clock.run(3000);

  expect(lines.filter((line) => line.includes("archive"))).toEqual([
    expect.stringContaining(`archive "${cluster.archive.name}" is empty`),
  ]);
});

test("a non-empty archive is reported in preference to an expired bootstrapUntil", async () => {
  const cluster = await fillArchive(new ArchivedCluster(3));
  const node = await cluster.start("n1", { bootstrapUntil: "2020-01-01T00:00Z" });

  await cluster.clock.run(4000);

  const detail = expect.stringContaining("No response from n2");
  expect(node.currentStatus().conditions).toMatchObject([{ ...used, detail }]);
});

test.each([
  { listing: "finds a cluster", before: () => Promise.resolve() },
  { listing: "hangs", before: () => new Promise<void>(() => {}) },
])("one voter blocks bootstrap if its next listing $listing", async ({ before }) => {
  const cluster = new ArchivedCluster(3);
  await cluster.start("n3");
  await cluster.clock.run(1000);
  await fillArchive(cluster);
  cluster.before = before;
  await cluster.clock.run(10_000);

  await cluster.start("n1", { archive: undefined });
  await cluster.start("n2", { archive: undefined });
  await cluster.clock.run(3000);

  expect(termsOf(cluster)).toEqual([0, 0, 0]);
});

test.each([false, true])("an empty node can rejoin (archive down: %s)", async (isAway) => {
  const cluster = await new ArchivedCluster(3).startAll();
  await cluster.write("a");
  await cluster.stop("n3");
  cluster.disks.set("n3", memoryDisk());
  cluster.isAway = isAway;
  const events: NodeEvent[] = [];

  const node = await cluster.start("n3", { onEvent: (event) => events.push(event) });
  await cluster.clock.settle(node.ready({ timeoutMs: 5000 }));

  expect(events).not.toContainEqual(expect.objectContaining({ code: used.code }));
  expect(events).not.toContainEqual(expect.objectContaining({ type: "archiveEmpty" }));
});

test("an initial voter that sees the first upload joins, even if the leader dies", async () => {
  const cluster = new ArchivedCluster(3);
  const events: NodeEvent[] = [];
  const late = await cluster.start("n3", { onEvent: (event) => events.push(event) });
  await cluster.clock.run(4000);
  await cluster.start("n2");
  await cluster.start("n1", {
    onEvent(event) {
      if (event.type === "roleChanged" && event.role === "leader") cluster.isolate("n3");
    },
  });
  await cluster.write("a", 1500);
  await cluster.stop("n1");
  expect(late.explain()).toContain("already contains a cluster");

  cluster.network.heal();
  await cluster.clock.settle(late.ready({ timeoutMs: 5000 }));

  expect(events).not.toContainEqual(expect.objectContaining(used));
});
