// An address without a page shows the site's own page for that case.
import { expect } from "vitest";
import { browserTest, openPage, violationsIn } from "./browser.ts";

browserTest("the page for unknown addresses is accessible", async () => {
  const page = await openPage("/404.html", { width: 360, colorScheme: "dark" });
  expect(await violationsIn(page)).toEqual([]);
});
