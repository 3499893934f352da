// The command `status` prints one table of all nodes, including those that do not respond.

import { FakeService, oneNode } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { mixedTransportsIn } from "../../src/cluster/mixed-transports.ts";
import { run } from "../support/run.ts";

test("the table shows the status of reachable nodes, and marks unreachable nodes", async () => {
  const { nodes } = oneNode();
  const shown = await run(["status"], nodes);
  expect(shown.exitCode).toBe(0);
  expect(shown.stdout).toBe(
    [
      "NODE  ADDRESS         ROLE    TERM  COMMIT  APPLIED  LAG  LAST CONTACT  VERSION  " +
        "TRANSPORT  ERRORS",
      "n1    127.0.0.1:8101  LEADER  2     1       1        -    -             1.2.3    -",
      "n2    127.0.0.1:8102  -       -     -       -        -    12 ms         " +
        "-        -          up, unreachable",
      "n3    127.0.0.1:8103  -       -     -       -        -    480 ms        " +
        "-        -          unreachable, silent",
      "cluster demo  3 voters  quorum 2  tolerates 0 more failures " +
        "(1 down, 1 up but not reporting)  id 5f0c2a9e41d7b386",
      "",
    ].join("\n"),
  );
  expect(shown.stderr).toContain("http://127.0.0.1:8102: QUORATE_UNREACHABLE");
});

test("members are found through one endpoint, and a follower shows how far it is behind", async () => {
  const { service, nodes } = oneNode();
  service.status = { commitIndex: 2, lastApplied: 2, lastIndex: 2 };
  const follower = new FakeService({ id: "n2" });
  follower.status = { role: "follower", leaderId: "n1", commitIndex: 2, lastApplied: 1, peers: [] };
  const argv = ["status", "--endpoints", "127.0.0.1:8101"];
  const shown = await run(argv, { ...nodes, "127.0.0.1:8102": follower });
  expect(shown.stdout.split("\n").slice(1)).toEqual([
    "n1    127.0.0.1:8101  LEADER    2     2       2        -    -             1.2.3    -",
    "n2    127.0.0.1:8102  follower  2     2       1        1    12 ms         1.2.3    -",
    "n3    127.0.0.1:8103  -         -     -       -        -    480 ms        " +
      "-        -          unreachable, silent",
    "cluster demo  3 voters  quorum 2  tolerates 0 more failures (1 down)  id 5f0c2a9e41d7b386",
    "",
  ]);
});

test("the table and the JSON show the transport of a node", async () => {
  const { service, nodes } = oneNode();
  service.monitor.transportName = "ws";
  expect((await run(["status"], nodes)).stdout).toContain("1.2.3    ws\n");
  const { stdout } = await run(["status", "-o", "json"], nodes);
  expect(JSON.parse(stdout).nodes[0].status.transport).toBe("ws");
});

test("a node that reports a bridge doesn't count as using a different transport", async () => {
  const { service, nodes } = oneNode();
  service.monitor.transportName = "ws";
  const read = async () =>
    JSON.parse((await run(["status", "-o", "json"], nodes)).stdout).nodes[0].status;
  const plain = await read();
  service.monitor.hasBridge = true;
  const other = { ...plain, id: "n2", transport: "tcp" };
  expect(mixedTransportsIn([plain, other])).toContain("ws on n1; tcp on n2");
  expect(mixedTransportsIn([await read(), other])).toBeUndefined();
});

test("a contact longer ago than a second is shown in seconds", async () => {
  const { service, nodes } = oneNode();
  service.peerContactMs = 4249;
  expect((await run(["status"], nodes)).stdout).toContain(
    "4.2 s         -        -          unreachable",
  );
});

test("-o json has a version and a stable form", async () => {
  const { nodes } = oneNode();
  const shown = JSON.parse((await run(["status", "-o", "json"], nodes)).stdout);
  expect(shown).toMatchObject({
    schemaVersion: 1,
    cluster: "demo",
    leader: "n1",
    nodes: [
      {
        id: "n1",
        endpoint: "http://127.0.0.1:8101",
        reachable: true,
        status: { role: "leader", term: 2 },
        error: null,
      },
      { id: "n2", reachable: false, status: null, error: { code: "QUORATE_UNREACHABLE" } },
      { id: "n3", reachable: false },
    ],
  });
});

test("no leader ends with 3, no response with 6", async () => {
  const { service, nodes } = oneNode();
  service.status = { role: "follower", leaderId: undefined, peers: [] };
  expect(await run(["status"], nodes)).toMatchObject({ exitCode: 3 });
  const silent = await run(["status", "--endpoints", "127.0.0.1:8101"], {});
  expect(silent.exitCode).toBe(6);
  expect(silent.stdout).toContain("no nodes responded");
});

test.each([
  { env: {}, isTerminal: true, bold: true },
  { env: { NO_COLOR: "1" }, isTerminal: true, bold: false },
  { env: {}, isTerminal: false, bold: false },
])("colours with $env and terminal $isTerminal: $bold", async ({ env, isTerminal, bold }) => {
  const { nodes } = oneNode();
  const shown = await run(["status", "--endpoints", "127.0.0.1:8101"], nodes, { env, isTerminal });
  expect(shown.stdout.includes("\u001b[1mLEADER")).toBe(bold);
});

test("an endpoint that redirects to no address is reported, and the others are still shown", async () => {
  const { service, nodes } = oneNode();
  const fetch = async (url: string, init?: RequestInit): Promise<Response> =>
    url.includes(":8101")
      ? service.handle(new Request(url, init))
      : new Response(null, { status: 307, headers: { location: "http://[" } });
  const shown = await run(["status"], nodes, { fetch });
  expect(shown.exitCode).toBe(0);
  expect(shown.stderr).toContain("http://127.0.0.1:8102: QUORATE_RESPONSE_INVALID");
});

test("a condition that the diagnosis repeats is printed once", async () => {
  const { service, nodes } = oneNode();
  const condition = {
    code: "QUORATE_NOT_BOOTSTRAPPED",
    detail: "n1 has no data",
    hint: "wait",
  } as const;
  const configuration = { voters: ["n1"], learners: [] };
  const role = "follower";
  service.status = { role, leaderId: undefined, peers: [], configuration, conditions: [condition] };
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    const response = await service.handle(new Request(url, init));
    if (!url.includes("/v1/status?")) return response;
    const diagnosisLines = [
      { text: "The detail, in other words.", code: condition.code },
      { text: "The hint, in other words.", code: condition.code, isHint: true },
    ];
    const diagnosis = diagnosisLines.map(({ text }) => text).join("\n");
    const fields = { diagnosis, diagnosisLines, conditions: [condition] };
    return Response.json({ ...((await response.json()) as object), ...fields });
  };
  const { stderr } = await run(["status"], nodes, { fetch });
  expect(stderr).toBe("n1: QUORATE_NOT_BOOTSTRAPPED: n1 has no data. Hint: wait\n");
});
