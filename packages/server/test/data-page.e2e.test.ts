// The data on the cluster page, in Chromium and on real members.

import { maxKeyLength } from "@quorate/state";
import { browserTest, type PageOptions, violationsIn, visit } from "@quorate/testkit/browser";
import { expect, onTestFinished, vi } from "vitest";
import { servedMember, servedMembers } from "./support/data-service.ts";

vi.setConfig({ testTimeout: 120_000 });

async function open(address: string, token: string, options: PageOptions = {}) {
  const { page } = await visit(address, options);
  await page.locator("input").fill(token);
  await page.keyboard.press("Enter");
  const expectText = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const expectRow = (name: RegExp) => page.getByRole("row", { name }).waitFor();
  return { page, expectText, expectRow };
}

browserTest("a follower shows live values by prefix, and warns without a leader", async () => {
  const members = await servedMembers(["a", "b"]);
  const [leader, follower] = members.toSorted(({ node }) =>
    node.raft.currentStatus().role === "leader" ? -1 : 1,
  );
  const items = Array.from({ length: 60 }, (_, at) => [`item${10 + at}`, at]);
  await leader?.node.call.shop.set({ ...Object.fromEntries(items), "<b>tea": 1 });
  const { page, expectText, expectRow } = await open(`${follower?.service.url}`, "read");

  await page.getByRole("link", { name: "Tables" }).press("Enter");
  await expectText(`data from ${follower?.node.id}`);
  expect(await page.locator(":focus").innerText()).toBe("Tables");
  await expectText("61 keys in this table");
  await page.getByRole("button", { name: "Next" }).press("Enter");
  await expectRow(/item69 59/);
  await page.getByLabel("Prefix").fill("<b>");
  await expectRow(/<b>tea 1 /);
  await leader?.node.call.shop.set({ "<b>tea": 2 });
  await expectRow(/<b>tea 2 /);

  await leader?.node.close({ timeoutMs: 0 });
  await expectText("has no leader, so this data may be stale");
  await expectRow(/<b>tea 2 /);
  await follower?.node.close({ timeoutMs: 0 });
  await follower?.service.close();
  await expectText("Can't reach");
});

browserTest("in Chinese at 360 pixels, every tab fits and is accessible", async () => {
  const { node, service } = await servedMember({ version: "1.2.3" });
  await node.call.shop.set({ ["tea".repeat(100)]: 1 });
  // These are the commands that `acquire` and `every` send.
  const commands = Object(node.call.leases);
  const request = { name: "import", ttlMs: 600_000, waits: true };
  const lock = await commands.acquire({ ...request, id: "1", owner: "worker-1" });
  const claim = { id: "2", owner: "worker-2", ttlMs: 600_000 };
  // A waiter loses its place after 10 s, so keep asking for the lock, as a real waiter would.
  const joinQueue = () => commands.acquire({ ...request, ...claim });
  await joinQueue();
  const renewal = setInterval(() => joinQueue().catch(() => {}), 1000);
  onTestFinished(() => clearInterval(renewal));
  await commands.startRun({ ...claim, name: "report", dueAt: 1000, previousDueAt: 0 });
  await commands.finishRun({ name: "report", id: claim.id, hasFailed: true });
  const viewport = { width: 360, height: 800 };
  const options = { viewport, locale: "zh-CN", colorScheme: "dark" } as const;
  const { page } = await open(`${service.url}/#tables`, "read", options);

  for (const [tab, content] of [
    ["数据表", /teatea/],
    ["锁", new RegExp(`import.*worker-1.*${lock.token}.*worker-2`, "s")],
    ["任务", /report.*空闲.*失败.*worker-2/s],
    ["节点", /1\.2\.3.*配额/s],
  ] as const) {
    await page.getByRole("link", { name: tab, exact: true }).press("Enter");
    await page.getByRole("region", { name: tab }).filter({ hasText: content }).waitFor();
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(viewport.width);
    expect(await violationsIn(page)).toEqual([]);
  }
  expect(await page.getByRole("link", { name: "SQL" }).count()).toBe(0);
});

browserTest("the longest key can be a prefix", async () => {
  const { node, service } = await servedMember();
  const key = "茶".repeat(maxKeyLength);
  await node.call.shop.set({ [key]: 7, tea: 1 });
  const { page, expectRow } = await open(`${service.url}/#tables`, "read");
  await expectRow(/tea/);
  await page.getByLabel("Prefix").fill(key);
  await page.getByRole("row", { name: /tea/ }).waitFor({ state: "detached" });
  await expectRow(/7 1 byte/);
});

browserTest("the next page can follow a long key", async () => {
  const { node, service } = await servedMember();
  const items = Array.from({ length: 51 }, (_, at) => [`${10 + at}${"茶".repeat(2000)}`, at]);
  await node.call.shop.set(Object.fromEntries(items));
  const { page, expectText } = await open(`${service.url}/#tables`, "read");
  await expectText("51 keys in this table");
  await page.getByRole("button", { name: "Next" }).press("Enter");
  await expectText(/^60茶/);
});

browserTest(
  "the page reports rejections, and drops values that are no longer allowed",
  async () => {
    const allowed = new Set(["shop.stock"]);
    const { node, service } = await servedMember({
      authorize: { allow: ({ path }) => allowed.has(path) },
    });
    await node.call.shop.set({ tea: 1 });
    const { page, expectText, expectRow } = await open(`${service.url}/#tables`, "admin");
    await expectRow(/tea/);
    await expectText("1 table hidden");
    allowed.clear();
    await page.getByRole("table").waitFor({ state: "detached" });
    await page.getByRole("link", { name: "Locks" }).click();
    await expectText(`doesn't have permission for the query "leases.list"`);
  },
);
