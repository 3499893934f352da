// An error points to its page, but only if the site has a public address.
import { expect, test } from "vitest";
import { QuorateError } from "../src/errors.ts";
import { errorPage, siteAddress } from "../src/site.ts";

test.each([
  ["https://site.test/base/", "QUORATE_BUSY", "https://site.test/base/errors/QUORATE_BUSY/"],
  ["https://site.test", "QUORATE_BUSY", "https://site.test/errors/QUORATE_BUSY/"],
  ["https://site.test/", "OUT_OF_STOCK", undefined],
  [undefined, "QUORATE_BUSY", undefined],
])("with the site at %s, the page of %s is %s", (site, code, page) => {
  expect(errorPage(code, site)).toBe(page);
});

test("an error has the page of its code on the project's site", () => {
  const { docs } = new QuorateError({ code: "QUORATE_BUSY", message: "the queue is full" });
  expect(docs).toBe(errorPage("QUORATE_BUSY", siteAddress));
});
