// `quorate status`, `quorate doctor` and `/readyz` report faults of real nodes.

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { memoryDisk, memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import { brokerDown, ids, unreachable } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { OperatedCluster } from "../support/operated-cluster.ts";

test("a healthy cluster tolerates one failure and has no conditions", async () => {
  await using cluster = await OperatedCluster.start();
  const stdout = expect.stringMatching(
    /quorum 2 {2}tolerates 1 more failure {2}id [0-9a-f]{16,}\n/,
  );
  expect(await cluster.cli(["status"])).toEqual({ exitCode: 0, stdout, stderr: "" });
  expect(await cluster.cli(["doctor"])).toEqual({ exitCode: 0, stdout, stderr: "" });
});

test("doctor lists plain text without failing, because the operator has chosen it", async () => {
  await using cluster = await OperatedCluster.start();
  const condition = { code: "QUORATE_PLAIN_TEXT", detail: "plain TCP", until: "restart" } as const;
  cluster.report("n1", { type: "condition", ...condition });
  const stdout = expect.stringMatching(/Conditions\n {2}n1 {2}plain TCP/);
  expect(await cluster.cli(["doctor"])).toEqual({ exitCode: 0, stdout, stderr: "" });
});

test("a leader that no majority confirms does not count, although it still claims to lead", async () => {
  await using cluster = await OperatedCluster.start({
    raft: { checkQuorum: false, leaderLease: false },
  });
  cluster.loses = () => true;
  expect(await cluster.cli(["status"])).toMatchObject({
    exitCode: 3,
    stdout: expect.stringMatching(/unconfirmed.*NO LEADER/s),
  });
  expect((await cluster.status("n1")).role).toBe("leader");
});

type Fault = [name: string, inject: (cluster: OperatedCluster) => unknown, expected: string];

test.each<Fault>([
  ["a silent member", (c) => (c.loses = ({ from }) => from === "n3"), "silent"],
  ["a broken link between followers", (c) => c.report("n3", unreachable("n2")), "n2: unreachable"],
  ["a full disk", (c) => c.fullDisks.add("n3"), "disk full"],
  ["a lost broker", (c) => c.report("n3", brokerDown), "broker unreachable"],
  ["an empty disk", (c) => c.startEmpty("n3"), "replaced"],
  [
    "missing entries",
    (c) => (c.loses = ({ type, to }) => type === "appendRequest" && to === "n3"),
    "behind",
  ],
])("with %s the table names it, and no failure is tolerated", async (_name, inject, error) => {
  await using cluster = await OperatedCluster.start({ raft: { readmission: "manual" } });
  await inject(cluster);
  await cluster.write();
  await cluster.clock.run(1500);
  const { exitCode, stdout } = await cluster.cli(["status"]);
  expect(stdout).toMatch(
    new RegExp(`^n3 .*${error}\n.* tolerates 0 more failures \\(1 impaired\\)`, "m"),
  );
  expect([exitCode, (await cluster.cli(["doctor"])).exitCode]).toEqual([0, 1]);
});

test("--watch prints only changes, and continues when its one endpoint fails", async () => {
  await using cluster = await OperatedCluster.start();
  let rounds = 0;
  const argv = [
    "status",
    "--watch",
    "--count",
    "4",
    "--interval-ms",
    "1",
    "--endpoints",
    "n1.test",
    "-o",
    "json",
  ];
  const { stdout } = await cluster.cli(argv, async (url) => {
    if (!url.includes("n1.test/v1/status?") || (rounds += 1) !== 3) return;
    await cluster.kill("n1");
    await cluster.clock.run(2000);
  });
  expect(
    stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line).tolerates),
  ).toEqual([1, 0]);
});

test.each<Fault>([
  [
    "two nodes are down",
    (c) => Promise.all([c.kill("n1"), c.kill("n2")]),
    "n1, n2 can't be reached. Start at least 1 of them.",
  ],
  [
    "the broker is down",
    (c) => ids.map((id) => c.report(id, brokerDown)),
    "(on n1): no connection to broker",
  ],
  [
    "all links are broken",
    (c) => ids.map((id, i) => c.report(id, unreachable(ids[i + 1] ?? "n1"))),
    "too few of them can reach",
  ],
  [
    "two disks are empty",
    (c) => Promise.all([c.startEmpty("n1"), c.startEmpty("n2")]),
    "data directory is empty on n1, n2",
  ],
  [
    "an initial voter is missing",
    (c) => Promise.all([c.startEmpty("n1"), c.startEmpty("n2"), c.kill("n3")]),
    "Start n3.",
  ],
  [
    "the event loops stall",
    async (c) => {
      for (let count = 0; count < 3; count += 1) await c.clock.jump(1000);
    },
    'event loop on node "n1" is slow',
  ],
  [
    "two nodes have stopped, but still serve HTTP",
    (c) => Promise.all(["n1", "n2"].map((id) => c.service(id).node.close({ timeoutMs: 0 }))),
    '"n1" has stopped; it was closed. Hint: restart',
  ],
  ["messages vanish", () => {}, "votes aren't arriving"],
])("doctor names the cause when %s", async (_name, inject, cause) => {
  await using cluster = await OperatedCluster.start();
  cluster.loses = () => true;
  await inject(cluster);
  await cluster.clock.run(1500);
  const { exitCode, stdout } = await cluster.cli(["doctor"]);
  expect([exitCode, /^Cause\b.*/.exec(stdout)?.[0]]).toEqual([3, expect.stringContaining(cause)]);
});

test.each<Fault>([
  ["a stopped node", (c) => c.kill("n3"), "http://n3.test didn't respond"],
  ["a full disk", (c) => c.fullDisks.add("n3"), 'node "n3" is out of disk space'],
  ["a lost broker", (c) => c.report("n3", brokerDown), "no connection to broker"],
])(
  "doctor begins with %s, and not with its symptom on the leader",
  async (_name, inject, cause) => {
    await using cluster = await OperatedCluster.start();
    cluster.loses = ({ from }) => from === "n3";
    await inject(cluster);
    await cluster.clock.run(1500);
    expect((await cluster.cli(["doctor"])).stdout).toMatch(
      new RegExp(`^Cause \\(on n3\\): ${cause}.*Hint: `),
    );
  },
);

test("doctor names the lost disks of a majority that has no HTTP addresses", async () => {
  const members = { n1: "n1", n2: "n2", n3: "n3" };
  await using cluster = await OperatedCluster.start({ members });
  await Promise.all(["n2", "n3"].map((id) => cluster.kill(id)));
  await cluster.clock.run(1000);
  await Promise.all(["n2", "n3"].map((id) => cluster.startEmpty(id, { members })));
  await cluster.clock.run(7000);
  const { stdout } = await cluster.cli(["doctor", "--endpoints", "n1.test"]);
  expect(stdout).toMatch(
    /^Cause: .*different data directories .* in place of n2, n3.*quorate recover/,
  );
});

test("doctor counts no voters while no node has data", async () => {
  await using cluster = await OperatedCluster.start();
  await Promise.all(["n1", "n2", "n3"].map((id) => cluster.kill(id)));
  await cluster.startEmpty("n1");
  const { stdout } = await cluster.cli(["doctor", "--endpoints", "n1.test"]);
  expect(stdout).toContain("cluster test  NO LEADER  all responding nodes are empty\n");
});

test("doctor advises no recovery for a node that is cut off from a working cluster", async () => {
  await using cluster = await OperatedCluster.start();
  cluster.loses = ({ from, to }) => from === "n3" || to === "n3";
  await cluster.clock.run(7000);
  const { stdout } = await cluster.cli(["doctor"]);
  expect(stdout).toMatch(/^Cause \(on n3\): .*has no leader.*check that this node can reach/);
  expect(stdout).not.toContain("recover");
  expect(await adviceOf(cluster)).not.toContain("recover");
});

/** Returns all output of `status` and `doctor`, as text and as JSON. */
async function adviceOf(cluster: OperatedCluster): Promise<string> {
  let output = "";
  for (const line of ["status", "status -o json", "doctor", "doctor -o json"]) {
    const { stdout, stderr } = await cluster.cli(line.split(" "));
    output += stdout + stderr;
  }
  return output;
}

test("no command advises a recovery while all voters run without a leader", async () => {
  await using cluster = await OperatedCluster.start();
  cluster.loses = () => true;
  await cluster.clock.run(7000);
  expect(await adviceOf(cluster)).not.toContain("recover");
});

test("no command advises a recovery while the missing voters reject connections", async () => {
  await using cluster = await OperatedCluster.start();
  await Promise.all(["n2", "n3"].map((id) => cluster.kill(id)));
  const rejection = { peer: "n2", code: "QUORATE_TLS_FAILED", detail: "another secret" };
  cluster.report("n1", { type: "peerUnreachable", ...rejection });
  const advice = await adviceOf(cluster);
  expect(advice).toContain("connections to n2 are being rejected");
  expect(advice).not.toContain("recover");
});

test.each([
  { code: "QUORATE_NO_LEADER", reason: "disksReplaced" },
  { code: "QUORATE_NOT_BOOTSTRAPPED", reason: "onlyInArchive" },
])("a node's own advice for $reason is dropped if the command sees a leader", async (cause) => {
  await using cluster = await OperatedCluster.start();
  const condition = { ...cause, detail: "other disks", hint: "recover, in any wording" };
  cluster.report("n3", { type: "condition", ...condition, until: "restart" });
  const advice = await adviceOf(cluster);
  expect(advice).toContain("other disks");
  expect(advice).not.toContain("recover");
});

test("a bundle has events and metrics of all nodes, and neither passwords nor data", async () => {
  await using cluster = await OperatedCluster.start();
  const folder = temporaryDirectory();
  await cluster.write("secret-key", "secret-value");
  await cluster.cli([
    "doctor",
    "--bundle",
    join(folder, "b.json"),
    "--endpoints",
    "http://me:secret@n1.test",
  ]);
  const text = await readFile(join(folder, "b.json"), "utf8");
  expect(text).not.toContain("secret");
  expect(Object.keys(JSON.parse(text).metrics)).toEqual(ids);
  expect(JSON.parse(text).events).toContainEqual(
    expect.objectContaining({ node: "n3", type: "started" }),
  );
});

test("a state that differs from the leader's is reported while no majority can decide", async () => {
  await using cluster = await OperatedCluster.start();
  cluster.loses = ({ type, from }) => type === "callResponse" && from === "n2";
  await cluster.corrupt("n3", "corrupted");
  await cluster.write();
  await cluster.clock.run(3000);
  expect((await cluster.status("n3")).conditions).toMatchObject([
    { code: "QUORATE_STATE_DIVERGED" },
  ]);
  expect((await cluster.cli(["status"])).stdout).toMatch(/^n3 .*state diverged$/m);
  expect(await cluster.cli(["doctor"])).toMatchObject({
    exitCode: 1,
    stdout: expect.stringMatching(/"n3" has diverged from the leader.*directory aside/s),
  });
  await cluster.write("corrupted");
  await cluster.clock.run(200);
  expect((await cluster.status("n3")).conditions).toEqual([]);
});

test("doctor and /readyz name the step that ends a fork", async () => {
  await using cluster = new OperatedCluster();
  for (const id of ids) {
    const disk = memoryDisk();
    const members = { [id]: { http: `http://${id}.test` } };
    cluster.loses = () => true;
    await cluster.startEmpty(id, { members, storage: memoryLogStorage(disk) });
    await cluster.settle(cluster.service(id).node.ready());
    await cluster.startEmpty(id, { storage: memoryLogStorage(disk) });
  }
  cluster.loses = () => false;
  await cluster.clock.run(3000);

  const step = "choose which cluster's data to keep";
  const probe = await cluster.get("n1", "/readyz?writes=optional");
  expect.soft(probe).toMatchObject({ status: 503, text: expect.stringContaining(step) });
  const { stdout } = await cluster.cli(["doctor"]);
  expect(stdout.split("\n")[0]).toContain(step);
  expect((await cluster.cli(["status"])).stderr).toContain(step);
  const ofOne = await cluster.cli(["doctor", "--endpoints", "n1.test"]);
  expect(ofOne.stdout.split("\n")[0]).toContain(step);
});

/** By default, the disk is empty. If the others have compacted their logs, it gets a snapshot. */
async function startWithSnapshots(cluster: OperatedCluster, id: string, disk = memoryDisk()) {
  const snapshots = { store: memorySnapshotStore(disk), retainEntries: 0, retainBytes: 0 };
  await cluster.startEmpty(id, { storage: memoryLogStorage(disk), snapshots });
}

async function clusterWithSnapshots(): Promise<OperatedCluster> {
  const cluster = new OperatedCluster();
  for (const id of ids) await startWithSnapshots(cluster, id);
  await cluster.clock.run(1000);
  await cluster.lead("n1");
  await cluster.write();
  return cluster;
}

/** Gives a node an empty disk, which n1 fills with a snapshot. */
async function copyLeaderTo(cluster: OperatedCluster, id: string, disk = memoryDisk()) {
  await cluster.kill(id);
  await cluster.settle(cluster.service("n1").node.raft.takeSnapshot());
  await startWithSnapshots(cluster, id, disk);
  await cluster.clock.run(3000);
  await cluster.write();
  await cluster.clock.run(3000);
}

function stoppedNodes(cluster: OperatedCluster): readonly string[] {
  return ids.filter((id) => cluster.service(id).node.signal.aborted);
}

test("a wrong leader and its copy do not outvote the only intact node", async () => {
  await using cluster = await clusterWithSnapshots();
  await cluster.kill("n3");
  await cluster.corrupt("n1", "corrupted");

  await copyLeaderTo(cluster, "n3");
  expect(stoppedNodes(cluster)).toEqual([]);
  expect(cluster.service("n2").node.machine.divergence).toBeDefined();

  // The way out of the guide: the intact node leads, and the others copy it, one after the other.
  await cluster.lead("n2");
  await cluster.write();
  await cluster.clock.run(3000);
  expect(stoppedNodes(cluster)).toEqual([]);
  for (const id of ["n1", "n3"]) {
    await startWithSnapshots(cluster, id);
    await cluster.clock.run(5000);
  }
  await cluster.write();
  await cluster.clock.run(3000);
  expect(stoppedNodes(cluster)).toEqual([]);
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 0 });
  const reading = cluster.service("n1").node.read.registers.get("corrupted");
  expect(await cluster.settle(reading)).toBeUndefined();
});

test("a copy of a wrong leader does not outvote the intact node after a restart", async () => {
  await using cluster = await clusterWithSnapshots();
  await cluster.kill("n3");
  await cluster.corrupt("n1", "corrupted");
  const disk = memoryDisk();
  await copyLeaderTo(cluster, "n3", disk);

  await startWithSnapshots(cluster, "n3", disk);
  await cluster.clock.run(3000);
  await cluster.write();
  await cluster.clock.run(3000);

  expect(stoppedNodes(cluster)).toEqual([]);
});

test("an outvoted node recovers on an empty disk, and then helps to outvote another", async () => {
  await using cluster = await clusterWithSnapshots();
  await cluster.corrupt("n3", "corrupted");
  await cluster.clock.run(1000);
  expect(stoppedNodes(cluster)).toEqual(["n3"]);

  await copyLeaderTo(cluster, "n3");
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 0 });

  await cluster.corrupt("n2", "corrupted");
  await cluster.clock.run(1000);
  expect(stoppedNodes(cluster)).toEqual(["n2"]);
});
