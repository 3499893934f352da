// The search finds what people type: Chinese words, flags, and the text of errors.
import { expect } from "vitest";
import { browserTest, openPage, type Page, violationsIn } from "./browser.ts";
import { realErrors } from "./real-errors.ts";

/** Returns the paths of the first five pages that the search shows. */
async function search(page: Page, words: string): Promise<string[]> {
  await page.getByRole("dialog").getByRole("textbox").fill(words);
  const message = page.locator(".pagefind-ui__message");
  await message.filter({ hasText: words, hasNotText: /Searching|正在搜索/ }).waitFor();
  await page.locator(".pagefind-ui__loading").first().waitFor({ state: "detached" });
  const links = page.locator(".pagefind-ui__result-inner > .pagefind-ui__result-title a");
  return links.evaluateAll((all) => all.map((link) => link.getAttribute("href") ?? ""));
}

async function openSearch(path: string, width: number): Promise<Page> {
  const page = await openPage(path, { width });
  await page.getByRole("button", { name: /^(Search|搜索)$/ }).click();
  return page;
}

browserTest("it finds guides by their topic, by a flag, and by an error", async () => {
  const page = await openSearch("/guides/", 1440);
  for (const [words, path] of [
    ["restore a backup", "/guides/operate/backup/"],
    ["leader dies", "/guides/faq/"],
    ["rotate secret", "/guides/operate/rotate/"],
    ["kubernetes", "/guides/deploy/kubernetes/"],
    ["k8s", "/guides/deploy/kubernetes/"],
    ["split brain", "/learn/an-old-leader/"],
    ["NOT_BOOTSTRAPPED", "/errors/QUORATE_NOT_BOOTSTRAPPED/"],
    ["--data", "/reference/cli/"],
    ["memorySnapshotStore", "/reference/api/memory/"],
    ["quorate_peer_lag_entries", "/reference/metrics/"],
    ["EADDRINUSE", "/guides/operate/troubleshoot/"],
    ["QUORATE_CLUSTER_MISMATCH", "/errors/QUORATE_CLUSTER_MISMATCH/"],
  ] as const) {
    expect.soft(await search(page, words), words).toContain(path);
  }
  expect(await violationsIn(page)).toEqual([]);
});

browserTest("it finds Chinese words inside sentences, and guides without translation", async () => {
  const page = await openSearch("/zh-cn/guides/", 360);
  for (const [words, path] of [
    ["恢复备份", "/zh-cn/guides/operate/backup/"],
    ["密钥", "/zh-cn/guides/operate/rotate/"],
    ["脑裂", "/zh-cn/learn/an-old-leader/"],
    ["分布式锁", "/zh-cn/guides/locks/locks/"],
    ["主备", "/zh-cn/guides/sqlite/standby/"],
    ["定时任务", "/zh-cn/guides/locks/jobs/"],
    ["线性一致", "/zh-cn/guides/tables/reads/"],
    ["kubernetes", "/zh-cn/guides/deploy/kubernetes/"],
    ["EADDRINUSE", "/zh-cn/guides/operate/troubleshoot/"],
  ] as const) {
    expect.soft(await search(page, words), words).toContain(path);
  }
  expect(await violationsIn(page)).toEqual([]);
});

for (const width of [390, 1280]) {
  browserTest(`at ${width} pixels, it finds an error as the logs print it`, async () => {
    const page = await openSearch("/guides/", width);
    for (const [code, reason] of [
      ["QUORATE_TLS_FAILED", "required"],
      ["QUORATE_OPTIONS_INVALID", "address"],
      ["QUORATE_NO_LEADER", "partnerRanAlone"],
    ]) {
      expect.soft(await search(page, `${code}/${reason}`), code).toContain(`/errors/${code}/`);
    }
  });

  browserTest(`at ${width} pixels, a pasted line leads to its error and reason`, async () => {
    const site = width === 390 ? "/zh-cn" : "";
    const page = await openSearch(`${site}/guides/`, width);
    const field = page.getByRole("dialog").getByRole("textbox");
    const link = page.locator(".error-links a").first();
    for (const { text, address } of await realErrors(width === 390 ? "json" : "pretty")) {
      await field.fill("QUORATE_PEERS");
      await link.waitFor({ state: "detached" });
      await field.fill(text.replaceAll("\n", " "));
      expect.soft(await link.getAttribute("href"), text).toBe(site + address);
    }
    expect(await violationsIn(page)).toEqual([]);
    await link.click();
    await page.locator("h2:target").waitFor();
  });
}

browserTest("it leaves the sources out", async () => {
  const page = await openSearch("/guides/", 1440);
  const found = await search(page, "onVoteRequest");
  expect(found).toContain("/architecture/");
  expect(found.filter((path) => path.startsWith("/source/"))).toEqual([]);
});
