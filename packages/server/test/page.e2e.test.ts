// The client in Chromium, which opens at most six connections to the proxy in front of the members.

import { fileURLToPath } from "node:url";
import { browserTest, visit } from "@quorate/testkit/browser";
import { build } from "rolldown";
import { expect, vi } from "vitest";
import { hashToken } from "../src/index.ts";
import { proxiedCluster } from "./support/proxied-cluster.ts";

vi.setConfig({ testTimeout: 120_000 });

const { output } = await build({
  input: fileURLToPath(new URL("support/page.ts", import.meta.url)),
  platform: "browser",
  resolve: { conditionNames: ["quorate-source", "default"] },
  write: false,
});
const script = output[0].code;

for (const endpoints of [["/a", "/b", "/c"], ["/any"]]) {
  const title = `100 watches and calls at ${endpoints.join()} outlast 60 s offline and a failover`;
  browserTest(title, async () => {
    const cluster = await proxiedCluster({}, script);
    const { page } = await visit(cluster.origin);
    const expectAll = (value: number) => {
      const values = Array.from({ length: 100 }, () => value);
      const view = { values, current: 100, written: 100 * value, errors: [] };
      return expect.poll(() => page.evaluate("view"), { timeout: 60_000 }).toEqual(view);
    };
    await page.clock.install();
    await page.evaluate(`start(${JSON.stringify(endpoints)})`);
    await page.evaluate("addToAll()");
    await expectAll(1);

    await page.context().setOffline(true);
    cluster.cutConnections();
    for (let second = 0; second < 60; second += 1) await page.clock.runFor(1000);
    expect(await page.evaluate("view")).toMatchObject({ current: 0, errors: [] });
    const names = Array.from({ length: 100 }, (_, at) => `key${at}`);
    await cluster
      .leader()
      ?.batch((call) => names.map((name) => call.counters.add({ name, by: 1 })));
    await page.context().setOffline(false);
    await expectAll(2);

    const adding = page.evaluate("addToAll()");
    await cluster.killLeader();
    await adding;
    await expectAll(3);
  });
}

const tokens = [{ name: "page", role: "write", hash: hashToken("secret") }] as const;

for (const access of ["open", { tokens }] as const) {
  const kind = access === "open" ? "open access" : "tokens";
  browserTest(
    `with ${kind}, a rejected origin is reported to the page and logged once`,
    async () => {
      const http = { host: "127.0.0.1", port: 0, hosts: ["shop.localhost"] };
      const { origin, nodes } = await proxiedCluster({ http, access }, script);
      const tryFrom = async (host: string) => {
        const { page } = await visit(origin.replace("127.0.0.1", host));
        return page.evaluate(`tryEndpoint("${origin}/a")`);
      };
      expect(await tryFrom("shop.localhost")).toEqual(["ok", "ok"]);
      const rejected = "QUORATE_FORBIDDEN/origin";
      expect(await tryFrom("other.localhost")).toEqual([rejected, rejected]);
      const events = nodes.flatMap(({ monitor }) => monitor.history.after());
      expect(events.filter(({ text }) => text.includes(rejected))).toMatchObject([
        { detail: expect.stringContaining("http://other.localhost:") },
      ]);
    },
  );
}
