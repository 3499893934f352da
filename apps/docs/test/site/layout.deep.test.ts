// Opens every page of the site at three widths, and checks that nothing is clipped.
import { expect } from "vitest";
import { allDocuments, fileFor, pageOf } from "../../src/documents/pages.ts";
import { browserTest, openPage } from "./browser.ts";

const translated = allDocuments().filter((path) => fileFor(path, "zh-cn") !== path);
const groupsOfPages = Map.groupBy(
  [...allDocuments().map(pageOf), ...translated.map((path) => `zh-cn/${pageOf(path)}`)],
  (path) => /^(guides|reference|packages|zh-cn)\b/.exec(path)?.[0] ?? "other",
);

/** Program output is allowed to scroll, unless it includes an install command. */
const code = 'main pre:not([data-language="text"]), main pre:has-text("npm install")';

for (const [group, paths] of groupsOfPages) {
  browserTest(`tables fit any screen, and code fits a desktop: ${group}`, async () => {
    const page = await openPage("/guides/");
    const clipped: string[] = [];
    const widths = [360, 1280, 1360];
    for (const path of paths) {
      await page.goto(`/${path}/`);
      // Start at the width where the previous page ended, which saves a layout.
      widths.reverse();
      for (const width of widths) {
        await page.setViewportSize({ width, height: 900 });
        const excess = await page
          .locator(width === 360 ? "html, main table" : `html, main table, ${code}`)
          .evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
        if (Math.max(...excess) > 0) clipped.push(`${path} at ${width} px: ${excess.join()}`);
      }
    }
    expect(clipped).toEqual([]);
  });
}
