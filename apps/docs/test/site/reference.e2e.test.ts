// One page of each kind of the reference is accessible, and fits on a phone.
import { expect } from "vitest";
import { browserTest, openPage, violationsIn } from "./browser.ts";

const pages = [
  "/zh-cn/reference/",
  "/reference/options/",
  "/reference/configuration/",
  "/reference/commands/",
  "/reference/http/",
  "/zh-cn/reference/metrics/",
  "/reference/api/client/",
  "/errors/",
  "/zh-cn/errors/QUORATE_NO_LEADER/",
];

for (const [index, path] of pages.entries()) {
  browserTest(`${path} is accessible, and fits on a phone`, async () => {
    const page = await openPage(path, { width: 360, colorScheme: index % 2 ? "dark" : "light" });
    await page.locator("main details").evaluateAll((all) => {
      for (const details of all.slice(0, 4)) details.setAttribute("open", "");
    });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    expect(await violationsIn(page)).toEqual([]);
  });
}
