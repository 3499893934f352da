// Recovery after the loss of a majority, with real processes. The directory of one node, or a saved
// snapshot, becomes a new cluster.
import { createHash } from "node:crypto";
import {
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { ask, type Cluster, prepareCluster, quorate } from "@quorate/demo/fixtures";
import { until } from "@quorate/demo/wait";
import { byDepth } from "@quorate/repo/depth";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

const timeout = 120_000;
/** A token counts microseconds. During a test, only a restore can raise a token by this much. */
const YEAR_OF_TOKENS = 365 * 86_400e6;
const increments = "/v1/counters/hits/increments";

/**
 * Returns every file with a hash of its contents. Two kinds of files change without a write: locks
 * are sockets that come and go, and SQLite moves its write-ahead log into the database whenever the
 * database is opened.
 */
function contentOf(directory: string): readonly string[] {
  const names = readdirSync(directory).filter((name) => !/lock|sqlite/.test(name));
  return names.map(
    (name) =>
      `${name} ${createHash("sha256")
        .update(readFileSync(join(directory, name)))
        .digest("hex")}`,
  );
}

function entriesOf(cluster: Cluster, id: string): Readonly<Record<string, object>> {
  return JSON.parse(readFileSync(cluster.member(id).configFile, "utf8")).members;
}

/** Retries an addition with the same idempotency key until it is acknowledged. */
async function add(url: string, key: string): Promise<Readonly<Record<string, unknown>>> {
  return until({ what: "a write to be acknowledged", withinMs: 20_000 }, async () => {
    const headers = { "idempotency-key": key };
    const reply = await ask(url, increments, { method: "POST", headers, body: {} }).catch(
      () => undefined,
    );
    return reply?.status === 200 ? reply.body : undefined;
  });
}

test.each(byDepth({ normal: ["file"], deep: ["file", "sqlite"] }))(
  "a survivor goes on alone in a new cluster that rejects the old nodes and grows again (%s)",
  { timeout },
  async (type) => {
    const { cluster, observer, client } = await prepareCluster(3);
    for (const { id } of cluster.members) cluster.configure(id, { storage: { type } });
    await cluster.startAll();
    for (let at = 0; at < 20; at += 1) await client.call.counters.add({ name: "hits", by: 1 });
    const { lastApplied } = await observer.leader();
    await observer.applied(lastApplied, ["n1"]);
    const { data } = cluster.member("n1");
    const into = join(temporaryDirectory(), "n1");
    const recover = [
      "recover",
      "--data",
      data,
      "--into",
      into,
      "--cluster",
      "second",
      "--id",
      "n1",
    ];
    expect((await quorate([...recover, "--yes"])).stderr).toContain("QUORATE_DATA_LOCKED");
    for (const { id } of cluster.members) await cluster.kill(id);

    const before = contentOf(data);
    const asked = await quorate(recover);
    expect(asked).toMatchObject({
      exitCode: 2,
      stdout: "",
      stderr: expect.stringContaining("WILL BE LOST"),
    });
    expect(asked.stderr).toContain("Nothing was changed. Add `--yes`");
    expect(existsSync(into)).toBe(false);
    const done = await quorate([...recover, "--yes"]);
    expect(done).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('only member of new cluster "second"'),
    });
    expect(contentOf(data), "the old directory").toEqual(before);
    expect((await quorate(recover)).stderr, "what the old directory holds").toBe(asked.stderr);
    expect((await quorate([...recover, "--yes"])).stderr).toContain("isn't an empty directory");
    expect(readdirSync(join(into, ".."))).toEqual(["n1"]);

    const { n3 } = entriesOf(cluster, "n1");
    cluster.configure("n1", { cluster: "second", data: into });
    await cluster.start("n1");
    const { url } = cluster.member("n1");
    expect(await add(url, "after")).toMatchObject({ value: 21 });
    await cluster.start("n2");
    await until({ what: "the old member to be rejected", withinMs: 20_000, everyMs: 100 }, () =>
      cluster.process("n2")?.output.includes("QUORATE_CLUSTER_MISMATCH") ? true : undefined,
    );
    await cluster.kill("n2");

    rmSync(cluster.member("n3").data, { recursive: true });
    cluster.configure("n3", { cluster: "second" });
    await cluster.start("n3");
    const { peer, http } = n3 as { readonly peer: string; readonly http: string };
    const argv = ["members", "add", "n3", "--peer", peer, "--http", http, "--endpoints", url];
    const added = await quorate(argv);
    expect(added).toMatchObject({ exitCode: 0 });
    const status = await observer.leader();
    await observer.applied(status.lastApplied, ["n1", "n3"]);
    const copy = await ask(cluster.member("n3").url, "/v1/counters/hits");
    expect(copy.body).toMatchObject({ value: 21 });
  },
);

test("a saved snapshot becomes a new cluster with every write acknowledged before, keys included", {
  timeout,
}, async () => {
  const { cluster, observer } = await prepareCluster(3);
  await cluster.startAll();
  const leader = await observer.leader();
  const { url } = cluster.member(leader.id);
  for (let at = 0; at < 20; at += 1) await add(url, `key-${at}`);
  const directory = temporaryDirectory();
  const file = join(directory, "backup.snapshot");
  const endpoints = cluster.urls.join(",");
  const saved = await quorate(["snapshot", "save", file, "--endpoints", endpoints]);
  expect(saved).toMatchObject({ exitCode: 0, stderr: "" });
  expect(saved.stdout).toMatch(/state of cluster \w+ at index \d+, downloaded from http/);
  const lostToken = await lockToken(endpoints);
  for (const { id } of cluster.members) await cluster.kill(id);

  const data = join(directory, "restored");
  const initialVoter = ["--data", data, "--cluster", "second", "--id", "n1"];
  const cut = join(directory, "cut.snapshot");
  writeFileSync(cut, readFileSync(file));
  truncateSync(cut, readFileSync(file).length - 1);
  const rejected = await quorate(["restore", cut, ...initialVoter]);
  expect(rejected.stderr).toContain("QUORATE_SNAPSHOT_CORRUPT");
  const rotten = readFileSync(file);
  rotten[rotten.length - 1] = (rotten.at(-1) ?? 0) ^ 1;
  writeFileSync(cut, rotten);
  expect((await quorate(["restore", cut, ...initialVoter])).stderr).toContain(
    "QUORATE_SNAPSHOT_CORRUPT",
  );
  expect(existsSync(data)).toBe(false);
  expect(await quorate(["restore", file, ...initialVoter, "--http", "127.0.0.1:1"])).toMatchObject({
    exitCode: 0,
  });

  const { n1 } = entriesOf(cluster, "n1");
  cluster.configure("n1", { cluster: "second", data, members: { n1 } });
  await cluster.start("n1");
  const own = cluster.member("n1").url;
  expect(await add(own, "key-19")).toMatchObject({ value: 20 });
  expect(await add(own, "new")).toMatchObject({ value: 21 });
  expect(await lockToken(own)).toBeGreaterThan(lostToken + YEAR_OF_TOKENS);
});

async function lockToken(endpoints: string): Promise<number> {
  const program = ["/bin/sh", "-c", "echo $QUORATE_LOCK_TOKEN"];
  return Number.parseInt(
    (await quorate(["lock", "x", "--ttl-ms", "5000", "--endpoints", endpoints, "--", ...program]))
      .stdout,
    10,
  );
}
