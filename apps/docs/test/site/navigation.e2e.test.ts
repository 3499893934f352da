// A new user reaches the most urgent guides from the home page, with clicks alone.
import { expect } from "vitest";
import { browserTest, openPage } from "./browser.ts";

const rotation = "Rotate secrets, tokens and certificates";
const english = ["Back up and restore a cluster", rotation, "Deploy on Kubernetes"];
const readers = [
  {
    home: "/",
    guides: "Guides",
    links: english,
    titles: english,
  },
  {
    home: "/zh-cn/",
    guides: "指南",
    links: ["备份与恢复集群", "轮换密钥", "在 Kubernetes 上部署"],
    titles: ["备份与恢复集群", rotation, "在 Kubernetes 上部署"],
  },
];

for (const width of [1440, 360]) {
  for (const { home, guides, links, titles } of readers) {
    browserTest(`two clicks lead from ${home} to each urgent guide at ${width} px`, async () => {
      const page = await openPage(home, { width, reducedMotion: "reduce" });
      await page.getByRole("banner").getByRole("link", { name: guides }).click();
      for (const [index, name] of links.entries()) {
        await page.waitForURL(`${home}guides/`);
        await page.getByRole("main").getByRole("link", { name }).first().click();
        await page.waitForURL(`${home}guides/*/*/`);
        expect(await page.getByRole("heading", { level: 1 }).innerText()).toBe(titles[index]);
        await page.goBack();
      }
    });
  }
}

browserTest("a link to a function shows its line", async () => {
  const page = await openPage("/source/packages/core/src/rules/election.ts/#onVoteRequest");
  const line = Number(await page.locator(":target").innerText());
  const code = await page.locator(".listing code").innerText();
  expect(code.split("\n")[line - 1]).toContain("function onVoteRequest(");
});
