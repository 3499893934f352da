// The output and the exit codes of the commands: data goes to stdout, and messages go to stderr.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { FakeService, noLeader, oneNode, timedOut } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

test("an index that no node reaches ends with 1, and the node gives up before the client", async () => {
  const { service, nodes } = oneNode();
  await run(["counter", "add", "hits"], nodes);
  const ended = await inVirtualTime(() =>
    run(["counter", "get", "hits", "--min-index", "99", "--timeout-ms", "40"], nodes),
  );
  expect(ended).toMatchObject({ exitCode: 1, stdout: "" });
  expect(ended.stderr).toContain("error: QUORATE_MEMBER_BEHIND/minIndex");
  expect(service.lastQuery?.timeoutMs).toBeLessThan(40);
});

test("snapshot take asks every node, and ends with the error of the first node that fails", async () => {
  const snapshot = {
    clusterId: "c1",
    index: 8,
    term: 2,
    configuration: { voters: ["n1"], learners: [] },
    sizeBytes: 6,
    checksum: 9,
  };
  const [first, second] = [new FakeService({ id: "n1" }), new FakeService({ id: "n2" })];
  first.snapshot = { snapshot, chunks: async function* () {} };
  const nodes = { "127.0.0.1:8101": first, "127.0.0.1:8102": second };
  const text = "n1: took a snapshot at index 8 (6 bytes); the log now starts at index 1\n";
  const failed = await run(["snapshot", "take"], nodes);
  expect(failed).toMatchObject({ exitCode: 1, stdout: text });
  expect(failed.stderr).toContain(`QUORATE_NOT_FOUND: Node "n2" doesn't have a snapshot.`);
  second.snapshot = first.snapshot;
  const { stdout } = await run(["snapshot", "take", "-o", "json"], nodes);
  const lines = stdout.trim().split("\n");
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { schemaVersion: 1, node: "n1", index: 8 },
    { schemaVersion: 1, node: "n2", index: 8 },
  ]);
  expect(await run(["snapshot", "take", "--endpoints", "127.0.0.1:1"], nodes)).toMatchObject({
    exitCode: 6,
  });
});

test("without a leader it ends with 3", async () => {
  const { service, nodes } = oneNode();
  service.failure = noLeader;
  service.status = { leaderId: undefined, role: "follower" };
  const ended = await inVirtualTime(() =>
    run(["counter", "add", "hits", "--timeout-ms", "50"], nodes),
  );
  expect(ended).toMatchObject({ exitCode: 3, stdout: "" });
  expect(ended.stderr).toContain("QUORATE_NO_LEADER");
});

test("an unknown outcome ends with 4 and names the key to retry with", async () => {
  const { service, nodes } = oneNode();
  // The read of the cluster id succeeds.
  service.onQuery = () => queueMicrotask(() => (service.failure = timedOut));
  const ended = await inVirtualTime(() =>
    run(["counter", "add", "hits", "--timeout-ms", "50", "--idempotency-key", "k7"], nodes),
  );
  expect(ended.exitCode).toBe(4);
  expect(ended.stderr).toContain("k7");
});

test("nodes that cannot be reached end with 6", async () => {
  const argv = [
    "counter",
    "get",
    "hits",
    "--endpoints",
    "http://127.0.0.1:9",
    "--timeout-ms",
    "50",
  ];
  const ended = await run(argv, {});
  expect(ended).toMatchObject({ exitCode: 6, stdout: "" });
  expect(ended.stderr).toContain("QUORATE_UNREACHABLE");
});

test.each([
  { endpoint: "http://127.0.0.1:9", code: "UND_ERR_SOCKET", suggestsHttps: true },
  { endpoint: "https://127.0.0.1:9", code: "UND_ERR_SOCKET", suggestsHttps: false },
  { endpoint: "http://127.0.0.1:9", code: "ECONNREFUSED", suggestsHttps: false },
])(
  "https:// is suggested only if a plain connection is closed without a response: %j",
  async (given) => {
    const fetch = () =>
      Promise.reject(new TypeError("fetch failed", { cause: { code: given.code } }));
    const { stderr } = await run(
      ["members", "list", "--endpoints", given.endpoint, "--timeout-ms", "50"],
      {},
      { fetch },
    );
    expect(stderr).toContain("QUORATE_UNREACHABLE");
    expect(stderr.includes("must start with https://")).toBe(given.suggestsHttps);
  },
);

test("stale reads pass their bound on, and the bound is for stale reads only", async () => {
  const { service, nodes } = oneNode();
  await run(["counter", "add", "hits"], nodes);
  service.status = { role: "follower", leaderHeardMsAgo: 30, stateAgeMs: 30, leaderId: "n3" };
  const get = ["counter", "get", "hits", "--consistency", "stale", "--max-age-ms"];
  expect(await run([...get, "30"], nodes)).toMatchObject({ exitCode: 0, stdout: "1\n" });
  expect(service.lastQuery).toMatchObject({ consistency: "stale", maxAgeMs: 30 });
  expect(await run(["counter", "get", "hits", "--max-age-ms", "5"], nodes)).toMatchObject({
    exitCode: 2,
  });
});

test.each([
  { endpoints: "", says: "no endpoints" },
  { endpoints: "ftp://127.0.0.1:1", says: "is not an HTTP address" },
])("the endpoints $endpoints are a usage error: $says", async ({ endpoints, says }) => {
  const ended = await run(["status"], {}, { env: { QUORATE_ENDPOINTS: endpoints } });
  expect(ended).toMatchObject({ exitCode: 2, stdout: "" });
  expect(ended.stderr).toContain(says);
});

test("start passes file and flags on and returns the node's exit code", async () => {
  const seen: unknown[] = [];
  const startNode = async (file: string | undefined, flags: Readonly<Record<string, unknown>>) => {
    seen.push(file, flags["id"], flags["raftHeartbeatMs"]);
    return 1;
  };
  const argv = ["start", "--config", "n1.json", "--id", "n2", "--raft-heartbeat-ms", "20"];
  expect(await run(argv, {}, { startNode })).toEqual({ exitCode: 1, stdout: "", stderr: "" });
  expect(seen).toEqual(["n1.json", "n2", 20]);
});

test.each([
  { code: "QUORATE_CONFIG_INVALID", exitCode: 2 },
  { code: "QUORATE_OPTIONS_INVALID", reason: "timeouts", exitCode: 2 },
  { code: "QUORATE_CONFIG_INVALID", reason: "advertise", exitCode: 2 },
  { code: "QUORATE_ADDRESS_IN_USE", exitCode: 1 },
  { code: "QUORATE_DATA_LOCKED", exitCode: 1 },
  { code: "QUORATE_CLUSTER_MISMATCH", exitCode: 1 },
  { code: "QUORATE_NEVER_HEARD_OF", exitCode: 1 },
])(
  "a start that fails with $code ends with $exitCode, its text and its hint",
  async ({ code, reason, exitCode }) => {
    const startNode = () =>
      Promise.reject(
        new QuorateError({ code, reason, message: "It did not work.", hint: "Do this." }),
      );
    expect(await run(["start"], {}, { startNode })).toEqual({
      exitCode,
      stdout: "",
      stderr: `error: ${fullCodeOf({ code, reason })}: It did not work.\n  Do this.\n`,
    });
  },
);

test.each(["get", "add"])("counter %s at a port that expects TLS suggests https", async (verb) => {
  const closed = Object.assign(new Error("other side closed"), { code: "UND_ERR_SOCKET" });
  const fetch = () => Promise.reject(new TypeError("fetch failed", { cause: closed }));
  const argv = ["counter", verb, "hits", "--timeout-ms", "40"];
  expect(await inVirtualTime(() => run(argv, oneNode().nodes, { fetch }))).toMatchObject({
    exitCode: 6,
    stderr: expect.stringContaining("must start with https://"),
  });
});

test("an endpoint that would get the token unencrypted is skipped if there is another", async () => {
  const { nodes } = oneNode();
  const add = (endpoints: string) =>
    run(["counter", "add", "hits", "--endpoints", endpoints], nodes, {
      env: { QUORATE_TOKEN: "secret" },
    });
  expect(await add("10.0.0.1:8101,127.0.0.1:8101")).toMatchObject({ exitCode: 0, stdout: "1\n" });
  expect(await add("10.0.0.1:8101,10.0.0.2:8101")).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("QUORATE_TLS_FAILED/required"),
  });
});
