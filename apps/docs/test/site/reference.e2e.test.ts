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

for (const width of [390, 1280, 1360]) {
  browserTest(`RaftNode is on the first screen of its API page at ${width} px`, async () => {
    const page = await openPage("/reference/api/raft/", { width });
    const entries = page.locator("main h3");
    expect((await entries.allInnerTexts()).slice(0, 2)).toEqual(["RaftNode", "StateMachine"]);
    const bottom = await entries.first().evaluate((each) => each.getBoundingClientRect().bottom);
    expect(bottom).toBeLessThan(page.viewportSize()?.height ?? 0);
  });
}
