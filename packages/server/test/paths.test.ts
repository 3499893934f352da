// Members that a reverse proxy serves below paths.

import { connect } from "@quorate/client";
import { expect, test } from "vitest";
import { parseHttpAddress, urlOf } from "../src/sockets/addresses.ts";
import { hit, type Shop } from "./support/cluster.ts";
import { proxiedCluster } from "./support/proxied-cluster.ts";

test("a client and a redirect lead from the path of a follower to that of the leader", async () => {
  const { origin, leader } = await proxiedCluster();
  const follower = `${origin}/${leader()?.id === "a" ? "b" : "a"}`;
  await using client = connect<Shop>({ endpoints: [`${follower}/`] });
  expect(await client.call.counters.add(hit)).toBe(1);
  expect((await client.watch.counters.get("hits").next()).value).toBe(1);
  const response = await fetch(`${follower}/v1/read/counters/all`, {
    headers: { prefer: "redirect" },
  });
  expect(response.redirected).toBe(true);
  expect(await response.json()).toMatchObject({ result: { hits: 1 } });
});

test.each([
  ["https://shop.example/quorate/n1/", "https://shop.example/quorate/n1"],
  ["shop.example:8080/quorate", "http://shop.example:8080/quorate"],
  ["http://shop.example/a/../b", undefined],
  ["http://shop.example/a?b", undefined],
  ["http://shop.example//a", undefined],
])("the address %s is %s", (text, url) => {
  const address = parseHttpAddress(text);
  expect(address && urlOf(address)).toBe(url);
});
