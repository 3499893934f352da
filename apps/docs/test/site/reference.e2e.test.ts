// One page of each kind of the reference is accessible, and fits on a phone.
import { expect } from "vitest";
import { browserTest, openPage, violationsIn } from "./browser.ts";

const pages = [
  "/zh-cn/reference/",
  "/reference/api/quorate/",
  "/reference/configuration-keys/",
  "/reference/cli/",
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

browserTest("the sidebar lists every reference page in one group", async () => {
  const page = await openPage("/reference/");
  const groups = page.locator(".sidebar-content details", { hasText: "Log file format" });
  expect(await groups.locator("> summary").allInnerTexts()).toEqual(["Reference"]);
  const links = await groups.getByRole("link").allInnerTexts();
  expect(links).toEqual(expect.arrayContaining(["API", "Errors", "Metrics and alerts"]));
  expect(links.filter((text) => /metrics|configuration|options/i.test(text))).toHaveLength(3);
});
