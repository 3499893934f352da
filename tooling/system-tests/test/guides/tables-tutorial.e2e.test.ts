// Follows docs/tables/tutorial.md with real processes.
import { expect, test } from "vitest";
import {
  expectCommentedOutput,
  launch,
  readBlocks,
  setUpTutorial,
} from "../../src/guides/tutorial.ts";

const tutorial = "docs/tables/tutorial.md";
const readyAtUrl = /is ready: (.+)\n/;

test("the translation has the same code", () => {
  const codeOf = (path: string) => readBlocks(path).map(({ code }) => code);
  expect(codeOf("docs/tables/tutorial.zh-CN.md")).toEqual(codeOf(tutorial));
});

test("three nodes count votes, and lose none when the leader is killed", async () => {
  const { project, scripts } = await setUpTutorial(tutorial);
  const [a = "", b = "", c = "", firstVotes = "", lastVote = "", ...others] = scripts;
  expect(others).toEqual([]);

  const instances = [a, b, c].map((script) => launch(project, script));
  const urls = await Promise.all(instances.map(({ waitFor }) => waitFor(readyAtUrl)));
  await expectCommentedOutput(project, firstVotes);

  let roles: readonly unknown[] = [];
  await expect.poll(async () => (roles = await Promise.all(urls.map(roleAt)))).toContain("leader");
  const leader = instances[roles.indexOf("leader")];
  await leader?.interrupt();
  await expectCommentedOutput(project, lastVote);

  const restarted = await launch(project, leader?.script ?? "false").waitFor(readyAtUrl);
  expect(await (await fetch(restarted)).text()).toMatch(/^<!doctype html>/i);
  await expect
    .poll(() => rowsAt(restarted))
    .toMatchObject([
      { key: "coffee", preview: "1" },
      { key: "tea", preview: "3" },
    ]);
});

async function roleAt(url: string): Promise<unknown> {
  const response = await fetch(`${url}/v1/status`);
  return Object(await response.json()).role;
}

/** Reads the instance's own copy, as the tab "Tables" of its page does. */
async function rowsAt(url: string): Promise<unknown> {
  const input = encodeURIComponent('{ "table": "poll.votes" }');
  const response = await fetch(`${url}/v1/read/quorate/rows?consistency=stale&input=${input}`);
  return Object(await response.json()).result?.rows;
}
