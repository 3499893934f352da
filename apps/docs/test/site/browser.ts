// Opens pages of the built site. A test fails if its page has an error or asks another host.
import { type Page, violationsIn as violationsNowIn, visit } from "@quorate/testkit/browser";
import { expect, onTestFinished } from "vitest";

export { browserTest, type Page } from "@quorate/testkit/browser";

export interface Visitor {
  /** In pixels. Default: 1440. */
  readonly width?: number;
  readonly colorScheme?: "light" | "dark";
  readonly reducedMotion?: "reduce" | "no-preference";
}

/** Opens a path, such as `/zh-cn/learn/`. The page is closed at the end of the test. */
export async function openPage(path: string, visitor: Visitor = {}): Promise<Page> {
  const { width = 1440, colorScheme = "light", reducedMotion = "no-preference" } = visitor;
  const baseURL = process.env["SITE_ADDRESS"] ?? "";
  const viewport = { width, height: width < 600 ? 740 : 900 };
  const options = { baseURL, viewport, colorScheme, reducedMotion };
  const { page, complaints } = await visit("about:blank", options);
  page.on("request", (request) => {
    const { protocol, origin, href } = new URL(request.url());
    if (protocol.startsWith("http") && origin !== baseURL) complaints.push(`it asked for ${href}`);
  });
  onTestFinished(() => expect(complaints, `the complaints of ${path}`).toEqual([]));
  await page.goto(path);
  return page;
}

/** Returns what axe finds in a page, once the page's scripts have done their work. */
export async function violationsIn(page: Page): ReturnType<typeof violationsNowIn> {
  // A script lets the keyboard reach the blocks of code that scroll, once the page is idle.
  await page.waitForFunction(() =>
    [...document.querySelectorAll(".expressive-code pre")].every(
      (block) => block.scrollWidth <= block.clientWidth || block.hasAttribute("tabindex"),
    ),
  );
  return violationsNowIn(page);
}
