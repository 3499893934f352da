// Helpers for browser tests, using the copy of Chromium found by `provide-chromium.ts`.
import axe from "axe-core";
import { type Browser, type BrowserContextOptions, chromium, type Page } from "playwright-core";
import { afterAll, onTestFinished, test } from "vitest";

export type { BrowserContextOptions as PageOptions, Page };

const missing = process.env["QUORATE_CHROMIUM_MISSING"];
let browser: Promise<Browser> | undefined;

/**
 * Declares a test that needs a browser. If none is available, the test is skipped and the reason is
 * added to its title.
 */
export function browserTest(title: string, expectations: () => Promise<void>): void {
  const reason = missing === undefined ? "" : ` (skipped: ${missing})`;
  test.skipIf(missing !== undefined)(`${title}${reason}`, () => expectations());
  // Register the hook here rather than at the top level. Test files that share a process only load
  // this module once, so a top-level hook would only run for the first file and leave the next one
  // with a closed browser.
  afterAll(closeBrowser);
}

async function closeBrowser(): Promise<void> {
  const closing = browser;
  browser = undefined;
  await (await closing)?.close();
}

/**
 * Opens a page, and closes it when the test finishes. The page's uncaught errors and
 * `console.error` messages are collected in `complaints`.
 */
export async function visit(
  address: string,
  options: BrowserContextOptions = {},
): Promise<{ page: Page; complaints: string[] }> {
  browser ??= chromium.launch({
    executablePath: process.env["QUORATE_CHROMIUM"] ?? "chromium",
    env: { ...process.env, ...JSON.parse(process.env["QUORATE_CHROMIUM_ENV"] ?? "{}") },
  });
  const page = await (await browser).newPage(options);
  onTestFinished(() => page.close());
  page.setDefaultTimeout(90_000);
  const complaints: string[] = [];
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("console", (message) => {
    if (message.type() === "error") complaints.push(message.text());
  });
  await page.goto(address);
  return { page, complaints };
}

/** Runs axe on a page and returns any accessibility violations. */
export async function violationsIn(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>(
    "axe.run({ resultTypes: ['violations'] })",
  );
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`);
}
