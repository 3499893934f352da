// The commands for members: their output, their requests to the leader, and their exit codes.

import { QuorateError } from "@quorate/contracts";
import {
  FakeService,
  MemoryCluster,
  noLeader,
  notLeader,
  oneNode,
  timedOut,
} from "@quorate/server/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

test("list prints every member with its role, addresses and lag", async () => {
  const { service, nodes } = oneNode();
  service.status = {
    lastIndex: 5,
    commitIndex: 5,
    durableIndex: 5,
    configuration: {
      voters: ["n1", "n2"],
      learners: ["n3"],
      records: [{ id: "n3", promotes: true }],
    },
    peers: service
      .leaderStatus()
      .peers.map((peer) => (peer.id === "n2" ? { ...peer, mismatchedIncarnation: "new" } : peer)),
  };
  expect(await run(["members", "list"], nodes)).toEqual({
    exitCode: 0,
    stderr: "",
    stdout: [
      "NODE  ROLE                      PEER            HTTP            " +
        "MATCH  LAG  LAST CONTACT  STORE",
      "n1    LEADER, voter             127.0.0.1:7101  127.0.0.1:8101  " +
        "5      0    0 ms          ok",
      "n2    voter                     127.0.0.1:7102  127.0.0.1:8102  " +
        "1      4    12 ms         replaced, awaiting readmission",
      "n3    learner (to be promoted)  127.0.0.1:7103  127.0.0.1:8103  " +
        "1      4    480 ms        ok",
      "2 voters and 1 learner, configuration at index 0",
      "",
    ].join("\n"),
  });
});

test("list -o json prints the response with a version", async () => {
  const listed = await run(["members", "list", "-o", "json"], oneNode().nodes);
  expect(JSON.parse(listed.stdout)).toMatchObject({
    schemaVersion: 1,
    cluster: "demo",
    configurationIndex: 0,
  });
});

test("list works without a leader if --stale is set, but doesn't show any progress", async () => {
  const follower = new FakeService({ id: "n2" });
  follower.failure = notLeader;
  follower.status = { role: "follower", leaderId: undefined, peers: [] };
  const stale = await run(["members", "list", "--stale"], { "127.0.0.1:8102": follower });
  expect(stale).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining("480 ms") });
});

test.each([
  {
    argv: ["add", "n4", "--peer", "h:1", "--http", "h:2", "--client", "h:3"],
    type: "addLearner",
    more: { promotes: true },
  },
  {
    argv: ["add", "n4", "--peer", "h:1", "--http", "h:2", "--learner"],
    type: "addLearner",
    more: { promotes: false },
  },
  { argv: ["demote", "n2"], type: "demote", more: { id: "n2" } },
  { argv: ["remove", "n2", "--if-match", "17"], type: "remove", more: { id: "n2" } },
  { argv: ["prioritize", "n2", "5"], type: "prioritize", more: { id: "n2", priority: 5 } },
])("$argv asks the leader for $type", async ({ argv, type, more }) => {
  const { service, nodes } = oneNode();
  service.status = { configurationIndex: 17 };
  expect(await run(["members", ...argv], nodes)).toMatchObject({ exitCode: 0, stderr: "" });
  expect(service.changes).toHaveLength(1);
  expect(service.changes[0]?.changes).toEqual([expect.objectContaining({ type, ...more })]);
  expect(service.changes[0]?.options).toEqual(
    argv.includes("--if-match") ? { expectedIndex: 17, forward: true } : { forward: true },
  );
});

test("change asks for several changes in one step, and for at least one", async () => {
  const { service, nodes } = oneNode();
  const argv = [
    "members",
    "change",
    "--promote",
    "n4,n5",
    "--demote",
    "n2",
    "--remove",
    "n1,n3",
    "--force",
  ];
  service.status = { configurationIndex: 17 };
  expect(await run([...argv, "--if-match", "17"], nodes)).toMatchObject({
    exitCode: 0,
    stderr: "",
  });
  const changes = [
    { type: "promote", id: "n4" },
    { type: "promote", id: "n5" },
    { type: "demote", id: "n2" },
    { type: "remove", id: "n1" },
    { type: "remove", id: "n3" },
  ];
  expect(service.changes).toEqual([
    { changes, options: { expectedIndex: 17, force: true, forward: true } },
  ]);
  expect(await run(["members", "change"], nodes)).toMatchObject({ exitCode: 2, stdout: "" });
});

test.each([
  {
    failure: rejected("wouldLoseQuorum"),
    exitCode: 1,
    says: "look again",
  },
  { failure: rejected("configurationChanged"), exitCode: 5, says: "List the members again" },
  {
    failure: rejected("changeInProgress", true),
    exitCode: 1,
    says: "CHANGE_REJECTED/changeInProgress",
  },
  { failure: noLeader, exitCode: 3, says: "QUORATE_NO_LEADER" },
  { failure: timedOut, exitCode: 4, says: "list the members before you retry" },
])(
  "a removal that fails with $failure.code ends with $exitCode",
  async ({ failure, exitCode, says }) => {
    const { service, nodes } = oneNode();
    service.failure = failure;
    const ended = await inVirtualTime(() =>
      run(["members", "remove", "n2", "--timeout-ms", "50"], nodes),
    );
    expect(ended).toMatchObject({ exitCode, stdout: "" });
    expect(ended.stderr).toContain(says);
  },
);

function rejected(reason: string, retryable = false): QuorateError {
  return new QuorateError({
    code: "QUORATE_CHANGE_REJECTED",
    message: `rejected: ${reason}`,
    hint: "look again",
    retryable,
    details: { reason },
  });
}

test("a change that was sent and got no response ends with 4, and is not sent again", async () => {
  let sent = 0;
  const fetch = (url: string): Promise<Response> => {
    if (!url.endsWith("/v1/status")) sent += 1;
    return Promise.reject(Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" }));
  };
  const ended = await run(
    ["members", "remove", "n2", "--endpoints", "127.0.0.1:8101"],
    {},
    { fetch },
  );
  expect(ended).toMatchObject({ exitCode: 4, stdout: "" });
  expect(sent).toBe(1);
});

test.each([
  [["members", "add", "n4"]],
  [["members", "remove"]],
  [["members", "remove", "n2", "--if-match", "x"]],
  [["members", "prioritize", "n2", "101"]],
  [["members", "lst"]],
  [["members", "list", "--endpoints", "tcp://127.0.0.1:8201"]],
])("%j is a usage error", async (argv) => {
  expect(await run(argv, oneNode().nodes)).toMatchObject({ exitCode: 2, stdout: "" });
});

test("unreachable nodes end with 6", async () => {
  const argv = ["members", "list", "--endpoints", "127.0.0.1:8101", "--timeout-ms", "50"];
  expect(await run(argv, {})).toMatchObject({ exitCode: 6, stdout: "" });
});

test("replace adds a real node, waits for its vote and removes the old one", async () => {
  await using cluster = await MemoryCluster.start(3);
  await cluster.startNewNode("n4");
  const old = await cluster.leader();
  const real = overrides(cluster);
  const replaced = await run(
    ["members", "replace", old, "n4", "--http", "http://n4.test"],
    {},
    real,
  );
  expect(replaced).toMatchObject({
    exitCode: 0,
    stderr:
      'added node "n4"; waiting for it to catch up\n' +
      `node "n4" is now a voter; removing node "${old}"\n`,
  });
  const listed = JSON.parse((await run(["members", "list", "-o", "json"], {}, real)).stdout);
  const ids = cluster.ids.filter((id) => id !== old);
  expect(listed.members.map(({ id }: { readonly id: string }) => id)).toEqual(ids);
  const status = await run(["status"], {}, real);
  expect(status.stdout).toMatch(new RegExp(`${old} .*not a member`));
  expect(status.stderr).toContain(`${old}: node "${old}" was removed from the cluster`);
});

test("replace needs no force to replace one of two nodes that are left of three", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const [old = "", down = ""] = cluster.ids.filter((id) => id !== leader);
  await cluster.stopNode(down);
  await cluster.startNewNode("n4");
  const argv = ["members", "replace", old, "n4", "--http", "http://n4.test"];
  expect(await run(argv, {}, overrides(cluster))).toMatchObject({ exitCode: 0 });
});

test("replace reports its progress if the removal is rejected, and a second run completes it", async () => {
  const { service, nodes } = oneNode();
  const peers = service
    .leaderStatus()
    .peers.slice(0, 1)
    .map((peer) => ({ ...peer, id: "n4" }));
  service.status = { peers, configuration: { voters: ["n1", "n2", "n4"], learners: [] } };
  const argv = ["members", "replace", "n2", "n4", "--http", "h:2"];
  const fetch = (url: string, init: RequestInit): Promise<Response> => {
    service.failure = init.method === "DELETE" ? rejected("wouldLoseQuorum") : undefined;
    return Promise.resolve(service.handle(new Request(url, init)));
  };
  const ended = await run(argv, nodes, { fetch });
  expect(ended).toMatchObject({ exitCode: 1, stdout: "" });
  expect(ended.stderr).toMatch(
    new RegExp(
      '^added node "n4".*\nnode "n4" is now a voter; removing node "n2"\n' +
        "error: QUORATE_CHANGE_REJECTED/wouldLoseQuorum",
    ),
  );
  service.failure = undefined;
  expect(await run(argv, nodes)).toMatchObject({ exitCode: 0 });
  const removal = { changes: [{ type: "remove", id: "n2" }], options: { forward: true } };
  expect(service.changes).toEqual([removal, removal]);
});

test("wait names the obstacle until a node with an empty disk is a voter again", async () => {
  await using cluster = await MemoryCluster.start(3, { readmission: "manual" });
  const real = overrides(cluster);
  expect(await run(["members", "wait"], {}, real)).toMatchObject({ exitCode: 0 });
  await cluster.wipeNode("n3");
  await eventually("the obstacle", async () => {
    const early = await run(["members", "wait", "n3", "--timeout-ms", "400"], {}, real);
    expect(early.exitCode).not.toBe(0);
    return early.stderr.includes('"n3" is waiting to be readmitted') || undefined;
  });
  const { stdout } = await eventually("the readmission", async () => {
    // If the leader changes, the outcome of the readmission is unknown.
    await run(["members", "readmit", "n3"], {}, real);
    const waited = await run(["members", "wait", "n3", "--timeout-ms", "3000"], {}, real);
    return waited.exitCode === 0 ? waited : undefined;
  });
  expect(stdout).toMatch(/^n3 +voter /m);
});

test.each([
  { line: "wait", desiredVoters: 3, stderr: /the cluster has 1 of 3 voters/ },
  { line: "wait", desiredVoters: 1, stderr: /^$/ },
  { line: "wait n1", desiredVoters: 3, stderr: /^$/ },
])("$line with one of $desiredVoters voters reports $stderr", async (given) => {
  const { line, desiredVoters, stderr } = given;
  const { service, nodes } = oneNode();
  service.status = { desiredVoters, configuration: { voters: ["n1"], learners: [] } };
  const argv = ["members", ...line.split(" "), "--timeout-ms", "500"];
  expect((await inVirtualTime(() => run(argv, nodes))).stderr).toMatch(stderr);
});

test("--wait fails if the member is not promoted in time, and an unknown member is a usage error", async () => {
  const { service, nodes } = oneNode();
  service.status = {
    configuration: { voters: ["n1"], learners: ["n2"], records: [{ id: "n2", promotes: true }] },
  };
  const argv = ["members", "prioritize", "n2", "1", "--timeout-ms", "150"];
  expect((await inVirtualTime(() => run(argv, nodes))).exitCode).toBe(0);
  expect((await inVirtualTime(() => run([...argv, "--wait"], nodes))).stderr).toContain(
    'QUORATE_MEMBER_BEHIND: Timed out after 150 ms: node "n2" ',
  );
  expect((await run(["members", "wait", "n9"], nodes)).exitCode).toBe(2);
});

/** Runs commands against the nodes of a cluster. */
function overrides(cluster: MemoryCluster) {
  return {
    env: { QUORATE_ENDPOINTS: cluster.ids.map((id) => `http://${id}.test`).join(",") },
    fetch: (url: string, init: RequestInit) => cluster.fetch(url, init),
  };
}
