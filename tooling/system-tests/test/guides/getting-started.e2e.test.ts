// Follows docs/getting-started.md with real processes. Only the ports are replaced, and the package
// comes from the workspace.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { root } from "@quorate/repo/workspace";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";
import { fileNameOf, readSnippets, type Snippet } from "../../src/guides/snippets.ts";

const isBlock = ({ kind }: Snippet) => kind !== "inline";
const blocks = readSnippets("docs/getting-started.md").filter(isBlock);
const port = /\b[78]10\d\b/g;
const written = [...new Set(blocks.flatMap(({ code }) => code.match(port) ?? []))];
const free = await findFreePorts(written.length);
const withFreePorts = ({ code }: Snippet) =>
  code.replaceAll(port, (each) => String(free[written.indexOf(each)]));
const scripts = blocks.filter(({ kind }) => kind === "sh").map(withFreePorts);

test("the translation has the same code", () => {
  const translated = readSnippets("docs/getting-started.zh-CN.md").filter(isBlock);
  expect(translated.map(({ code }) => code)).toEqual(blocks.map(({ code }) => code));
});

test("three nodes count votes, and lose none when the leader is killed", async () => {
  const [install, a = "", b = "", c = "", firstVotes = "", lastVote = "", ...others] = scripts;
  expect(install).toContain("npm install quorate");
  expect(others).toEqual([]);
  const project = await createProject();

  const instances = [a, b, c].map((line) => launch(project, line));
  const urls = await Promise.all(instances.map(({ url }) => url()));
  await runVotes(project, firstVotes);

  let roles: readonly unknown[] = [];
  await expect.poll(async () => (roles = await Promise.all(urls.map(roleAt)))).toContain("leader");
  const leader = instances[roles.indexOf("leader")];
  await leader?.interrupt();
  await runVotes(project, lastVote);

  const restarted = await launch(project, leader?.line ?? "false").url();
  expect(await (await fetch(restarted)).text()).toMatch(/^<!doctype html>/i);
  await expect
    .poll(() => rowsAt(restarted))
    .toMatchObject([
      { key: "coffee", preview: "1" },
      { key: "tea", preview: "3" },
    ]);
});

/** Saves the files of the guide in a new folder, and returns that folder. */
async function createProject(): Promise<string> {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(join(root, "packages/quorate"), join(folder, "node_modules/quorate"));

  for (const block of blocks) {
    const name = fileNameOf(block);
    if (name !== undefined) writeFileSync(join(folder, name), withFreePorts(block));
  }
  return folder;
}

function terminalIn(cwd: string) {
  return { cwd, env: { ...process.env, NODE_OPTIONS: "--conditions=quorate-source" } };
}

function launch(project: string, line: string) {
  const child = spawn(
    "sh",
    ["-c", line.replace(/.* node app.ts/, "exec env $& 2>&1")],
    terminalIn(project),
  );
  const closed = once(child, "close");
  let output = "";
  child.stdout.on("data", (bytes) => (output += bytes));
  const interrupt = async () => {
    child.kill("SIGINT");
    await closed;
  };
  onTestFinished(interrupt);
  const url = async () => {
    await expect.poll(() => output).toMatch(/is ready: .+\n/);
    return /is ready: (.+)/.exec(output)?.[1] ?? "";
  };
  return { line, url, interrupt };
}

/** Each line must print the text of its comment. */
async function runVotes(project: string, script: string): Promise<void> {
  const { stdout } = await promisify(execFile)("sh", ["-ec", script], terminalIn(project));
  expect(stdout.trim().split("\n")).toEqual(script.match(/(?<=# ).+/g));
}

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
