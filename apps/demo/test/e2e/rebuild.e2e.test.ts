// A node must stop if its files are corrupted or lack entries that it has acknowledged. Once its
// directory is moved aside, it is rebuilt from the other nodes, and no write is lost.

import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { Ledger } from "../../src/ledger.ts";
import { proveReplicas } from "../../src/replicas.ts";
import { until } from "../../src/wait.ts";
import { Workload } from "../../src/workload.ts";
import { ask, prepareCluster, startCluster, toBeVoter, transports } from "./harness.ts";

describe.each(transports)("over %s, a node with a flipped bit in its log", (transport) => {
  test("refuses to start, is rebuilt under load, votes again, and nothing is lost", async () => {
    const { cluster, observer } = await startCluster(3, transport);
    const ledger = new Ledger();
    const workload = new Workload({
      endpoints: cluster.urls,
      ledger,
      workers: 4,
      writesPerSecond: 200,
    });
    await acknowledge(ledger, 100);
    const victim = (await observer.leader()).id;
    await cluster.kill(victim);
    const { data } = cluster.member(victim);
    flipBit(join(data, "segment-0000000001.log"));

    const rejected = cluster.launch(victim);
    await expect(rejected.exited).resolves.toEqual({ code: 1, signal: null });
    expect(rejected.output).toContain("QUORATE_LOG_CORRUPT");
    expect(rejected.output).toContain("segment-0000000001.log is corrupted at offset");
    expect(rejected.output).toContain("move the data directory aside");

    moveAside(data);
    await cluster.start(victim);
    await acknowledge(ledger, 50);
    await toBeVoter({ cluster, observer }, victim);

    // The rebuilt node votes again, so the cluster survives the loss of either other node.
    const other = cluster.members.find(({ id }) => id !== victim)?.id ?? "";
    await cluster.kill(other);
    await acknowledge(ledger, 50);
    await workload.stop(20_000);
    await cluster.start(other);
    expect((await proveReplicas(cluster, ledger)).problems).toEqual([]);
  });
});

describe("flipped bits on two nodes of three", () => {
  test("stop both with a hint on what to do, the third serves stale reads, and nothing is lost", async () => {
    const { cluster, observer, client } = await startCluster();
    for (let count = 1; count <= 30; count += 1) {
      await client.call.counters.add({ name: "hits", by: 1 });
    }
    const [first = "", second = "", third = ""] = cluster.members.map(({ id }) => id);
    await observer.applied((await observer.leader()).commitIndex, [third]);
    const files = [first, second].map((id) =>
      join(cluster.member(id).data, "segment-0000000001.log"),
    );
    await Promise.all([first, second].map((id) => cluster.kill(id)));
    const intact = files.map((file) => readFileSync(file));
    files.forEach(flipBit);
    const corrupted = files.map((file) => readFileSync(file));

    const rejected = [first, second].map((id) => cluster.launch(id));
    for (const { exited } of rejected) {
      await expect(exited).resolves.toEqual({ code: 1, signal: null });
    }
    for (const { output } of rejected) {
      expect(output).toContain("QUORATE_LOG_CORRUPT");
      expect(output).toContain("segment-0000000001.log is corrupted at offset");
      expect(output).toMatch(/If a majority .* Otherwise .*quorate restore.*quorate recover/);
    }
    expect(files.map((file) => readFileSync(file))).toEqual(corrupted);

    // The third node alone is no quorum. It does not lead, accepts no writes, and serves only stale
    // reads.
    const { url } = cluster.member(third);
    expect((await ask(url, "/v1/status")).body).toMatchObject({ leader: null });
    const write = await ask(url, "/v1/counters/hits/increments", {
      method: "POST",
      body: { by: 1 },
    });
    expect(write).toMatchObject({
      status: 503,
      body: { code: "QUORATE_NO_LEADER", outcome: "none" },
    });
    const stale = await ask(url, "/v1/counters/hits?consistency=stale");
    expect(stale.body).toMatchObject({ value: 30 });

    // Repair one of the two nodes. That restores a majority, which readmits the other node.
    writeFileSync(files[0] ?? "", intact[0] ?? "");
    await cluster.start(first);
    moveAside(cluster.member(second).data);
    await cluster.start(second);
    await toBeVoter({ cluster, observer }, second);
    await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(31);
  });
});

describe("a node whose directory was replaced by an outdated copy of its data", () => {
  const storages = { tcp: "file", "tcp+tls": "sqlite", nats: "file" } as const;
  test.each(transports.map((transport) => [storages[transport], transport] as const))(
    "stops before it votes, is rebuilt, and nothing is lost (%s, %s)",
    async (type, transport) => {
      const { cluster, observer, client } = await prepareCluster(3, transport);
      for (const { configFile } of cluster.members) changeStorage(configFile, { type });
      await cluster.startAll();
      await client.call.counters.add({ name: "hits", by: 1 });
      const { data } = cluster.member("n2");
      await cluster.kill("n2");
      cpSync(data, `${data}-copy`, { recursive: true, filter: (path) => !path.endsWith(".sock") });
      await cluster.start("n2");
      // Over a broker, n3 accepts the new process only after a second. A write without n1 proves
      // that it has done so.
      await cluster.kill("n1");
      await client.call.counters.add({ name: "other", by: 1 });
      await cluster.start("n1");

      // Only n1 and n2 store these writes, and n2 then loses them. Together, n2 and n3 would be a
      // majority without the writes.
      await cluster.kill("n3");
      for (let count = 1; count <= 20; count += 1) {
        await client.call.counters.add({ name: "hits", by: 1 });
      }
      await Promise.all([cluster.kill("n1"), cluster.kill("n2")]);
      rmSync(data, { recursive: true });
      cpSync(`${data}-copy`, data, { recursive: true });
      const third = cluster.launch("n3");
      const outdated = cluster.launch("n2");
      await expect(outdated.exited).resolves.toEqual({ code: 1, signal: null });
      expect(outdated.output).toContain("QUORATE_STORE_OUTDATED");
      expect(outdated.output).toContain("outdated copy of its data");

      // The directory has stored the rejection: the next start ends before it contacts a peer.
      const again = cluster.launch("n2");
      await expect(again.exited).resolves.toEqual({ code: 1, signal: null });
      expect(again.output).toContain("outdated copy of its data");
      expect(again.output).not.toContain('"msg":"ready"');
      expect(again.output).toContain("move the directory aside");

      await cluster.start("n1");
      await third.ready;
      moveAside(data);
      await cluster.start("n2");
      await toBeVoter({ cluster, observer }, "n2");
      await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(22);
    },
  );
});

function moveAside(data: string): void {
  renameSync(data, `${data}-aside`);
}

function changeStorage(configFile: string, change: Readonly<Record<string, unknown>>): void {
  const config = JSON.parse(readFileSync(configFile, "utf8")) as Record<string, object>;
  writeFileSync(
    configFile,
    JSON.stringify({ ...config, storage: { ...config["storage"], ...change } }),
  );
}

async function acknowledge(ledger: Ledger, count: number): Promise<void> {
  const goal = ledger.acknowledged + count;
  await until({ what: `${count} writes`, withinMs: 30_000 }, () =>
    ledger.acknowledged >= goal ? true : undefined,
  );
}

/** Flips a bit in the middle of the written part of a file. */
function flipBit(file: string): void {
  const bytes = readFileSync(file);
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end -= 1;
  const at = 4096 + Math.floor((end - 4096) / 2);
  bytes[at] = (bytes[at] ?? 0) ^ 4;
  writeFileSync(file, bytes);
}
