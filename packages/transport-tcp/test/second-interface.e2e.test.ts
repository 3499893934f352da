// A server on a second loopback address. Linux has such addresses, and macOS has only 127.0.0.1.

import { describe, expect, test } from "vitest";
import { addressOf, discoveryOf, Stage } from "./stage.ts";

describe("the own address", () => {
  test("of a node on one interface is the address of that interface", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { listen: { host: "127.0.0.2", port: 0 } });
    const n2 = await stage.start("n2", { listen: { host: "localhost", port: 0 } });
    const found = await discoveryOf(n1).identify(`localhost:${addressOf(n2).port}`);
    expect(found.ownAddress).toBe(`127.0.0.2:${addressOf(n1).port}`);
  });
});
