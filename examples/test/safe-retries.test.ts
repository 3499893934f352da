// Tests the state machine from "Make retries safe" on its own. See upgrades.slow.test.ts for a
// cluster.

import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { encodeRequest, type Request, Total } from "../safe-retries.ts";

function addOne(client: string, fields: Partial<Request> = {}): Request {
  return { client, sequence: 1, since: 0, command: { type: "add", amount: 1 }, ...fields };
}

function applyAt(total: Total, index: number, request: Request) {
  return total.apply([{ index, term: 1, data: encodeRequest(request) }])[0];
}

async function restarted(total: Total): Promise<Total> {
  const copy = new Total();
  await copy.restore(Readable.from([total.snapshot()]));
  return copy;
}

/** Returns a state machine in which clients 1 to `count` have each added 1. */
function afterClients(count: number): Total {
  const total = new Total();
  for (let index = 1; index <= count; index += 1) {
    applyAt(total, index, addOne(`client ${index}`, { since: index - 1 }));
  }
  return total;
}

test("a retry returns the original result, even after a restart from a snapshot", async () => {
  const total = await restarted(afterClients(2));

  expect(applyAt(total, 3, addOne("client 1"))).toBe(1);
  expect(total.query()).toBe(2);
});

test("a delayed attempt isn't applied after the client's next request", () => {
  const total = afterClients(1);
  applyAt(total, 2, addOne("client 1", { sequence: 2, since: 1 }));

  expect(applyAt(total, 3, addOne("client 1"))).toBe("expired");
  expect(total.query()).toBe(2);
});

test("a forgotten client's retry expires, but its next request is applied", async () => {
  const total = await restarted(afterClients(10_001));

  expect(JSON.parse(String(total.snapshot())).sessions).toHaveLength(10_000);
  expect(applyAt(total, 10_002, addOne("client 1"))).toBe("expired");
  expect(applyAt(total, 10_003, addOne("client 1", { sequence: 2, since: 1 }))).toBe(10_002);
});

test("an active client is remembered for longer than an idle one", () => {
  const total = afterClients(10_000);
  const request = addOne("client 1", { sequence: 2, since: 10_000 });
  applyAt(total, 10_001, request);
  applyAt(total, 10_002, addOne("new client", { since: 10_001 }));

  expect(applyAt(total, 10_003, request)).toBe(10_001);
  expect(applyAt(total, 10_004, addOne("client 2", { since: 1 }))).toBe("expired");
});

test.each([
  { command: { type: "multiply", amount: 2 } },
  { command: { type: "add", amount: Number.NaN } },
  { sequence: 0.5 },
  { client: "x".repeat(65) },
])("a request with %j is rejected before it's proposed", (fields) => {
  expect(() => encodeRequest(addOne("client", fields))).toThrow(/must be|unknown command/);
});

test.each(["md", "zh-CN.md"])("state-machine.%s shows the tested code", (extension) => {
  const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
  const blocks = read(`../../docs/library/state-machine.${extension}`).split(/```(?:ts)?\n/);
  const shown = blocks.find((block) => block.includes("class Total"));

  expect(read("../safe-retries.ts")).toContain(shown ?? "the guide's code");
});
