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

browserTest(
  "the first screen has the sentence, the cluster and the start of the program",
  async () => {
    const page = await openPage("/");
    for (const selector of ["h1", ".picture", "text=Kill the leader", "text=class Total"]) {
      const box = await page.locator(selector).first().boundingBox();
      expect((box?.y ?? Infinity) + (box?.height ?? 0), `the end of ${selector}`).toBeLessThan(900);
    }
  },
);

browserTest("a visitor kills the leader, and another node takes over", async () => {
  const page = await openPage("/");
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await page.locator(".node[data-role=stopped]").waitFor();
  await page.locator(".node[data-role=leader]").waitFor();
  expect(await rolesOn(page)).toContain("stopped");
});

browserTest("the browser has a Chinese font, so the tests measure real characters", async () => {
  const page = await openPage("about:blank");
  const [one, other] = await page.evaluate(() =>
    ["领", "导"].map((character) => {
      const canvas = document.createElement("canvas");
      canvas.getContext("2d")?.fillText(character, 0, 20);
      return canvas.toDataURL();
    }),
  );
  expect(one, "two characters look the same: install a Chinese font").not.toBe(other);
});

/** Runs in the page. Presses Next, and returns each caption with the flaws of its layout. */
function walkThrough(stage: Element, count: number) {
  const boxes = (selector: string) => {
    return [...stage.querySelectorAll(selector)].map((each) => each.getBoundingClientRect());
  };
  const headerEnd = document.querySelector("header")?.getBoundingClientRect().bottom ?? 0;
  stage.querySelector(".story")?.scrollIntoView();
  return Array.from({ length: count }, () => {
    const caption = stage.querySelector(".caption p")?.textContent;
    const labels = boxes(".label");
    const things = [...labels, ...boxes(".node, .node small, .caller")];
    const subjects = boxes(".caption p, .next, .picture, .logs table");
    const checks = {
      "too wide": document.documentElement.scrollWidth > innerWidth,
      "off the screen": subjects.some(({ top, bottom }) => top < headerEnd || bottom > innerHeight),
      "a text leaves its label": [...stage.querySelectorAll(".label")].some(
        (label) => label.scrollWidth > label.clientWidth,
      ),
      "a label covers something": labels.some((a) =>
        things.some(
          (b) =>
            a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
        ),
      ),
    };
    stage.querySelector<HTMLElement>(".next")?.click();
    const flaws = Object.entries(checks).flatMap(([flaw, isFound]) => (isFound ? flaw : []));
    return { caption, flaws };
  });
}

for (const locale of ["en", "zh-cn"] as const) {
  browserTest(`Next leads through every step, and each fits a small phone: ${locale}`, async () => {
    const page = await openPage("/learn/", still);
    await page.setViewportSize({ width: 360, height: 640 });
    for (const { slug, scenes } of chapters(locale)) {
      await page.goto(`${locale === "en" ? "" : "/zh-cn"}/learn/${slug}/`);
      const steps = scenes.flatMap((scene) => scene.steps);
      const shown = await page.locator(".stage").evaluate(walkThrough, steps.length);
      expect.soft(shown).toEqual(steps.map(({ caption }) => ({ caption, flaws: [] })));
    }
  });
}

browserTest("the first step has no control that a later step explains", async () => {
  const page = await openPage("/learn/one-node-and-many/", still);
  await page.locator(".node").click();
  expect(await page.locator(".logs, [role=switch]").count()).toBe(0);
  expect(await page.locator(".inspector button").allInnerTexts()).toEqual([
    "Stop this node",
    "Close",
  ]);
  await page.locator(".caller").click();
  expect(await page.locator(".client button").allInnerTexts()).toEqual(["write x = 4", "read x"]);
});

browserTest("every kind of control works by keyboard", async () => {
  const page = await openPage("/learn/a-write/", still);
  await pressByKeyboard(page, ".packet");
  await pressByKeyboard(page, "button:text('Drop this message')");
  expect(await page.locator(".packet").count()).toBe(1);
  expect(await page.locator(".label.lost").count()).toBe(1);
  // Play, then Pause. Otherwise each action starts the time, and a slow machine sees a later state.
  await page.locator(".play").evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await pressByKeyboard(page, ".link");
  expect(await page.locator(".link.cut").count()).toBe(1);
  await pressByKeyboard(page, "[role=switch]");
  expect(await page.getByRole("switch", { checked: true }).innerText()).toContain("PreVote");
  await pressByKeyboard(page, ".caller");
  await pressByKeyboard(page, "button:text('stale read')");
  expect(await page.locator(".call").last().innerText()).toContain("x is 0");
  await pressByKeyboard(page, ".node[data-role=follower]");
  await pressByKeyboard(page, "button:text('Force a timeout')");
  await pressByKeyboard(page, ".node");
  await pressByKeyboard(page, "button:text('Stop this node')");
  await page.keyboard.press("Escape");
  expect(await page.locator(".node:focus").count()).toBe(1);
  expect(await rolesOn(page)).toEqual(["stopped", "preCandidate", "follower"]);
  await pressByKeyboard(page, ".back");
  expect(await rolesOn(page)).toEqual(["leader", "preCandidate", "follower"]);
  await pressByKeyboard(page, ".resume");
  expect(await rolesOn(page)).toEqual(["leader", "follower", "follower"]);
});

browserTest("a message and a node open with the fields of the paper", async () => {
  const page = await openPage("/learn/a-write/", { ...still, width: 360 });
  await page.locator(".scenes button").last().click();
  await page.locator(".next").click({ clickCount: 3 });
  await page.locator(".packet", { hasText: "x = 4" }).click();
  expect(await page.locator(".inspector").innerText()).toMatch(/AppendEntries.*prevLogIndex\s1/s);
  await page.locator(".node").first().click();
  expect(await page.locator(".inspector").innerText()).toMatch(/matchIndex\ss2:\s3, s3:\s1/);
  expect(await violationsIn(page)).toEqual([]);
});

browserTest("the playground opens on three nodes, and plays their election", async () => {
  const page = await openPage("/playground/");
  await page.getByText("Three nodes start without a leader.").waitFor();
  await expect.poll(() => rolesOn(page)).toEqual(["follower", "leader", "follower"]);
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

browserTest("on a phone, the playground offers its cluster sizes first", async () => {
  const page = await openPage("/playground/", { ...still, width: 390 });
  const sizes = await page.locator(".scenes").boundingBox();
  const story = await page.locator(".story").boundingBox();
  expect(sizes?.y).toBeLessThan(story?.y ?? 0);
});

for (const width of [390, 1280]) {
  browserTest(
    `at ${width} px, the client's panel leaves the picture and logs in view`,
    async () => {
      const page = await openPage("/playground/", { width });
      await page.locator('.node[data-role="leader"]').waitFor();
      await page.locator(".picture").getByRole("button", { name: "Client" }).click();
      await page.locator(".client .buttons button").first().click();
      await page.locator('.client [data-result="ok"]').waitFor();
      const covered = await page.locator(".node, .logs tbody tr, .client li").evaluateAll((all) =>
        all.flatMap((element) => {
          const { x, y, width: across, height } = element.getBoundingClientRect();
          const top = document.elementFromPoint(x + across / 2, y + height / 2);
          const layerOf = (each: Element | null) => each?.closest(".inspector, .stage");
          return layerOf(top) === layerOf(element) ? [] : [element.textContent];
        }),
      );
      expect(covered).toEqual([]);
    },
  );
}
