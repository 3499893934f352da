// Pins the shortcuts that make an ordinary request cheap, which are easy to lose without noticing.

import { once } from "node:events";
import { get } from "node:http";
import { text } from "node:stream/consumers";
import { hashToken } from "@quorate/server";
import { TrieRouter } from "hono/router/trie-router";
import { describe, expect, type MockInstance, onTestFinished, test, vi } from "vitest";
import { startService } from "../../src/index.ts";

const token = "a-token-for-the-shop";
const shop = { name: "shop", role: "write", hash: hashToken(token) } as const;

describe.each([
  ["without a token", undefined],
  ["with a token", { tokens: [shop] }],
  ["with a token that has prefixes", { tokens: [{ ...shop, prefixes: ["hits"] }] }],
])("a read %s", (_name, access) => {
  /** Uses `node:http`, because `fetch` would create `Headers` of its own. */
  async function readWhileSpying(createSpies: () => MockInstance[]) {
    await using service = await startService({ data: ":memory:", http: 0, access, onEvent() {} });
    await service.node.call.counters.add({ name: "hits" });
    const spies = createSpies();
    onTestFinished(() => void vi.restoreAllMocks());
    const headers = { authorization: `Bearer ${token}`, "x-marker": "1", connection: "close" };
    const [response] = await once(get(`${service.url}/v1/counters/hits`, { headers }), "response");
    expect(JSON.parse(await text(response))).toMatchObject({ value: 1 });
    return spies.flatMap((spy) => spy.mock.contexts as Headers[]);
  }

  test("doesn't build native Headers for the request or the response", async () => {
    const methods = ["get", "keys", "entries", "forEach", Symbol.iterator] as const;
    const used = await readWhileSpying(() =>
      methods.map((method) => vi.spyOn(Headers.prototype, method as never)),
    );
    expect(used.filter((each) => each.has("x-marker") || each.has("raft-index"))).toEqual([]);
  });

  test("doesn't fall back to Hono's slow router", async () => {
    expect(await readWhileSpying(() => [vi.spyOn(TrieRouter.prototype, "match")])).toEqual([]);
  });
});
