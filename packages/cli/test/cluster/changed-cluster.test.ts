// Commands that outlive their cluster, and endpoints that belong to two clusters.

import { QuorateError } from "@quorate/contracts";
import { fakeClusterId, FakeService, oneNode } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import type { CliIo } from "../../src/program/cli.ts";
import { isCall, run } from "../support/run.ts";

const otherId = "00000000000000aa";

function otherCluster(id = "n1"): FakeService {
  const service = new FakeService({ id });
  service.status = { clusterId: otherId };
  return service;
}

/** One address whose cluster is replaced after the first request that matches. */
function replacedAfter(matches: (init: RequestInit) => boolean, { losesResponse = false } = {}) {
  const lost = new FakeService();
  const next = otherCluster();
  let present = lost;
  const fetch: CliIo["fetch"] = async (url, init) => {
    const response = await present.handle(new Request(url, init));
    if (present === next || !matches(init)) return response;
    present = next;
    if (losesResponse) throw Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" });
    return response;
  };
  return { lost, next, run: (...argv: string[]) => run(argv, oneNode().nodes, { fetch }) };
}

test("a write whose response was lost is not retried in the next cluster", async () => {
  const address = replacedAfter(isCall, { losesResponse: true });
  const ended = await address.run("counter", "add", "hits");
  expect(ended).toMatchObject({ exitCode: 4, stdout: "" });
  expect(ended.stderr).toContain("QUORATE_CLUSTER_CHANGED");
  expect([address.lost.proposals, address.next.proposals]).toEqual([1, 0]);
});

test.each([["counter add hits"], ["members wait"]])(
  "%s ends with 5 if the cluster changes after its first response",
  async (command) => {
    const address = replacedAfter(() => true);
    const ended = await address.run(...command.split(" "));
    expect(ended).toMatchObject({ exitCode: 5, stdout: "" });
    expect(ended.stderr).toContain("QUORATE_CLUSTER_CHANGED");
    expect(address.next.proposals).toBe(0);
  },
);

test("--if-match with the id of another cluster changes no member", async () => {
  const { service, nodes } = oneNode();
  const ended = await run(["members", "remove", "n3", "--if-match", `0@${otherId}`], nodes);
  expect(ended.exitCode).toBe(5);
  expect(service.changes).toEqual([]);
});

test.each([
  ["status", "stderr"],
  ["doctor", "stdout"],
] as const)(
  "%s reports an endpoint of another cluster with the same names",
  async (command, stream) => {
    const nodes = { ...oneNode().nodes, "127.0.0.1:9101": otherCluster() };
    const ended = await run([command], nodes);
    expect(ended.exitCode).toBe(1);
    expect(ended.stdout).toContain(`id ${fakeClusterId}`);
    expect(ended[stream]).toContain(`http://127.0.0.1:9101 belongs to cluster ${otherId}`);
  },
);

test("a member with the data of another cluster does not count for the quorum", async () => {
  const leader = new FakeService();
  const peers = leader.leaderStatus().peers.map((peer) => ({ ...peer, lastContactMs: 5000 }));
  leader.status = { peers };
  const nodes = { ...oneNode(leader).nodes, "127.0.0.1:8102": otherCluster("n2") };
  const { stdout } = await run(["status"], nodes);
  expect(stdout).toMatch(/^n2 .* other cluster$/m);
  expect(stdout).toContain("(2 down)");
});

/** A voter of three without a leader, which warns of a peer with another cluster id. */
function leaderless(id: string, clusterId: string): FakeService {
  const service = new FakeService({ id });
  const condition = {
    code: "QUORATE_CLUSTER_MISMATCH",
    detail: "a peer has the data of another cluster",
    hint: "start the wrong node with an empty directory",
  } as const;
  const role = "follower";
  service.status = { clusterId, role, leaderId: undefined, peers: [], conditions: [condition] };
  service.failure = new QuorateError({ code: "QUORATE_NO_LEADER", message: "no leader" });
  return service;
}

test.each(["status", "doctor"])("%s blames no node if no id has a majority", async (command) => {
  const { stdout, stderr, exitCode } = await run([command], {
    "127.0.0.1:8102": leaderless("n2", otherId),
    "127.0.0.1:8103": leaderless("n3", fakeClusterId),
  });
  const output = stdout + stderr;
  expect(output).toContain("no leader or majority to show which cluster");
  expect(output).toContain(`"n2" has cluster ID ${otherId}`);
  expect(output).toContain(`"n3" has cluster ID ${fakeClusterId}`);
  expect(output).not.toMatch(
    /, not cluster |other cluster$|correct data directory|an empty|rebuild/m,
  );
  expect(exitCode).toBe(3);
});

test("doctor names the node whose id differs from that of a majority", async () => {
  const { stdout } = await run(["doctor"], {
    "127.0.0.1:8101": leaderless("n1", otherId),
    "127.0.0.1:8102": leaderless("n2", fakeClusterId),
    "127.0.0.1:8103": leaderless("n3", fakeClusterId),
  });
  expect(stdout).toContain(`8101 belongs to cluster ${otherId}, not cluster ${fakeClusterId}`);
});
