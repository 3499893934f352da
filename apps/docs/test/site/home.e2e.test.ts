// The home page is accessible, and no program widens it.
import { expect } from "vitest";
import { browserTest, openPage, violationsIn } from "./browser.ts";

// The tests of the stage run axe on each language at the other width.
const visits = [
  ["/", 360, "light"],
  ["/zh-cn/", 1440, "dark"],
] as const;

for (const [path, width, colorScheme] of visits) {
  browserTest(`${path} is accessible at ${width} px, ${colorScheme}`, async () => {
    const page = await openPage(path, { width, colorScheme, reducedMotion: "reduce" });
    await page.getByRole("tab").last().click();
    expect(await violationsIn(page)).toEqual([]);
  });

  browserTest(`${path} fits a phone and a desktop with each of its programs`, async () => {
    const page = await openPage(path, { reducedMotion: "reduce" });
    const calls = ["RaftNode.start(", "defineState(", ".acquire(", "openDatabase("];
    for (const [position, call] of calls.entries()) {
      await page.getByRole("tab").nth(position).click();
      expect(await page.getByRole("tabpanel").innerText()).toContain(call);
      for (const pixels of [360, 1440]) {
        await page.setViewportSize({ width: pixels, height: 900 });
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(pixels);
      }
    }
  });
}

browserTest("the home page says that Quorate isn't on npm, and links to the FAQ", async () => {
  const page = await openPage("/", { reducedMotion: "reduce" });
  expect(await page.getByRole("main").innerText()).toContain("isn't on npm yet");
  await page.getByRole("link", { name: "FAQ" }).click();
  await page.waitForURL("/guides/faq/");
});

browserTest("on a phone, the animation's buttons share a row and the packages fit", async () => {
  const page = await openPage("/", { width: 390, reducedMotion: "reduce" });
  await page.locator(".showcase").waitFor();
  const tops = await page
    .locator(".showcase .buttons button")
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
  expect(new Set(tops).size).toBe(1);
  const list = await page.locator("[aria-labelledby=packages] .panel").boundingBox();
  expect(list?.height).toBeLessThan(844);
});
