// The accessibility of the playground: automatic rules, small screens, reduced motion, and the log
// as a text file.
import { readFile } from "node:fs/promises";
import { expect } from "vitest";
import { browserTest, type Visitor, violationsIn } from "../browser.ts";
import { openReplay } from "./browser.ts";

/** Opens an example run at a moment when links are cut. */
async function openExample(options: Visitor = {}) {
  const page = await openReplay("", options);
  await page.getByRole("button", { name: "An old leader returns" }).click();
  await page.getByText("Every property held").waitFor();
  for (let leaps = 0; leaps < 12; leaps += 1) await page.keyboard.press("Shift+ArrowRight");
  return page;
}

for (const colorScheme of ["dark", "light"] as const) {
  browserTest(`keeps the rules for accessible pages in ${colorScheme} colours`, async () => {
    const page = await openExample({ colorScheme });
    expect(await violationsIn(page)).toEqual([]);
  });
}

browserTest("fits a screen of 360 pixels", async () => {
  const page = await openExample({ width: 360 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  const latest = page.getByRole("columnheader").last();
  // The exact index depends on the timing of the run, which changes with the node's code.
  expect(Number(await latest.textContent())).toBeGreaterThanOrEqual(7);
  expect((await latest.boundingBox())?.x).toBeLessThan(340);
  await page.getByRole("button", { name: "Next event" }).click();
});

browserTest("plays nothing by itself for readers who want less motion", async () => {
  const page = await openExample({ reducedMotion: "reduce" });
  expect(await page.getByRole("button", { name: "Play" }).count()).toBe(0);
  await page.getByRole("button", { name: "Next event" }).click();
});

browserTest("says roles, cut links and committed entries in words and shapes too", async () => {
  const page = await openExample();
  expect(await page.getByRole("img").getAttribute("aria-label")).toMatch(
    /(n1 follower, term 2; n2 leader|n1 leader, term 2; n2 follower), term 2; n3 \S+, term 1/,
  );
  expect(await page.getByRole("img").textContent()).toContain("cut");
  expect(await page.getByRole("row", { name: /^n3/ }).textContent()).toMatch(
    /1, committed, applied/,
  );
});

browserTest("gives every event as a text file", async () => {
  const page = await openExample();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the whole log as text" }).click();
  const text = await readFile(await (await download).path(), "utf8");
  expect(text).toMatch(/0\.000 ms {2}n1 starts\n/);
  expect(text).toContain("heartbeatRequest in term 2");
  expect(text).toContain("n3 becomes leader in term 1");
  expect(text.split("\n").length).toBeGreaterThan(500);
});
