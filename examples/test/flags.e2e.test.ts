// The recipe for feature flags, bundled and run in Chromium.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { browserTest, visit } from "@quorate/testkit/browser";
import { connect } from "quorate";
import { build } from "rolldown";
import { expect, onTestFinished, test } from "vitest";
import { serveFlags, state } from "../recipes/flags.ts";
import { threeMembers } from "./cluster.ts";

/** Bundles like an application. An import of one of Node's modules is a warning, and fails. */
async function bundlePage(): Promise<string> {
  const { output } = await build({
    input: join(import.meta.dirname, "../recipes/flags-page.ts"),
    platform: "browser",
    resolve: { conditionNames: ["quorate-source", "browser", "import"] },
    onLog: (_level, log) => expect.unreachable(log.message),
    output: { format: "iife", name: "recipe" },
    write: false,
  });
  return output[0].code;
}

async function emptyPage(): Promise<string> {
  const server = createServer((_request, response) => {
    response.writeHead(200, { "content-type": "text/html" }).end("<!doctype html><body>");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://localhost:${(server.address() as AddressInfo).port}/`;
}

async function servedCluster() {
  const cluster = await threeMembers(state);
  const leader = await cluster.leader();
  const nodes = [leader, ...cluster.nodes.filter((node) => node !== leader)];
  const services = await Promise.all(nodes.map((node) => serveFlags(node, 0, "localhost")));
  onTestFinished(async () => void (await Promise.all(services.map((each) => each.close()))));
  return { cluster, leader, services, endpoints: services.map(({ url = "" }) => url) };
}

browserTest("a page follows the flags through the crash of the leader", async () => {
  const { cluster, leader, services, endpoints } = await servedCluster();
  await leader.call.flags.set({ name: "before", isOn: true });
  const { page } = await visit(await emptyPage());
  const follow = `void recipe.followFlags(document.body, ${JSON.stringify(endpoints)})`;
  await page.evaluate(`${await bundlePage()};\n${follow}`);
  const shown = () => page.evaluate("({ ...document.body.dataset })");
  await expect.poll(shown).toEqual({ flags: "before", current: "true" });

  const survivor = await cluster.crash(leader);
  await services[0]?.close();
  await survivor.call.flags.set({ name: "after", isOn: true }, { timeoutMs: 60_000 });

  await expect.poll(shown).toEqual({ flags: "after before", current: "true" });
});

test("a visitor cannot set a flag", async () => {
  const { endpoints } = await servedCluster();
  await using visitor = connect<typeof state>({ endpoints });
  const setting = visitor.call.flags.set({ name: "free", isOn: true });
  await expect(setting).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
});
