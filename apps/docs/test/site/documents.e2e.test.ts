// One page of each kind is accessible and fits its screen: wide and narrow, light and dark.
import { expect } from "vitest";
import { browserTest, openPage, violationsIn } from "./browser.ts";

const looks = [
  { width: 1440, colorScheme: "light" },
  { width: 360, colorScheme: "dark" },
  { width: 1440, colorScheme: "dark" },
  { width: 360, colorScheme: "light" },
] as const;

// Each kind has two paths, which share the four looks.
const kinds = [
  ["/guides/", "/zh-cn/guides/"],
  ["/zh-cn/guides/deploy/kubernetes/", "/packages/codec-json/"],
  ["/overview/", "/zh-cn/overview/"],
  ["/source/packages/core/src/", "/source/packages/core/src/rules/commit.ts/"],
];

for (const paths of kinds) {
  for (const [index, look] of looks.entries()) {
    const path = paths[Math.floor(index / 2)] ?? "";
    browserTest(`${path} is accessible at ${look.width} px in ${look.colorScheme}`, async () => {
      const page = await openPage(path, look);
      expect(await violationsIn(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(look.width);
    });
  }
}

browserTest("a guide without translation says so, and its links stay in Chinese", async () => {
  const page = await openPage("/zh-cn/guides/deploy/pair/");
  const main = page.getByRole("main");
  expect(await main.getAttribute("lang")).toBe("en");
  expect(await main.innerText()).toContain("本页暂无中文版");
  const link = main.getByRole("link", { name: "quorate recover" }).first();
  expect(await link.getAttribute("href")).toMatch(/^\/zh-cn\/guides\/operate\/recover\//);
});

browserTest("Chinese pages don't use italics or show their search keywords", async () => {
  const page = await openPage("/zh-cn/guides/operate/backup/");
  const emphasis = page.locator("main em").first();
  expect(await emphasis.evaluate((each) => getComputedStyle(each).fontStyle)).toBe("normal");
  await page.goto("/zh-cn/guides/");
  expect(await page.getByRole("main").innerText()).not.toContain("K8s");
});
