// One page of each kind is accessible and fits its screen: wide and narrow, light and dark.
import { expect } from "vitest";
import { allDocuments, fileFor, pageOf } from "../../src/documents/pages.ts";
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

const translated = allDocuments().filter((path) => fileFor(path, "zh-cn") !== path);
const groupsOfPages = Map.groupBy(
  [...allDocuments().map(pageOf), ...translated.map((path) => `zh-cn/${pageOf(path)}`)],
  (path) => /^(guides|reference|packages|zh-cn)\b/.exec(path)?.[0] ?? "other",
);

/** Program output is allowed to scroll, unless it includes an install command. */
const code = 'main pre:not([data-language="text"]), main pre:has-text("npm install")';

for (const [group, paths] of groupsOfPages) {
  browserTest(`tables fit any screen, and code fits a desktop: ${group}`, async () => {
    const page = await openPage("/guides/");
    const clipped: string[] = [];
    const widths = [360, 1280, 1360];
    for (const path of paths) {
      await page.goto(`/${path}/`);
      // Start at the width where the previous page ended, which saves a layout.
      widths.reverse();
      for (const width of widths) {
        await page.setViewportSize({ width, height: 900 });
        const excess = await page
          .locator(width === 360 ? "html, main table" : `html, main table, ${code}`)
          .evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
        if (Math.max(...excess) > 0) clipped.push(`${path} at ${width} px: ${excess.join()}`);
      }
    }
    expect(clipped).toEqual([]);
  });
}

browserTest("Chinese pages don't use italics or show their search keywords", async () => {
  const page = await openPage("/zh-cn/guides/operate/backup/");
  const emphasis = page.locator("main em").first();
  expect(await emphasis.evaluate((each) => getComputedStyle(each).fontStyle)).toBe("normal");
  await page.goto("/zh-cn/guides/");
  expect(await page.getByRole("main").innerText()).not.toContain("K8s");
});
