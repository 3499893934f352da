// Opens pages in the Chromium that `provide-chromium.ts` has found.
import axe from "axe-core";
import { type Browser, type BrowserContextOptions, chromium, type Page } from "playwright-core";
import { afterAll, onTestFinished, test } from "vitest";

export type { BrowserContextOptions as PageOptions, Page };

const missing = process.env["QUORATE_CHROMIUM_MISSING"];
let browser: Promise<Browser> | undefined;

/**
 * Declares a test that needs a browser. Without a browser, the test is skipped, and its title gives
 * the reason.
 */
export function browserTest(title: string, expectations: () => Promise<void>): void {
  const reason = missing === undefined ? "" : ` (skipped: ${missing})`;
  test.skipIf(missing !== undefined)(`${title}${reason}`, () => expectations());
  // Files that share a process load this module once. A hook at its top would run only for the
  // first file, and leave a closed browser to the next.
  afterAll(closeBrowser);
}

async function closeBrowser(): Promise<void> {
  const closing = browser;
  browser = undefined;
  await (await closing)?.close();
}

/**
 * Opens a page that is closed at the end of the test. `complaints` collects the page's uncaught
 * errors and its calls of `console.error`.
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

/** Returns the accessibility violations that axe finds in a page. */
export async function violationsIn(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>(
    "axe.run({ resultTypes: ['violations'] })",
  );
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`);
}
