// The page in a browser, with real processes under load. The tests run in order on one cluster.
import { get } from "node:http";
import { browserTest, type Page, visit } from "@quorate/testkit/browser";
import { afterAll, assert, beforeAll, expect, test } from "vitest";
import { actionsOf } from "../../src/actions.ts";
import { parseOptions } from "../../src/options.ts";
import { type OpenPage, openPage } from "../../src/page.ts";
import { Session } from "../../src/session.ts";

let session: Session;
let served: OpenPage;
beforeAll(async () => {
  const demo = parseOptions([], true);
  assert(demo !== undefined);
  const { signal } = new AbortController();
  session = await Session.start({
    demo,
    log: { write: () => {} },
    signal,
    onFailure: console.error,
  });
  session.startLoad();
  served = await openPage(session, "3 nodes, tcp, file storage");
});
afterAll(() => Promise.all([served.close(), session.close()]));

const open = (url = served.url) => visit(url, { reducedMotion: "reduce" });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const expectText = (page: Page, text: RegExp) =>
  expect.poll(() => page.locator("main").innerText()).toMatch(text);
const offered = () => actionsOf(session).map(({ id }) => id);

async function post(
  id: string,
  token = new URL(served.url).searchParams.get("token"),
): Promise<number> {
  const request = { method: "POST", headers: { authorization: `Bearer ${token}` } };
  return (await fetch(new URL(`/api/actions/${id}`, served.url), request)).status;
}

test("picture and actions require the token in a header, and a loopback name", async () => {
  for (const token of ["", "guess", "a b"]) expect(await post("Kill n1", token)).toBe(401);
  expect((await fetch(served.url.replace("/?", "/api/picture?"))).status).toBe(401);
  const status = new Promise((resolve) => {
    get(served.url, { headers: { host: "127.0.0.1.evil.example" } }, (response) =>
      resolve(response.resume().statusCode),
    );
  });
  expect(await status).toBe(403);
  expect(session.conditionOf("n1")).toBe("running");
});

test.each([
  ["Pause n1", "Resume n1"],
  ["Cut off n2", "Heal all cuts"],
  ["Split off a minority", "Heal all cuts"],
  ["Cut n3→n1 n1–n3", "Repair n1–n3"],
  ["Slow n1–n2", "Repair n1–n2"],
  ["Bad network", "Good network"],
])("%s is possible once, and %s only after it", async (fault, repair) => {
  const before = offered();
  expect([await post(repair), await post(fault), await post(fault), await post(repair)]).toEqual([
    409, 204, 409, 204,
  ]);
  expect(offered()).toEqual(before);
});

const faults = [
  { label: "Kill", repair: /^Restart/, undo: (id: string) => session.restart(id) },
  { label: "Pause", repair: /^Resume/, undo: async (id: string) => session.resume(id) },
  { label: "Cut off", repair: /^Heal/, undo: () => session.heal() },
];

for (const width of [390, 1280]) {
  for (const { label, repair, undo } of faults) {
    browserTest(`at ${width} pixels, a double click on ${label} hits one node`, async () => {
      const { page } = await visit(served.url, { viewport: { width, height: 900 } });
      const posted: string[] = [];
      await page.route("**/api/actions/*", (route, request) => {
        posted.push(decodeURIComponent(request.url().split("/").at(-1) ?? ""));
        return route.continue();
      });
      const leader = await session.observer.leader();
      const follower = leader.id === "n1" ? "n2" : "n1";
      await button(page, follower).click();
      await button(page, label).dblclick();
      await page.getByRole("button", { name: repair }).waitFor();
      await page.waitForResponse("**/api/picture");
      expect(posted).toEqual([`${label} ${follower}`]);
      await undo(follower);
      await session.catchUp(follower);
    });
  }
}

browserTest(
  "a click kills a node; the demo and the other nodes explain who leads then",
  async () => {
    const { page, complaints } = await open();
    await expectText(page, /[1-9][\d,]* writes\s+acknowledged · 0 lost · 0 duplicated so far/);
    const { id } = await session.observer.leader();
    await button(page, id).click();
    await button(page, "Kill").press("Enter");
    await expectText(
      page,
      new RegExp(
        `is the leader in term \\d+\\s+${id} is down. Writes will block if one more node fails.`,
      ),
    );
    await expectText(page, /Why (n\d) is the leader[^]*voted for \1[^]*paused for .+, none lost/);
    await page.close();

    const other = session.cluster.member(id === "n1" ? "n2" : "n1");
    const { page: own } = await open(other.url);
    await expectText(
      own,
      new RegExp(
        `${other.id}'s view[^]*${id} is unreachable[^]*Why n\\d is the leader[^]*voted for`,
      ),
    );
    expect(await button(own, other.id).count()).toBe(0);
    await session.cutOff(other.id);
    await expectText(own, /Why n\d has no leader[^]*A leader needs 2 of 3 votes/);
    await session.heal();
    expect(complaints).toEqual([]);
  },
);

browserTest("on a phone, the buttons for the whole cluster share one row", async () => {
  const { page } = await visit(served.url, { viewport: { width: 390, height: 740 } });
  await button(page, "Bad network").waitFor();
  const tops = await page
    .locator("header button", { hasNotText: "中文" })
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
  expect(tops.length).toBeGreaterThan(1);
  expect(new Set(tops).size).toBe(1);
  await page.close();
});

browserTest("the buttons and faults of the demo are translated", async () => {
  const { page } = await visit(served.url, { locale: "zh-CN", reducedMotion: "reduce" });
  for (const target of ["n1", "n1–n2"]) {
    await button(page, target).click();
    const words = (await page.locator("main").innerText()).match(/[a-z]{3,}/gi);
    expect(words).toEqual(["Quorate", "tcp", "file", "English"]);
  }
  await page.close();
});

browserTest(
  "a click cuts a link, and the verdict replaces the headline and all actions",
  async () => {
    const { page } = await open();
    await button(page, "n1–n2").click();
    await button(page, "Cut").press("Enter");
    await button(page, "Heal all cuts").waitFor();
    expect(session.network.connectedGroupOf("n1")).toEqual(["n1", "n3"]);
    expect(session.spareNodes).toBeLessThan(1);
    await page.keyboard.press("q");
    await expectText(page, /Verifying/);
    expect((await session.prove()).problems).toEqual([]);
    await page.getByRole("heading", { level: 1, name: "Check passed" }).waitFor();
    expect(offered()).toEqual([]);
  },
);
