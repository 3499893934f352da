// Runs commands through a single address, such as a load balancer or a forwarded port, when none of
// the nodes' advertised addresses can be reached.

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import {
  FakeService,
  ids,
  MemoryCluster,
  noLeader,
  VirtualCluster,
} from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

type Fetch = (url: string, init: RequestInit) => Promise<Response>;

const env = { QUORATE_ENDPOINTS: "balancer" };
const refused: Fetch = () =>
  Promise.reject(Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" }));
const blackHole: Fetch = () => new Promise(() => {});
const otherService: Fetch = () => Promise.resolve(new Response("Not found", { status: 404 }));
/** Another cluster whose nodes have the same names, and which always has a leader. */
const otherCluster: Fetch = async (url, init) => {
  const service = new FakeService({ id: new URL(url).hostname.slice(0, 2) });
  service.status = { clusterId: "00000000000000aa" };
  return service.handle(new Request(url, init));
};

/** Returns a CLI whose requests go to each of the backends in turn. */
function behindBalancer(toNode: Fetch, backends: readonly string[], advertised = refused) {
  let count = 0;
  const fetch: Fetch = (url, init) => {
    if (new URL(url).host !== "balancer") return advertised(url, init);
    return toNode(url.replace("balancer", `${backends[count++ % backends.length]}.test`), init);
  };
  return (line: string) => run(line.split(" "), {}, { env, fetch });
}

/** Sends one request at a time, because each one moves the virtual clock. */
function inTurns(cluster: VirtualCluster): Fetch {
  let previous: Promise<unknown> = Promise.resolve();
  return (url) => {
    const response = previous.then(() => cluster.fetch(url));
    previous = response.catch(() => {});
    return response;
  };
}

test.each([
  ["refuse connections", refused],
  ["drop packets", blackHole],
  ["lead to another cluster", otherCluster],
  ["lead to another service", otherService],
  ["all lead to the same node", undefined],
])("a cluster is healthy even if its advertised addresses %s", async (_name, advertised) => {
  await using cluster = await VirtualCluster.start();
  const toNode = inTurns(cluster);
  const toN2: Fetch = (url, init) => toNode(url.replace(/n\d\.test/, "n2.test"), init);
  const cli = behindBalancer(toNode, ["n2", "n3"], advertised ?? toN2);

  const status = await cli("status");
  expect(status.exitCode).toBe(0);
  expect(status.stdout).toMatch(
    /^n1 +n1\.test +LEADER .*\nn2 +n2\.test +follower .*\nn3 .* follower /m,
  );
  expect(status.stdout).toContain("tolerates 1 more failure  id");
  expect(status.stderr).toMatch(/^n1, n3: status relayed by another node .*\n$/);
  expect(await cli("doctor")).toMatchObject({ exitCode: 0, stderr: "" });
  expect(await cli("leader show")).toMatchObject({ exitCode: 0, stderr: "" });
  expect(await cli("status --watch --count 2 --interval-ms 1")).toMatchObject({ exitCode: 0 });
});

test("an unreachable node's full disk and different release are both reported", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.startEmpty("n3", { version: "2.0.0" });
  await cluster.clock.run(3000);
  cluster.fullDisks.add("n3");
  const cli = behindBalancer(inTurns(cluster), ["n2"]);

  expect((await cli("status")).stdout).toMatch(/^n3 .*2\.0\.0.*disk full\n.*\(1 impaired\)/m);
  const { exitCode, stdout } = await cli("doctor");
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^Cause \(on n3\): node "n3" is out of disk space/);
  expect(stdout).toContain('the node reports version "2.0.0"');
});

test("a stopped node is down, even if the balancer and another cluster stand in for it", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.kill("n3");
  await cluster.clock.run(1500);
  const cli = behindBalancer(inTurns(cluster), ["n3", "n2", "n2"], otherCluster);

  const status = await cli("status");
  expect(status.exitCode).toBe(0);
  expect(status.stdout).toContain("tolerates 0 more failures (1 down)");
  expect(status.stderr).toMatch(/^n3: the node isn't responding to the leader/m);
  const { members, nodes } = JSON.parse((await cli("status -o json")).stdout);
  expect(members).toMatchObject([{ liveness: "up" }, { liveness: "up" }, { liveness: "down" }]);
  expect(nodes).toMatchObject([{ reachable: false }, { reachable: true }, { reachable: false }]);
  const stdout = expect.stringMatching(/^Cause \(on n3\): the node isn't responding to the leader/);
  expect(await cli("doctor")).toMatchObject({ exitCode: 1, stdout });
});

test("a frozen node behind the balancer doesn't hold up a command", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.kill("n3");
  await cluster.clock.run(1500);
  const toNode = inTurns(cluster);
  const frozen: Fetch = (url, init) => (url.includes("n3.test") ? blackHole : toNode)(url, init);
  const backends = ["n3", ...Array.from({ length: 50 }, () => "n2")];

  const status = await behindBalancer(frozen, backends)("status");
  expect(status).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("(1 down)") });
  expect(await behindBalancer(frozen, backends)("members list")).toMatchObject({ exitCode: 0 });
});

test("a node that's cut off can't tell whether the others are down, but a balancer can", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.loses = ({ from, to }) => from === "n3" || to === "n3";
  await cluster.clock.run(1500);
  const forwarded = behindBalancer(inTurns(cluster), ["n3"], otherCluster);

  const stdout = expect.stringContaining("NO LEADER (2 unknown)");
  expect(await forwarded("status")).toMatchObject({ exitCode: 3, stdout });
  expect((await forwarded("doctor")).stdout).toMatch(/^Cause: .*n1, n2\. They may be down, or /);
  // Reaching the one address that the operator listed doesn't show that the others should work.
  const toNode = inTurns(cluster);
  const fetch: Fetch = (url, init) => (url.includes("n3.test") ? toNode : refused)(url, init);
  const firewalled = await run(["status"], {}, { env: { QUORATE_ENDPOINTS: "n3.test" }, fetch });
  expect(firewalled).toMatchObject({ exitCode: 3, stdout });
  const balanced = await behindBalancer(inTurns(cluster), ["n3", "n2"])("status");
  expect(balanced.exitCode).toBe(0);
  expect(balanced.stdout).toContain("tolerates 0 more failures (1 impaired)");
});

test.each(["n1", "n3"])("%s isn't down while only its Raft thread responds", async (busy) => {
  await using cluster = await VirtualCluster.start();
  cluster.loses = ({ type, to }) => type === "callRequest" && to === busy;
  const cli = behindBalancer(inTurns(cluster), ["n2"], otherService);

  const status = await cli("status");
  expect(status.exitCode).toBe(0);
  expect(status.stdout).toMatch(/^n1 .* LEADER /m);
  expect(status.stdout).toContain("tolerates 1 more failure (1 up but not reporting)");
  const stdout = expect.stringContaining(`Cause (on ${busy}): the node is up, but didn't report`);
  expect(await cli("doctor")).toMatchObject({ exitCode: 1, stdout });
});

test("relaying doesn't hide that a listed endpoint answers with an error", async () => {
  await using cluster = await VirtualCluster.start();
  const toNode = inTurns(cluster);
  const fetch: Fetch = (url, init) => (url.includes("n3.test") ? otherService : toNode)(url, init);

  const doctor = await run(["doctor", "--endpoints", "n1.test,n2.test,n3.test"], {}, { fetch });
  expect(doctor.exitCode).toBe(1);
  expect(doctor.stdout).toMatch(/^Cause \(on n3\): http:\/\/n3\.test responded with status 404/);
  expect(doctor.stdout).toContain("tolerates 1 more failure  id");
});

test("a bundle files each node's events and metrics under that node", async () => {
  await using cluster = await VirtualCluster.start();
  const file = join(temporaryDirectory(), "bundle.json");
  await behindBalancer(inTurns(cluster), ["n2", "n3"])(`doctor --bundle ${file}`);

  const { metrics, events } = JSON.parse(await readFile(file, "utf8"));
  for (const node of ids) {
    expect(metrics[node]).toContain(`node_id="${node}"`);
    expect(events).toContainEqual(expect.objectContaining({ node, type: "started" }));
  }
});

async function followersOf(cluster: MemoryCluster): Promise<readonly string[]> {
  const leader = await cluster.leader();
  return cluster.ids.filter((id) => id !== leader);
}

test("every other command works through the followers", async () => {
  await using cluster = await MemoryCluster.start(3);
  const followers = await followersOf(cluster);
  await cluster.startNewNode("n4");
  const cli = behindBalancer((url, init) => cluster.fetch(url, init), followers);
  const directory = temporaryDirectory();

  for (const line of [
    "members wait",
    "members add n4 --http n4.test:80 --learner --wait",
    "members promote n4 --wait",
    "members demote n4",
    "members remove n4 --wait",
    "snapshot take",
    `snapshot save ${join(directory, "saved")}`,
    `backup ${directory}`,
    "counter add hits",
    "counter get hits",
    "locks list",
    "locks release unused",
    "jobs list",
    "leader transfer",
  ]) {
    expect({ line, ...(await cli(line)) }).toMatchObject({ line, exitCode: 0, stderr: "" });
  }
});

test("a follower lists each member's progress, and readmits one that lost its disk", async () => {
  await using cluster = await MemoryCluster.start(3, { readmission: "manual" });
  const [follower = "", wiped = ""] = await followersOf(cluster);
  const cli = behindBalancer((url, init) => cluster.fetch(url, init), [follower]);
  await cli("members wait");
  await cluster.wipeNode(wiped);
  const list = async () => (await cli("members list")).stdout;

  await expect.poll(list).toMatch(new RegExp(`^${wiped} .* replaced, awaiting readmission`, "m"));
  expect((await cli(`members readmit ${follower}`)).stderr).toContain("nothing to readmit");
  expect(await cli(`members readmit ${wiped} --wait`)).toMatchObject({ exitCode: 0 });
  expect((await list()).match(/ \d+ ms +ok$/gm)).toHaveLength(3);
});

test("a node gives up waiting for a leader before the command times out", async () => {
  const service = new FakeService({ id: "n2" });
  service.failure = noLeader;
  const cli = behindBalancer(async (url, init) => service.handle(new Request(url, init)), ["n2"]);

  const ended = await inVirtualTime(() => cli("members list --timeout-ms 100"));
  expect(ended.exitCode).toBe(3);
  expect(service.lastQuery).toMatchObject({ timeoutMs: 50 });
});
