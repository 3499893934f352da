// How commands report error responses of nodes, and responses of proxies and other programs.

import { oneNode } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const endpoint = "http://127.0.0.1:8101";
const problem = {
  code: "QUORATE_BUSY",
  detail: "n1 has much to do.",
  hint: "Wait.",
  retryable: false,
  outcome: "none",
};
const busy = "error: QUORATE_BUSY: n1 has much to do.\n  Wait.\n";
const unknown = { ...problem, outcome: "unknown" };
const fromProxy =
  `error: QUORATE_RESPONSE_INVALID: ${endpoint} responded with status 503, which came from a ` +
  "proxy or another server rather than a Quorate node\n  Check that the proxy can reach the " +
  "nodes and that they pass its health check.\n";

/** Runs a command against a node that gives this response to everything. */
function runAgainst(argv: readonly string[], body: string) {
  const fetch = () => Promise.resolve(new Response(body, { status: 503 }));
  return run([...argv, "--endpoints", endpoint], {}, { fetch });
}

test.each([
  { what: "the error of a node", body: JSON.stringify(problem), exitCode: 1, stderr: busy },
  {
    what: "the error of a node with an unknown outcome",
    body: JSON.stringify(unknown),
    exitCode: 4,
    stderr: busy,
  },
  {
    what: "that another program has responded",
    body: '{"code":"NoRoute","detail":"no route"}',
    exitCode: 4,
    stderr: fromProxy,
  },
  {
    what: "that the response has no JSON",
    body: "<html>",
    exitCode: 4,
    stderr: fromProxy,
  },
])(
  "members remove reports $what, with the exit code for its outcome",
  async ({ body, exitCode, stderr }) => {
    expect(await runAgainst(["members", "remove", "n2"], body)).toEqual({
      exitCode,
      stdout: "",
      stderr,
    });
  },
);

test.each([
  { what: "the error of a node", body: JSON.stringify(problem), stderr: busy },
  {
    what: "the error of a node with an unknown outcome",
    body: JSON.stringify(unknown),
    stderr: busy,
  },
  ...['{"message":"no route"}', "<html>"].map((body) => ({
    what: `that ${body} is not a response of a node`,
    body,
    stderr: fromProxy,
  })),
])("snapshot take reports $what, and never an unknown outcome", async ({ body, stderr }) => {
  expect(await runAgainst(["snapshot", "take"], body)).toEqual({ exitCode: 1, stdout: "", stderr });
});

const brokenBody = () =>
  new ReadableStream({ pull: (stream) => stream.error(new Error("terminated")) });

test.each([
  { what: "a proxy has no node behind it", first: () => new Response("<html>", { status: 502 }) },
  { what: "the response breaks off", first: () => new Response(brokenBody()) },
])("a read and a write with a key continue at the next endpoint if $what", async ({ first }) => {
  const { service } = oneNode();
  const fetch = async (url: string, init: RequestInit) =>
    url.includes("//first") ? first() : service.handle(new Request(url, init));
  for (const verb of ["add", "get"]) {
    const shown = await run(
      ["counter", verb, "hits", "--endpoints", `first:1,${endpoint}`],
      {},
      { fetch },
    );
    expect(shown).toEqual({ exitCode: 0, stdout: "1\n", stderr: "" });
  }
});

test.each(["<html>", '{"message":"no route"}'])(
  "a read that gets %s has no unknown outcome",
  async (body) => {
    expect(await runAgainst(["counter", "get", "hits", "--timeout-ms", "1"], body)).toMatchObject({
      exitCode: 1,
    });
  },
);

test.each([
  ["counter add hits --idempotency-key 订单", "visible ASCII"],
  ["members remove n2 --timeout-ms 3000000000", "milliseconds"],
])("%s is a mistake of the caller", async (words, rule) => {
  const shown = await run(["--timeout-ms", "500", ...words.split(" ")], oneNode().nodes);
  expect(shown).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(rule) });
});

test.each([
  ["a proxy", "text/html", "<html>", /came from a proxy/],
  ["a node", "application/problem+json", JSON.stringify(problem), /^(?!.*proxy).*much to do/s],
])("the client says whether a 503 came from %s", async (_, type, body, expected) => {
  const init = { status: 503, headers: { "content-type": type } };
  const fetch = () => Promise.resolve(new Response(body, init));
  for (const verb of ["get", "add"]) {
    const argv = ["counter", verb, "hits", "--endpoints", endpoint, "--timeout-ms", "100"];
    expect((await run(argv, {}, { fetch })).stderr).toMatch(expected);
  }
});

test("the client says that a redirect came from a proxy", async () => {
  const cause = new Error("unexpected redirect");
  const fetch = () => Promise.reject(new TypeError("fetch failed", { cause }));
  const { stderr } = await run(["counter", "get", "hits", "--endpoints", endpoint], {}, { fetch });
  expect(stderr).toContain("a redirect, which came from a proxy");
});
