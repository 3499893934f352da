// The tabs "SQL" and "Node" against scripted responses. The tests of the server open the other tabs
// on real nodes.
import { browserTest, violationsIn, visit } from "@quorate/programs/browser";
import { expect } from "vitest";
import { pageResponse } from "../src/index.ts";
import { calm } from "./statuses.ts";

const DAY_MS = 86_400_000;

async function open(tab: string, role: string) {
  const { page } = await visit("about:blank", { viewport: { width: 360, height: 800 } });
  const response = await pageResponse();
  const html = { headers: Object.fromEntries(response.headers), body: await response.text() };
  const certificates = {
    peer: { validUntilMs: calm.timeMs + 12.5 * DAY_MS },
    http: { validUntilMs: calm.timeMs - 1 },
  };
  const contents = { role, tables: [], hiddenTables: 0, hasDatabase: true };
  await page.route("**/shop/", (route) => route.fulfill(html));
  await page.route("**/v1/*", (route) => route.fulfill({ json: { ...calm, certificates } }));
  await page.route("**/v1/data", (route) => route.fulfill({ json: contents }));
  await page.route("**/v1/data/sql", (route, request) => {
    const { sql } = request.postDataJSON();
    if (sql === "drop") return route.fulfill({ status: 422, json: { detail: "it writes" } });
    const rows = [[sql, null, "x".repeat(500)]];
    return route.fulfill({ json: { columns: ["a", "b", "c"], rows, hasMore: true } });
  });
  await page.goto(`http://localhost/shop/#${tab}`);
  return page;
}

browserTest("the keyboard runs a statement, and the page shows its rows or its error", async () => {
  const page = await open("sql", "admin");
  await page.getByLabel("Statement").fill("select 1");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("row", { name: "select 1 NULL" }).waitFor();
  await page.getByText("Only the first 1 row").waitFor();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  expect(await violationsIn(page)).toEqual([]);

  await page.getByLabel("Statement").fill("drop");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  expect(await page.getByRole("alert").innerText()).toContain("it writes");
  expect(await page.getByRole("table").count()).toBe(0);
});

browserTest("the page names the role that SQL needs, and the days of certificates", async () => {
  const page = await open("sql", "write");
  await page.getByText("SQL needs the role admin, and your token has the role write").waitFor();
  await page.getByRole("link", { name: "Node" }).click();
  await page.getByText(/peer12 days left.*httpexpired/).waitFor();
});
