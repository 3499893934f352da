// The page of a follower in an idle cluster of real processes, from the first election until the
// majority is lost.
import { browserTest, type Page, visit } from "@quorate/testkit/browser";
import { assert, expect } from "vitest";
import { others, quorate, startCluster } from "./harness.ts";

const expectText = (page: Page, text: RegExp | string) =>
  expect.poll(() => page.locator("main").innerText()).toMatch(text);

browserTest("the page of a follower describes the whole cluster and its past", async () => {
  const { cluster, observer } = await startCluster();
  const first = await observer.leader();
  const [peer, viewer] = others(cluster, first.id);
  assert(peer !== undefined && viewer !== undefined);
  const { url } = cluster.member(viewer);
  const { stdout } = await quorate(["members", "list", "--endpoints", url]);
  expect(stdout.match(/^\S+(?= +LEADER)/gm)).toEqual([first.id]);

  const { page, complaints } = await visit(url);
  await expectText(page, `with status from the leader, ${first.id}`);
  await expect.poll(() => page.locator(".node.follower").count()).toBe(2);
  await expectText(page, "as required in the first election");

  // The nodes and this test read the same clock.
  const killedAtMs = Date.now();
  await cluster.kill(first.id);
  // A new leader only reports its election once it has committed an entry.
  await expectText(page, /Writes paused for|This node had no leader for/);
  const { lastElection } = await observer.leader(first.term);
  assert(lastElection !== undefined);
  const { committedAtMs, pauseMs } = lastElection;
  // On a busy machine, a heartbeat can be overdue before the kill. The pause is then unknown.
  const isKnown = pauseMs !== undefined;
  expect(!isKnown || pauseMs <= committedAtMs - killedAtMs + 1).toBe(true);
  await expectText(page, isKnown ? /Writes paused for \d/ : /This node had no leader for \d/);
  await page.getByRole("button", { name: "Replay the election" }).click();
  await expectText(page, `Replay of term ${lastElection.term}, not live`);

  // The new page has not seen the first leader. Only the node remembers it.
  await page.reload();
  await page.locator(".lanes .leader", { hasText: `leader, term ${first.term}` }).waitFor();

  await cluster.kill(peer);
  await expectText(page, new RegExp(`Why ${viewer} has no leader[^]*Start the missing nodes`));
  expect(await page.locator("main").innerText()).not.toContain("127.0.0.1");
  expect(complaints).toEqual([]);
});
