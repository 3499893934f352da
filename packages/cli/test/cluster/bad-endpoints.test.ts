// Commands whose first endpoint leads to a proxy or another server rather than a node.

import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const node = { handle: () => Response.json({ term: 1, members: [] }) };
const proxy = (status: number) => ({ handle: () => new Response("<html>", { status }) });
const untrusted = {
  handle: () => Promise.reject(Object.assign(new Error("expired"), { code: "CERT_HAS_EXPIRED" })),
};
const remove = ["members", "remove", "n3"];

test.each([
  ["a page", proxy(200)],
  ["a 401", proxy(401)],
  ["a 404", proxy(404)],
  ["a 502", proxy(502)],
  ["an expired certificate", untrusted],
])("reads and changes succeed although one endpoint responds with %s", async (_, bad) => {
  const nodes = { "bad:1": bad, "n1:1": node };
  expect(await run(["members", "list"], nodes)).toMatchObject({ exitCode: 0 });
  expect(await run(remove, nodes)).toMatchObject({ exitCode: 0 });
});

test("a change fails without an effect if every endpoint is bad", async () => {
  const ended = await run(remove, { "a:1": proxy(404), "b:1": proxy(403) });
  expect(ended).toMatchObject({ exitCode: 1, stderr: expect.stringContaining("RESPONSE_INVALID") });
});

test.each([200, 502])("a change isn't repeated after a proxy's %i", async (status) => {
  const flaky = {
    handle: ({ method }: Request) => (method === "GET" ? node : proxy(status)).handle(),
  };
  expect(await run(remove, { "flaky:1": flaky, "n1:1": node })).toMatchObject({ exitCode: 4 });
});
