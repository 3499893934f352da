// The output and the exit codes of the commands for counters and registers.

import { expect, test } from "vitest";
import { oneNode, run } from "../support/run.ts";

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
    "error: QUORATE_NOT_FOUND: The counter doesn't exist.\n" +
      "  Check the name. A counter is created the first time it's incremented.\n",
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

test("--forward for a stale read and a malformed index are usage errors", async () => {
  const { nodes } = oneNode();
  const forwarded = await run(
    ["counter", "get", "hits", "--forward", "--consistency", "stale"],
    nodes,
  );
  expect(forwarded).toMatchObject({ exitCode: 2, stdout: "" });
  expect(forwarded.stderr).toContain("`--forward` doesn't apply to stale reads");
  expect(await run(["register", "get", "r", "--min-index", "x"], nodes)).toMatchObject({
    exitCode: 2,
  });
});

test("-o json prints failures as data too", async () => {
  const { nodes } = oneNode();
  const missing = await run(["counter", "get", "none", "-o", "json"], nodes);
  expect(JSON.parse(missing.stdout)).toMatchObject({
    error: { code: "QUORATE_NOT_FOUND", outcome: "none" },
  });
  expect(missing.exitCode).toBe(1);
});

test.each([
  { argv: ["countr"], says: "Did you mean counter?" },
  { argv: ["counter", "ad", "x"], says: "Did you mean add?" },
  { argv: ["counter", "get", "x", "--endpoint", "y"], says: "Did you mean --endpoints?" },
  { argv: ["counter", "get"], says: "missing required argument 'name'" },
  { argv: ["counter", "add", "x", "1.5"], says: "Expected an integer" },
  { argv: ["counter", "add", "x", "ten"], says: "Expected an integer" },
  { argv: ["counter", "get", "x", "-o", "yaml"], says: "Allowed choices are text, json" },
  {
    argv: ["counter", "get", "x", "--consistency", "eventual"],
    says: "Allowed choices are linearizable",
  },
  { argv: ["counter", "get", "x", "--timeout-ms", "0"], says: "whole number of milliseconds" },
  { argv: ["register", "cas", "r", "1"], says: "missing VALUE" },
  {
    argv: ["register", "set", "r", "1", "--if-match", "1", "--if-absent"],
    says: "can't be used together",
  },
  { argv: ["start", "--confg", "x"], says: "Did you mean --config?" },
])("$argv is a usage error: $says", async ({ argv, says }) => {
  const { nodes } = oneNode();
  const ended = await run(argv, nodes);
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
