// The benchmark results are easy to find, and readable on a phone and on a laptop.
import { expect } from "vitest";
import { browserTest, openPage } from "./browser.ts";

const results = "/guides/explanation/benchmarks/";

browserTest("the home page leads to the full results", async () => {
  const page = await openPage("/", { width: 390 });
  const link = page.getByRole("link", { name: "See the full results" });
  expect(await link.getAttribute("href")).toBe(results);
});

for (const width of [390, 1280]) {
  browserTest(`every ratio has a verdict and two bars at ${width} px`, async () => {
    const page = await openPage(results, { width });
    const cells = await page.locator("main td", { hasText: "×" }).evaluateAll((all) =>
      all.map((cell) => ({
        verdict: /Win|Loss|Tie/.test(cell.textContent),
        bars: [...cell.querySelectorAll(".bar")].filter((bar) => bar.clientWidth > 0).length,
      })),
    );
    expect(cells.length).toBeGreaterThan(50);
    expect(cells).toEqual(cells.map(() => ({ verdict: true, bars: 2 })));
  });

  browserTest(`the page opens with a few wins and losses at ${width} px`, async () => {
    const page = await openPage(results, { width });
    const rows = page.locator("main table").first().locator("tbody tr");
    expect((await rows.first().boundingBox())?.y).toBeLessThan(page.viewportSize()?.height ?? 0);
    const texts = await rows.allInnerTexts();
    expect(texts.length).toBeLessThanOrEqual(12);
    expect(texts.join()).toMatch(/Win.*Loss/s);
    expect(texts.find((text) => text.includes("Failover"))).toContain("lower is better");
    expect(texts.find((text) => text.includes("Proposals"))).toContain("higher is better");
    const compared = await page.locator("main tr", { hasText: "×" }).allInnerTexts();
    expect(compared.filter((text) => !/(higher|lower) is better/.test(text))).toEqual([]);
  });
}

browserTest("no page scales the chart's image down to fit", async () => {
  const page = await openPage(results, { width: 390 });
  for (const path of [results, "/overview/", "/zh-cn/overview/"]) {
    await page.goto(path);
    expect(await page.locator('img[src*="benchmarks"]').count()).toBe(0);
  }
});

browserTest("tables keep their columns at 1280 px", async () => {
  const page = await openPage(results, { width: 1280 });
  expect(await page.locator("main thead").first().isVisible()).toBe(true);
});
