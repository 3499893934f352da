// The page in a browser, against scripted statuses. The tests of the demo open it on real nodes.
import { gzipSync } from "node:zlib";
import { browserTest, type PageOptions, violationsIn, visit } from "@quorate/programs/browser";
import { expect, test } from "vitest";
import { pageResponse } from "../src/index.ts";
import { alone, calm, electing, election, following } from "./statuses.ts";

/**
 * Opens the page behind a path prefix, as a proxy would serve it. A test changes `node` to script
 * the responses.
 */
async function open(options: PageOptions = {}, token?: string) {
  const node = { status: calm, isUp: true, token };
  const { page, complaints } = await visit("about:blank", options);
  const response = await pageResponse();
  const html = { headers: Object.fromEntries(response.headers), body: await response.text() };
  const firstElection = { ...election, term: 3, reason: "start", leaderId: "n2" };
  const events = `data: ${JSON.stringify({ ...firstElection, type: "electionCompleted" })}\n\n`;
  await page.route("**/shop/", (route) =>
    route.fulfill({ ...html, status: token === undefined ? 200 : 401 }),
  );
  await page.route("**/shop/v1/*", (route, request) => {
    if (!node.isUp) return route.abort();
    if (node.token && request.headers()["authorization"] !== `Bearer ${node.token}`) {
      return route.fulfill({ status: 401 });
    }
    return route.fulfill(
      request.url().endsWith("status") ? { json: node.status } : { body: events },
    );
  });
  await page.goto("http://localhost/shop/");
  const expectHeading = (name: string) => page.getByRole("heading", { name }).first().waitFor();
  return { page, node, complaints, expectHeading };
}

test("the page is one document of at most 35 kB, compressed, and may load nothing else", async () => {
  const response = await pageResponse();
  expect(gzipSync(await response.text()).byteLength).toBeLessThan(35_000);
  expect(response.headers.get("content-security-policy")).toMatch(
    /^default-src 'none'; script-src 'sha256-[^ ]+';.*frame-ancestors 'none'$/,
  );
});

/**
 * With CI=true, every width is tested in both colour schemes. Otherwise each width gets one scheme.
 */
const screens = [1440, 1024, 360].flatMap((width, at) =>
  (["light", "dark"] as const)
    .filter((_, scheme) => process.env["CI"] === "true" || scheme === at % 2)
    .map((scheme) => [width, scheme] as const),
);

for (const [width, colorScheme] of screens) {
  browserTest(
    `at ${width} pixels, ${colorScheme}, the page fits, is accessible, and its columns stay`,
    async () => {
      const { page, node, complaints, expectHeading } = await open({
        viewport: { width, height: 900 },
        colorScheme,
        reducedMotion: "reduce",
      });
      const columns = new Set<string>();
      for (const [status, title] of [
        [calm, "n3 leads"],
        [electing, "Electing"],
        [alone, "n1 has no leader"],
      ] as const) {
        node.status = status;
        await expectHeading(title);
        await expect
          .poll(() => page.evaluate(() => document.documentElement.scrollWidth))
          .toBe(width);
        columns.add(
          await page
            .locator("section")
            .evaluateAll((all) => all.map((one) => one.clientWidth).join()),
        );
        expect(await violationsIn(page)).toEqual([]);
      }
      expect(columns.size).toBe(1);
      expect(complaints).toEqual([]);
    },
  );
}

browserTest(
  "timers are arcs, pauses are labelled, and messages move unless motion is reduced",
  async () => {
    const { page, node } = await open();
    node.status = following;
    await page.getByText("This is the view of n1").waitFor();
    expect(await page.locator(".timer").getAttribute("stroke-dasharray")).toBe("0.75 1");
    expect(await page.getByLabel("The last minute").innerText()).toContain("900 ms without writes");
    const animations = () => page.evaluate(() => document.getAnimations().length);
    await expect.poll(animations).toBeGreaterThan(0);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await expect.poll(animations).toBe(0);
  },
);

browserTest(
  "a page that is opened without a leader shows the pause so far, and no rate that it has not measured",
  async () => {
    const { page, node, expectHeading } = await open();
    node.status = { ...alone, leaderContactMs: 4000, lastElection: undefined };
    await page.reload();
    await expectHeading("n1 has no leader");
    const text = await page.getByLabel("The last minute").innerText();
    expect(text).toMatch(/4(\.0)? s without writes/);
    expect(text).not.toContain("entries/s");
  },
);

browserTest(
  "the page asks for a token until one is accepted, and again when it is revoked",
  async () => {
    const { page, node, expectHeading } = await open({}, "secret");
    await page.getByLabel("Token").fill("guess");
    await page.keyboard.press("Enter");
    await page.getByText("The token was not accepted").waitFor();
    await page.getByLabel("Token").fill("secret");
    await page.keyboard.press("Enter");
    await expectHeading("n3 leads");
    await page.reload();
    await expectHeading("n3 leads");
    node.token = "rotated";
    await expectHeading("Enter a token");
    expect(await page.locator("main").innerText()).not.toContain("n3");
  },
);

browserTest(
  "the headline marks an outdated picture; the page recovers, and opens earlier elections",
  async () => {
    const { page, node, expectHeading } = await open();
    await expectHeading("n3 leads");
    node.isUp = false;
    await expectHeading("No contact with n3");
    node.isUp = true;
    await expectHeading("n3 leads in term 5");
    await page.getByRole("button", { name: "n2 won term 3" }).click();
    await expectHeading("Why n2 led term 3");
  },
);
