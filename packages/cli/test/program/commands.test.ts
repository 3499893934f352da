// The output and the exit codes of the commands: data goes to stdout, and messages go to stderr.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { expect, test } from "vitest";
import { noLeader, timedOut } from "@quorate/cli/test/support/errors.ts";
import { FakeService } from "../http/fake-node.ts";
import { oneNode, run } from "./run.ts";
import { inVirtualTime } from "@quorate/cli/test/support/virtual-time.ts";

test("counter add prints the new value, counter get reads it", async () => {
  const { nodes } = oneNode();
  expect(await run(["counter", "add", "hits", "5"], nodes)).toEqual({
    exitCode: 0,
    stdout: "5\n",
    stderr: "",
  });
  expect(await run(["counter", "add", "hits"], nodes)).toMatchObject({ stdout: "6\n" });
  expect(await run(["counter", "add", "hits", "-10"], nodes)).toMatchObject({
    exitCode: 0,
    stdout: "-4\n",
  });
  expect(await run(["counter", "get", "hits"], nodes)).toEqual({
    exitCode: 0,
    stdout: "-4\n",
    stderr: "",
  });
});

test("-o json prints the whole result, before or after the name of the command", async () => {
  const { nodes } = oneNode();
  const added = await run(["counter", "add", "hits", "-o", "json"], nodes);
  expect(JSON.parse(added.stdout)).toMatchObject({
    name: "hits",
    value: 1,
    index: 2,
    term: 2,
    replayed: false,
  });
  const got = await run(["-o", "json", "counter", "get", "hits"], nodes);
  expect(JSON.parse(got.stdout)).toMatchObject({
    name: "hits",
    value: 1,
    consistency: "linearizable",
  });
});

test("registers are set, read, compared and deleted", async () => {
  const { nodes } = oneNode();
  expect(await run(["register", "set", "r", '{"a":1}'], nodes)).toMatchObject({
    exitCode: 0,
    stdout: '{"a":1}\n',
  });
  expect(await run(["register", "get", "r"], nodes)).toMatchObject({
    exitCode: 0,
    stdout: '{"a":1}\n',
  });
  expect(await run(["register", "cas", "r", '{"a":1}', "2"], nodes)).toMatchObject({
    exitCode: 0,
    stdout: "2\n",
  });
  expect(await run(["register", "delete", "r"], nodes)).toEqual({
    exitCode: 0,
    stdout: "",
    stderr: "",
  });
  expect(await run(["register", "get", "r"], nodes)).toMatchObject({ exitCode: 1, stdout: "" });
});

test("a value that is not JSON is a string, and so is any value with --string", async () => {
  const { nodes } = oneNode();
  expect(await run(["register", "set", "r", "plain text"], nodes)).toMatchObject({
    stdout: '"plain text"\n',
  });
  expect(await run(["register", "set", "r", "42"], nodes)).toMatchObject({ stdout: "42\n" });
  expect(await run(["register", "set", "r", "42", "--string"], nodes)).toMatchObject({
    stdout: '"42"\n',
  });
});

test("an integer that would be rounded is rejected, and may be set as a string", async () => {
  const { nodes } = oneNode();
  const rejected = await run(["register", "set", "r", '{"owner":1048693844750901359}'], nodes);
  expect(rejected).toMatchObject({
    exitCode: 2,
    stdout: "",
    stderr: expect.stringContaining("1048693844750901359"),
  });
  const text = "1048693844750901359";
  expect(await run(["register", "set", "r", text, "--string"], nodes)).toMatchObject({
    stdout: `"${text}"\n`,
  });
});

test("cas --if-absent creates and does not overwrite", async () => {
  const { nodes } = oneNode();
  expect(await run(["register", "cas", "--if-absent", "r", "1"], nodes)).toMatchObject({
    exitCode: 0,
  });
  expect(await run(["register", "cas", "--if-absent", "r", "2"], nodes)).toMatchObject({
    exitCode: 5,
  });
});

test("a condition that does not hold ends with 5", async () => {
  const { nodes } = oneNode();
  await run(["register", "set", "r", "1"], nodes);
  const cas = await run(["register", "cas", "r", "7", "8"], nodes);
  expect(cas).toMatchObject({ exitCode: 5, stdout: "" });
  expect(cas.stderr).toContain("QUORATE_PRECONDITION");
  expect(await run(["register", "set", "r", "2", "--if-absent"], nodes)).toMatchObject({
    exitCode: 5,
  });
  expect(await run(["register", "set", "r", "2", "--if-match", "9"], nodes)).toMatchObject({
    exitCode: 5,
  });
  expect(await run(["register", "delete", "r", "--if-match", "9"], nodes)).toMatchObject({
    exitCode: 5,
  });
  expect(await run(["register", "delete", "r", "--if-match", "1"], nodes)).toMatchObject({
    exitCode: 0,
  });
});

test("the same idempotency key counts once", async () => {
  const { nodes } = oneNode();
  const add = ["counter", "add", "hits", "--idempotency-key", "k", "-o", "json"];
  await run(add, nodes);
  expect(JSON.parse((await run(add, nodes)).stdout)).toMatchObject({ value: 1, replayed: true });
});

test("a missing counter ends with 1 and a hint", async () => {
  const { nodes } = oneNode();
  const missing = await run(["counter", "get", "none"], nodes);
  expect(missing).toMatchObject({ exitCode: 1, stdout: "" });
  expect(missing.stderr).toBe(
    "error: QUORATE_NOT_FOUND: There is no such counter.\n" +
      "  Check the name; a counter exists after its first increment.\n",
  );
});

test("a read passes --min-index and --forward on to the node", async () => {
  const { service, nodes } = oneNode();
  const { stdout } = await run(["counter", "add", "hits", "5", "-o", "json"], nodes);
  const { index } = JSON.parse(stdout);
  const own = ["--consistency", "stale", "--min-index", String(index)];
  expect(await run(["counter", "get", "hits", ...own], nodes)).toMatchObject({
    exitCode: 0,
    stdout: "5\n",
  });
  expect(service.lastQuery).toMatchObject({ consistency: "stale", minIndex: index });
  await run(["register", "set", "r", "1"], nodes);
  expect(await run(["register", "get", "r", "--forward"], nodes)).toMatchObject({
    exitCode: 0,
    stdout: "1\n",
  });
  expect(service.lastQuery).toMatchObject({ consistency: "linearizable", forward: true });
});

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

test("--forward for a stale read and a malformed index are usage errors", async () => {
  const { nodes } = oneNode();
  const forwarded = await run(
    ["counter", "get", "hits", "--forward", "--consistency", "stale"],
    nodes,
  );
  expect(forwarded).toMatchObject({ exitCode: 2, stdout: "" });
  expect(forwarded.stderr).toContain("--forward is not for stale reads");
  expect(await run(["register", "get", "r", "--min-index", "x"], nodes)).toMatchObject({
    exitCode: 2,
  });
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
  const text = "n1: the state after entry 8, 6 bytes; its log begins at entry 1\n";
  const failed = await run(["snapshot", "take"], nodes);
  expect(failed).toMatchObject({ exitCode: 1, stdout: text });
  expect(failed.stderr).toContain("QUORATE_NOT_FOUND: n2 has no snapshot.");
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
    expect(stderr.includes("With TLS, they begin with https://.")).toBe(given.suggestsHttps);
  },
);

test("-o json prints failures as data too", async () => {
  const { nodes } = oneNode();
  const missing = await run(["counter", "get", "none", "-o", "json"], nodes);
  expect(JSON.parse(missing.stdout)).toMatchObject({
    error: { code: "QUORATE_NOT_FOUND", outcome: "none" },
  });
  expect(missing.exitCode).toBe(1);
});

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
  { argv: ["countr"], says: "Did you mean counter?" },
  { argv: ["counter", "ad", "x"], says: "Did you mean add?" },
  { argv: ["counter", "get", "x", "--endpoint", "y"], says: "Did you mean --endpoints?" },
  { argv: ["counter", "get"], says: "missing required argument 'name'" },
  { argv: ["counter", "add", "x", "1.5"], says: "must be an integer" },
  { argv: ["counter", "add", "x", "ten"], says: "must be an integer" },
  { argv: ["counter", "get", "x", "-o", "yaml"], says: "Allowed choices are text, json" },
  {
    argv: ["counter", "get", "x", "--consistency", "eventual"],
    says: "Allowed choices are linearizable",
  },
  { argv: ["counter", "get", "x", "--timeout-ms", "0"], says: "whole number of milliseconds" },
  { argv: ["register", "cas", "r", "1"], says: "missing VALUE" },
  {
    argv: ["register", "set", "r", "1", "--if-match", "1", "--if-absent"],
    says: "cannot be combined",
  },
  { argv: ["start", "--confg", "x"], says: "Did you mean --config?" },
])("$argv is a usage error: $says", async ({ argv, says }) => {
  const { nodes } = oneNode();
  const ended = await run(argv, nodes);
  expect(ended).toMatchObject({ exitCode: 2, stdout: "" });
  expect(ended.stderr).toContain(says);
});

test.each([
  { endpoints: "", says: "no endpoints" },
  { endpoints: "ftp://127.0.0.1:1", says: "is not an HTTP address" },
])("the endpoints $endpoints are a usage error: $says", async ({ endpoints, says }) => {
  const ended = await run(["status"], {}, { env: { QUORATE_ENDPOINTS: endpoints } });
  expect(ended).toMatchObject({ exitCode: 2, stdout: "" });
  expect(ended.stderr).toContain(says);
});

test("an invalid name is a usage error and nothing is sent", async () => {
  const { service, nodes } = oneNode();
  expect(await run(["counter", "add", ".."], nodes)).toMatchObject({ exitCode: 2 });
  expect(service.proposals).toBe(0);
});

test("help and version go to stdout and end with 0", async () => {
  expect(await run(["--version"], {})).toEqual({ exitCode: 0, stdout: "9.9.9\n", stderr: "" });
  const help = await run(["--help"], {});
  expect(help).toMatchObject({ exitCode: 0, stderr: "" });
  expect(help.stdout).toMatch(
    /start .*\n.*status .*\n.*doctor .*\n.*leader .*\n.*members .*\n.*counter .*\n.*register /,
  );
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

test.each([
  { hasLease: true, requested: "lease", used: "lease" },
  { hasLease: false, requested: "lease", used: "linearizable" },
  { hasLease: false, requested: "stale", used: "stale" },
])(
  "-o json prints the level that the node has used: $requested is read as $used",
  async ({ hasLease, requested, used }) => {
    const { service, nodes } = oneNode();
    service.hasLease = hasLease;
    await run(["counter", "add", "hits"], nodes);
    const argv = ["counter", "get", "hits", "--consistency", requested, "-o", "json"];
    const { stdout } = await run(argv, nodes);
    expect(JSON.parse(stdout)).toEqual({
      name: "hits",
      value: 1,
      index: 2,
      term: 2,
      consistency: used,
    });
  },
);

test.each(["get", "add"])("counter %s at a port that expects TLS suggests https", async (verb) => {
  const closed = Object.assign(new Error("other side closed"), { code: "UND_ERR_SOCKET" });
  const fetch = () => Promise.reject(new TypeError("fetch failed", { cause: closed }));
  const argv = ["counter", verb, "hits", "--timeout-ms", "40"];
  expect(await inVirtualTime(() => run(argv, oneNode().nodes, { fetch }))).toMatchObject({
    exitCode: 6,
    stderr: expect.stringContaining("With TLS, they begin with https://."),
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
