// The demo's buttons against scripted pictures, so that a test controls what changes between two
// clicks. The demo's own tests click them on real processes.
import { browserTest, visit } from "@quorate/testkit/browser";
import { expect } from "vitest";
import { type Action, demoPageResponse, History } from "../src/internal.ts";
import { pictureOf } from "../src/node-picture.ts";
import type { NodeStatus } from "../src/picture.ts";
import { calm } from "./statuses.ts";

const faultsOf = (target: string): Action[] =>
  ["Kill", "Pause", "Cut off"].map((label) => ({ id: `${label} ${target}`, label, target }));
const restartOf = (id: string): Action => {
  return { id: `Restart ${id}`, label: `Restart ${id}`, isRepair: true };
};

async function open(width: number, actions: readonly Action[]) {
  const { page } = await visit("about:blank", { viewport: { width, height: 1000 } });
  const response = await demoPageResponse();
  const html = { headers: Object.fromEntries(response.headers), body: await response.text() };
  const posted: string[] = [];
  const show = async (status: NodeStatus, offered: readonly Action[]): Promise<void> => {
    const demo = { lost: 0, doubled: 0, actions: offered };
    const json = { ...pictureOf(status, new History(), undefined), demo };
    await page.route("**/api/picture", (route) => route.fulfill({ json }));
  };
  await page.route("**/demo/", (route) => route.fulfill(html));
  await page.route("**/api/actions/*", (route, request) => {
    posted.push(decodeURIComponent(request.url().split("/").at(-1) ?? ""));
    return route.fulfill({ status: 204 });
  });
  await show(calm, actions);
  await page.goto("http://localhost/demo/");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  /** Clicks wherever the pointer is. A `clickCount` of 2 completes a double click. */
  const clickAgain = async (clickCount: number): Promise<void> => {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await page.waitForRequest("**/api/picture");
    await page.waitForResponse("**/api/picture");
  };
  return { page, posted, show, button, clickAgain };
}

for (const width of [390, 1280]) {
  browserTest(`at ${width} pixels, a slow second click spares the new leader`, async () => {
    const { page, posted, show, button, clickAgain } = await open(width, faultsOf("n3"));
    await button("Kill").click();
    await show({ ...calm, id: "n1", leaderId: "n1" }, [...faultsOf("n1"), restartOf("n3")]);
    await page.getByRole("heading", { level: 1, name: "n1 is the leader" }).waitFor();
    await clickAgain(1);
    expect(posted).toEqual(["Kill n3"]);
  });

  browserTest(`at ${width} pixels, a slow second click doesn't restart a node`, async () => {
    const actions = [...faultsOf("n3"), restartOf("n1")];
    const { posted, show, button, clickAgain } = await open(width, actions);
    await button("Cut off").click();
    await show(calm, [restartOf("n1"), restartOf("n3")]);
    await button("Restart n3").waitFor();
    await clickAgain(1);
    expect(posted).toEqual(["Cut off n3"]);
  });

  browserTest(`at ${width} pixels, a double click ignores a button that moved in`, async () => {
    const actions = [restartOf("n1"), restartOf("n2")];
    const { posted, show, button, clickAgain } = await open(width, actions);
    await button("Restart n2").click();
    await show(calm, [restartOf("n1")]);
    await button("Restart n2").waitFor({ state: "detached" });
    await clickAgain(2);
    expect(posted).toEqual(["Restart n2"]);
  });
}
