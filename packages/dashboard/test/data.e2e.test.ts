// The tabs with data against scripted responses. The tests of the server open them on real nodes.
import { browserTest, violationsIn, visit } from "@quorate/testkit/browser";
import { expect, test } from "vitest";
import { History } from "../src/history.ts";
import { pageResponse } from "../src/index.ts";
import { pictureOf } from "../src/node-picture.ts";
import type { NodeStatus } from "../src/picture.ts";
import { alone, calm, healthyFollower, membersOf, viewOf, wiped } from "./statuses.ts";

const DAY_MS = 86_400_000;

async function open(tab: string, role: string, status: NodeStatus = calm) {
  const { page } = await visit("about:blank", { viewport: { width: 360, height: 800 } });
  const response = await pageResponse();
  const html = { headers: Object.fromEntries(response.headers), body: await response.text() };
  const certificates = {
    peer: { validUntilMs: calm.timeMs + 12.5 * DAY_MS },
    http: { validUntilMs: calm.timeMs - 1 },
  };
  const contents = {
    role,
    tables: ["shop.stock", "counters.counters"],
    hiddenTables: 0,
    locks: "locks",
    hasDatabase: true,
  };
  await page.route("**/shop/", (route) => route.fulfill(html));
  await page.route("**/v1/*", (route) => route.fulfill({ json: { ...status, certificates } }));
  await page.route("**/v1/data", (route) => route.fulfill({ json: contents }));
  const result = { keys: 0, rows: [], locks: [], jobs: [] };
  await page.route("**/v1/read/**", (route) => route.fulfill({ json: { result } }));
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
  await page.getByText("First 1 row only").waitFor();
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
  await page.getByText(/SQL requires the admin role.* the write role/).waitFor();
  await page.getByRole("link", { name: "Node" }).click();
  await page.getByText(/peer12 days left.*httpexpired/).waitFor();
});

browserTest("a monitor is offered no data, and a link to some explains why", async () => {
  const page = await open("tables", "monitor");
  await page.getByText("Your token has the monitor role").waitFor();
  const links = page.getByRole("navigation", { name: "Views" }).getByRole("link");
  expect(await links.allInnerTexts()).toEqual(["Cluster", "Node"]);
});

browserTest("a table that's named after its definition doesn't repeat the name", async () => {
  const page = await open("tables", "read");
  const buttons = page.getByRole("group", { name: "Tables" }).getByRole("button");
  await buttons.first().waitFor();
  expect(await buttons.allInnerTexts()).toEqual(["shop.stock", "counters"]);

  const request = page.waitForRequest((each) => {
    return `${each.url()} ${each.postData()}`.includes("counters.counters");
  });
  await buttons.last().click();
  await request;
});

const failingJob = { state: "idle", isFailing: true, latestDueAt: 3, running: [], incomplete: [] };
const failedRun = { dueAt: 1, finishedAt: 1, owner: "<b>n2", status: "failed" };
const goodRun = { ...failedRun, status: "succeeded" };
const incomplete = [{ reason: "interrupted", dueAt: 2, owner: "n3" }];
const jobs = [
  { ...failingJob, name: "throws", lastRun: failedRun },
  { ...failingJob, name: "crashes", state: "running", running: [{ owner: "n1" }], incomplete },
  { ...failingJob, name: "threw first", state: "interrupted", lastRun: failedRun, incomplete },
  { ...failingJob, name: "blocked", state: "blocked", lastRun: goodRun, incomplete },
  { ...failingJob, name: "recovered", isFailing: false, lastRun: goodRun, incomplete },
];

for (const width of [390, 1280]) {
  browserTest(`at ${width} pixels, an unfolded value stays with its key`, async () => {
    const page = await open("tables", "read");
    await page.setViewportSize({ width, height: 800 });
    const show = async (...keys: string[]): Promise<void> => {
      const rows = keys.map((key) => ({ key, preview: key.repeat(200), sizeBytes: 200 }));
      const json = { result: { keys: keys.length, rows } };
      await page.route("**/v1/read/**", (route) => route.fulfill({ json }));
      await page.getByText(`${keys.length} keys in this table`).waitFor();
    };
    const unfolded = page.locator("tr:has(details[open]) td:first-child code");
    await show("b", "c", "d");
    await page.locator("summary", { hasText: "ccc" }).click();
    await show("a", "b", "c", "d");
    expect(await unfolded.allInnerTexts()).toEqual(["c"]);
    await show("c", "d", "e");
    expect(await unfolded.allInnerTexts()).toEqual(["c"]);
    await show("d", "e");
    expect(await unfolded.allInnerTexts()).toEqual([]);
  });

  browserTest(`at ${width} pixels, an unfolded value can be read in full`, async () => {
    const page = await open("tables", "read");
    await page.setViewportSize({ width, height: 800 });
    const whole = `${"x".repeat(5000)} the end`;
    await page.route("**/v1/read/**", (route, request) => {
      const { key } = JSON.parse(new URL(request.url()).searchParams.get("input") ?? "");
      const preview = key === "long" ? whole : `${whole.slice(0, 2000)}…`;
      const rows = [{ key: "long", preview, sizeBytes: 5000 }];
      return route.fulfill({ json: { result: { keys: 1, rows } } });
    });
    await page.locator("summary", { hasText: "xxx" }).click();
    expect(await page.getByText("the end").innerText()).toBe(whole);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  });

  browserTest(`at ${width} pixels, a failing job says whose log to read`, async () => {
    const page = await open("jobs", "read");
    await page.setViewportSize({ width, height: 800 });
    await page.route("**/v1/read/**", (route) => route.fulfill({ json: { result: { jobs } } }));
    const states = page.locator("td:nth-child(2)");
    await states.first().waitFor();
    expect(await states.allTextContents()).toEqual([
      "failing · idle Look for the error in <b>n2's log.",
      "failing · running n1Look for the error in n3's log.",
      "failing · interrupted Look for the error in n3's log.",
      "failing · blocked by a future due time ",
      "idle ",
    ]);
    expect(await states.locator(".good").count()).toBe(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await violationsIn(page)).toEqual([]);
    await page.getByRole("button", { name: "简体中文" }).click();
    await page.getByRole("row", { name: /异常.*请在 <b>n2 的日志中查找错误/ }).waitFor();
  });

  browserTest(`at ${width} pixels, a long SQL value unfolds within the screen`, async () => {
    const page = await open("sql", "admin");
    await page.setViewportSize({ width, height: 800 });
    await page.getByRole("button", { name: "Run" }).click();
    const whole = page.getByText("x".repeat(500));
    await whole.waitFor({ state: "attached" });
    expect(await whole.isVisible()).toBe(false);
    await page.locator("summary", { hasText: "xxx" }).click();
    await whole.waitFor();
    expect((await whole.boundingBox())?.width).toBeLessThan(width);
    expect(await violationsIn(page)).toEqual([]);
  });

  browserTest(`at ${width} pixels, the SQL tab keeps its statement`, async () => {
    const page = await open("sql", "admin");
    await page.setViewportSize({ width, height: 800 });
    await page.getByLabel("Statement").fill("select '<b>'");
    await page.getByRole("link", { name: "Cluster" }).click();
    await page.getByRole("heading", { name: "n3 is the leader in term 5" }).waitFor();
    await page.getByRole("link", { name: "SQL" }).click();
    expect(await page.getByLabel("Statement").inputValue()).toBe("select '<b>'");
  });

  browserTest(`at ${width} pixels, "Open n2" keeps the current tab`, async () => {
    const page = await open("jobs", "read");
    await page.setViewportSize({ width, height: 800 });
    await page.getByRole("link", { name: "Locks" }).click();
    await page.route("**/v1/status", (route) => route.abort());
    const link = page.getByRole("link", { name: "Open n2" });
    expect(await link.getAttribute("href")).toBe("http://n2.example#locks");
    await page.getByRole("link", { name: "Jobs" }).click();
    await page.getByRole("heading", { name: "Jobs" }).waitFor();
    expect(await link.getAttribute("href")).toBe("http://n2.example#jobs");
  });
}

const restarted: NodeStatus = { ...alone, commitIndex: 0, lastApplied: 0 };

browserTest("a node that restarts without a majority does not call its data empty", async () => {
  const page = await open("sql", "admin", restarted);
  await page.getByText(/n1 hasn't applied the whole log yet.*n1 has no leader/).waitFor();
  for (const name of ["Tables", "Locks", "Jobs"]) {
    await page.getByRole("link", { name }).click();
    await page.getByRole("region", { name }).getByText("Not known yet").waitFor();
    expect(await page.getByText("0 keys").count()).toBe(0);
  }
  await page.getByRole("link", { name: "Cluster" }).click();
  await page.getByText("22,866 entries in the log").waitFor();
});

browserTest("a current node calls an empty table empty", async () => {
  const page = await open("tables", "read");
  await page.getByText("This table is empty.").waitFor();
  await page.getByText("0 keys in this table").waitFor();
});

const early = { commitIndex: 50, lastApplied: 50, lastIndex: 50 };

test.each<[string, NodeStatus, boolean]>([
  ["has restarted from a snapshot", { ...alone, commitIndex: 22_860, lastApplied: 22_860 }, true],
  ["has no data", wiped, true],
  ["is joining", { ...healthyFollower, membership: "joining" }, true],
  ["applies its log", { ...calm, lastApplied: 50 }, true],
  ["receives the log", { ...healthyFollower, ...early }, true],
  ["has only lost its leader", alone, false],
  ["lacks only the latest writes", { ...healthyFollower, lastApplied: 22_860 }, false],
])("the picture tells whether a node that %s is behind", (_situation, status, isBehind) => {
  expect(pictureOf(status, new History(), viewOf(calm))).toMatchObject({ isBehind });
});

test.each(["behind", "replaced"] as const)("a node that its leader calls %s is behind", (state) => {
  const view = viewOf({ ...calm, members: membersOf(state, "ok", "ok") });
  expect(pictureOf(healthyFollower, new History(), view).isBehind).toBe(true);
});
