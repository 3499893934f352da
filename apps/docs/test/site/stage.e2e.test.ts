// The running cluster in Chromium: on the home page, in the chapters and in the playground.
import { gzipSync } from "node:zlib";
import { expect } from "vitest";
import { chapters } from "../../src/story/stories.ts";
import { browserTest, openPage, type Page, violationsIn } from "./browser.ts";

const still = { reducedMotion: "reduce" } as const;

/** Reaches a control with the Tab key alone, and presses Enter on it. */
async function pressByKeyboard(page: Page, selector: string): Promise<void> {
  const control = page.locator(selector).first();
  await page.locator(".scenes button").first().focus();
  for (let presses = 0; presses < 60; presses++) {
    if (await control.evaluate((element) => element === document.activeElement)) {
      return page.keyboard.press("Enter");
    }
    await page.keyboard.press("Tab");
  }
  throw new Error(`the Tab key does not reach ${selector}`);
}

function rolesOn(page: Page): Promise<readonly (string | undefined)[]> {
  return page.locator(".node").evaluateAll((nodes) => nodes.map((node) => node.dataset["role"]));
}

browserTest("the first screen has the sentence, the cluster and the program", async () => {
  const page = await openPage("/");
  for (const selector of ["h1", ".picture", "text=Kill the leader", ".program pre"]) {
    const box = await page.locator(selector).first().boundingBox();
    expect((box?.y ?? Infinity) + (box?.height ?? 0), `the end of ${selector}`).toBeLessThan(900);
  }
});

browserTest("a visitor kills the leader, and another node takes over", async () => {
  const page = await openPage("/");
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await page.locator(".node[data-role=stopped]").waitFor();
  await page.locator(".node[data-role=leader]").waitFor();
  expect(await rolesOn(page)).toContain("stopped");
});

for (const locale of ["en", "zh-cn"] as const) {
  browserTest(`Next leads through every caption of every chapter: ${locale}`, async () => {
    const page = await openPage("/learn/", { ...still, width: 360 });
    for (const { slug, scenes } of chapters(locale)) {
      await page.goto(`${locale === "en" ? "" : "/zh-cn"}/learn/${slug}/`);
      const captions = scenes.flatMap(({ steps }) => steps.map(({ caption }) => caption));
      const shown = await page.locator(".stage").evaluate((stage, count) => {
        return Array.from({ length: count }, () => {
          const caption = stage.querySelector(".caption p")?.textContent;
          stage.querySelector<HTMLElement>(".next")?.click();
          return document.documentElement.scrollWidth > innerWidth ? "too wide" : caption;
        });
      }, captions.length);
      expect(shown).toEqual(captions);
    }
  });
}

browserTest("every kind of control works by keyboard", async () => {
  const page = await openPage("/learn/a-write/", still);
  await pressByKeyboard(page, ".messages summary");
  await pressByKeyboard(page, ".messages button");
  expect(await page.locator(".packet").count()).toBe(1);
  await pressByKeyboard(page, ".link");
  expect(await page.locator(".link.cut").count()).toBe(1);
  await pressByKeyboard(page, "[role=switch]");
  expect(await page.getByRole("switch", { checked: true }).innerText()).toContain("PreVote");
  await pressByKeyboard(page, "button:text('stale read')");
  expect(await page.locator(".client li").last().innerText()).toContain("x is 0");
  await pressByKeyboard(page, "[aria-label='Fire the timer of s2']");
  await pressByKeyboard(page, ".node");
  expect(await rolesOn(page)).toEqual(["stopped", "preCandidate", "follower"]);
  await pressByKeyboard(page, ".back");
  expect(await rolesOn(page)).toEqual(["leader", "follower", "follower"]);
});

browserTest("a click on a message drops it", async () => {
  const page = await openPage("/learn/a-write/", still);
  await page.locator(".packet").first().click();
  expect(await page.locator(".packet").count()).toBe(1);
});

browserTest("the playground opens on a running story, one click from the replay", async () => {
  const page = await openPage("/playground/");
  await page.getByText("The leader s1 commits x = 4.").waitFor();
  const replay = page.getByRole("link", { name: "replay a run of the simulator" });
  expect(await replay.getAttribute("href")).toBe("/playground/replay/");
});

browserTest("with reduced motion, the cluster waits for the reader", async () => {
  const page = await openPage("/", still);
  const picture = await page.locator(".picture").innerHTML();
  for (let frame = 0; frame < 20; frame++) {
    await page.evaluate("new Promise(requestAnimationFrame)");
  }
  expect(await page.locator(".picture").innerHTML()).toBe(picture);
  expect(await page.locator(".play").innerText()).toBe("Play");
});

const visits = [
  ["/", 1440, "light"],
  ["/zh-cn/", 360, "dark"],
  ["/zh-cn/learn/", 1440, "dark"],
  ["/learn/check-quorum/", 360, "light"],
  ["/zh-cn/learn/conflicts/", 1440, "dark"],
  ["/playground/", 360, "dark"],
] as const;

for (const [path, width, colorScheme] of visits) {
  browserTest(`${path} is accessible at ${width} px, ${colorScheme}`, async () => {
    const page = await openPage(path, { ...still, width, colorScheme });
    expect(await violationsIn(page)).toEqual([]);
  });
}

browserTest("a chapter loads at most 90 kB of compressed script", async () => {
  const page = await openPage("/learn/check-quorum/", still);
  await page.waitForLoadState("networkidle");
  const loaded = await page.evaluate(() =>
    performance.getEntriesByType("resource").map((each) => each.name),
  );
  let bytes = 0;
  for (const address of loaded.filter((name) => name.endsWith(".js"))) {
    bytes += gzipSync(await (await fetch(address)).bytes()).length;
  }
  expect(bytes).toBeGreaterThan(10_000);
  expect(bytes).toBeLessThan(90_000);
});
