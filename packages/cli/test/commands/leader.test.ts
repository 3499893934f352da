// The commands `leader show` and `leader transfer`.

import {
  FakeService,
  MemoryCluster,
  noLeader,
  notLeader,
  oneNode,
  timedOut,
  transferAborted,
  transferRejected,
} from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

function follower(id: string, term: number, leaderId: string | undefined): FakeService {
  const service = new FakeService({ id });
  service.failure = leaderId === undefined ? noLeader : notLeader;
  service.status = { role: "follower", term, leaderId, peers: [] };
  return service;
}

test("show prints the leader, its term and its address", async () => {
  const { nodes } = oneNode();
  const stdout = "n1 is the leader in term 2 (http://127.0.0.1:8101)\n";
  expect(await run(["leader", "show"], nodes)).toEqual({ exitCode: 0, stdout, stderr: "" });
});

test("show -o json has a version, and names the endpoint that reported the leader", async () => {
  const shown = await run(["leader", "show", "-o", "json"], oneNode().nodes);
  expect(JSON.parse(shown.stdout)).toEqual({
    schemaVersion: 1,
    leader: { id: "n1", http: "http://127.0.0.1:8101" },
    term: 2,
    endpoint: "http://127.0.0.1:8101",
    confirmed: true,
  });
});

test("show finds the leader through any node", async () => {
  const nodes = { ...oneNode().nodes, "127.0.0.1:8102": follower("n2", 2, "n1") };
  const shown = await run(["leader", "show", "--endpoints", "127.0.0.1:8102"], nodes);
  expect(shown).toEqual({
    exitCode: 0,
    stdout: "n1 is the leader in term 2 (http://127.0.0.1:8101)\n",
    stderr: "",
  });
});

test("a leader that only a follower reports is shown with a warning", async () => {
  const shown = await run(["leader", "show"], { "127.0.0.1:8102": follower("n2", 5, "n3") });
  expect(shown).toEqual({
    exitCode: 0,
    stdout: "n3 is the leader in term 5 (http://127.0.0.1:8103)\n",
    stderr: expect.stringMatching(/reported by http:\/\/127\.0\.0\.1:8102, but not confirmed/),
  });
});

test("a leader of an earlier term that has not stepped down yet is ignored", async () => {
  const nodes = { ...oneNode().nodes, "127.0.0.1:8102": follower("n2", 3, "n3") };
  expect((await run(["leader", "show"], nodes)).stdout).toBe(
    "n3 is the leader in term 3 (http://127.0.0.1:8103)\n",
  );
});

test("show without a leader ends with 3 and prints the role of each node", async () => {
  const shown = await run(["leader", "show"], { "127.0.0.1:8102": follower("n2", 9, undefined) });
  expect(shown).toMatchObject({ exitCode: 3, stdout: "" });
  expect(shown.stderr).toMatch(
    /^error: QUORATE_NO_LEADER: None of the nodes know of a leader\. n1: .*; n2: follower in term 9; n3: /,
  );
});

test("show without any response ends with 6", async () => {
  const shown = await run(["leader", "show", "--endpoints", "127.0.0.1:8101"], {});
  expect(shown).toMatchObject({ exitCode: 6, stdout: "" });
  expect(shown.stderr).toContain(
    "error: QUORATE_UNREACHABLE: None of the nodes responded. http://127.0.0.1:8101: ",
  );
});

test("transfer moves leadership to the named node and prints the new leader", async () => {
  const { service, nodes } = oneNode();
  const stdout = "n3 is the leader in term 3 (http://127.0.0.1:8103)\n";
  expect(await run(["leader", "transfer", "n3"], nodes)).toEqual({
    exitCode: 0,
    stdout,
    stderr: "",
  });
  expect(service.transfers).toEqual(["n3"]);
});

test("transfer without a name leaves the choice to the leader; -o json has a version", async () => {
  const { service, nodes } = oneNode();
  const moved = await run(["leader", "transfer", "-o", "json"], nodes);
  expect(JSON.parse(moved.stdout)).toEqual({
    schemaVersion: 1,
    leader: { id: "n2", http: "http://127.0.0.1:8102" },
    term: 3,
  });
  expect(service.transfers).toEqual([undefined]);
});

test("transfer is left to the follower, which forwards it", async () => {
  const forwarder = new FakeService({ id: "n1" });
  forwarder.status = { role: "follower", leaderId: "n3", peers: [] };
  const moved = await run(["leader", "transfer", "n2"], { "127.0.0.1:8101": forwarder });
  expect(moved.exitCode).toBe(0);
  expect(forwarder.transfers).toEqual(["n2"]);
});

test.each([
  {
    failure: transferRejected("notAVoter"),
    exitCode: 1,
    says: "The voters are: n1, n2, n3",
  },
  {
    failure: transferRejected("inProgress"),
    exitCode: 1,
    says: "Wait for the other transfer",
  },
  { failure: transferAborted, exitCode: 1, says: "check that it is up and connected" },
  { failure: noLeader, exitCode: 3, says: "QUORATE_NO_LEADER" },
  {
    failure: timedOut,
    exitCode: 4,
    says: "which node is the leader before you retry",
  },
])(
  "a transfer that fails with $failure.code ends with $exitCode and says: $says",
  async ({ failure, exitCode, says }) => {
    const { service, nodes } = oneNode();
    service.failure = failure;
    const ended = await inVirtualTime(() =>
      run(["leader", "transfer", "n9", "--timeout-ms", "50"], nodes),
    );
    expect(ended).toMatchObject({ exitCode, stdout: "" });
    expect(ended.stderr).toContain(says);
  },
);

test("a transfer that reaches no node ends with 6", async () => {
  const argv = ["leader", "transfer", "--endpoints", "127.0.0.1:8101", "--timeout-ms", "50"];
  expect(await run(argv, {})).toMatchObject({ exitCode: 6, stdout: "" });
});

test.each([
  { argv: ["leader", "transfr"], says: "Did you mean transfer?" },
  { argv: ["leader", "transfer", ""], says: "node ID is empty" },
  { argv: ["leader", "transfer", "n1", "n2"], says: "too many arguments" },
  { argv: ["leader"], says: "show" },
])("$argv is a usage error: $says", async ({ argv, says }) => {
  const { service, nodes } = oneNode();
  const ended = await run(argv, nodes);
  expect(ended).toMatchObject({ exitCode: 2, stdout: "" });
  expect(ended.stderr).toContain(says);
  expect(service.transfers).toEqual([]);
});

test("with real nodes, show prints the leader that transfer has selected", async () => {
  await using cluster = await MemoryCluster.start(3);
  const old = await cluster.leader();
  const target = cluster.ids.find((id) => id !== old) ?? "";
  const real = {
    env: { QUORATE_ENDPOINTS: cluster.ids.map((id) => `http://${id}.test`).join(",") },
    fetch: (url: string, init: RequestInit) => cluster.fetch(url, init),
  };
  const moved = await run(["leader", "transfer", target], {}, real);
  expect(moved).toMatchObject({ exitCode: 0, stderr: "" });
  expect(moved.stdout).toMatch(
    new RegExp(`^${target} is the leader in term \\d+ \\(http://${target}\\.test\\)\n$`),
  );
  expect(await run(["leader", "show"], {}, real)).toEqual(moved);
  const rejected = await run(["leader", "transfer", "n9"], {}, real);
  expect(rejected).toMatchObject({ exitCode: 1, stdout: "" });
  expect(rejected.stderr).toMatch(
    /^error: QUORATE_TRANSFER_REJECTED\/notAVoter: .*\bn9\b.*\n {2}.*n1, n2, n3\.\n$/,
  );
});

test("show lists the errors of several nodes without double punctuation", async () => {
  const endpoints = "127.0.0.1:8101,127.0.0.1:8102";
  const { stderr } = await run(["leader", "show", "--endpoints", endpoints], {});
  expect(stderr).toContain("; http://127.0.0.1:8102: ");
  expect(stderr).not.toContain(".;");
});
