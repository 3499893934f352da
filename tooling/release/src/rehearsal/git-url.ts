// The `git` stage installs the repository from a Git URL on Node.js 20, and runs its commands.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, renameSync } from "node:fs";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import { root } from "@quorate/repo/workspace";
import { type Place, run, start } from "@quorate/testkit/processes";
import { check } from "./checks.ts";
import { freeAddress, type Rehearsal, writeFiles } from "./rehearsal.ts";

export async function checkGitUrl(rehearsal: Rehearsal): Promise<void> {
  const cwd = join(rehearsal.projects, "from git");
  const temporary = join(rehearsal.projects, "git-temporary");
  const project = { cwd, env: { PATH: await pathWithNode20(rehearsal) } };
  writeFiles(cwd, { "package.json": {} });
  mkdirSync(temporary);

  const isInstalled = await check("npm installs from a Git URL on Node.js 20", async () => {
    assert.match(await run(["node", "--version"], project), /^v20\./);
    const env = {
      ...project.env,
      NODE_ENV: "production",
      TMPDIR: temporary,
      TURBO_CACHE_DIR: join(root, ".turbo/cache"),
    };
    const url = `git+${pathToFileURL(rehearsal.checkout).href}`;
    await run(["npm", "install", "--no-audit", url], { cwd, env, deadlineMs: 1_800_000 });
  });
  if (!isInstalled) return;

  await check("the install doesn't leave temporary files or replace the project's Node.js", () => {
    assert.deepEqual(readdirSync(temporary), []);
    assert(!existsSync(join(cwd, "node_modules/.bin/node")), "the project has a `node` command");
  });
  await check("`quorate-demo --once` passes", () =>
    run(["node_modules/.bin/quorate-demo", "--once"], project),
  );
  await check("`quorate-counter` answers `quorate`, and shuts down cleanly on SIGTERM", () =>
    runService(project),
  );
}

/** Returns a PATH that starts with Node.js 20 and leaves out the workspace's own programs. */
async function pathWithNode20({ projects }: Rehearsal): Promise<string> {
  const cwd = join(projects, "node-20");
  const name = `node-linux-${process.arch}`;
  writeFiles(cwd, { "package.json": { dependencies: { [name]: "20.19.0" } } });
  await run(["npm", "install", "--no-audit"], { cwd });
  // Move it to where a host would keep it, because the install ignores anything in node_modules.
  const bin = join(cwd, "bin");
  renameSync(join(cwd, "node_modules", name, "bin"), bin);
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  const hostFolders = folders.filter((folder) => !folder.includes("node_modules"));
  return [bin, ...hostFolders].join(delimiter);
}

async function runService(project: Place): Promise<void> {
  const n1 = { peer: await freeAddress(), http: await freeAddress() };
  writeFiles(project.cwd, {
    "cluster.json": { cluster: "check", id: "n1", data: "data", members: { n1 } },
  });
  // Signal only the process ID that the shell reports, as the tutorial does.
  const script = `
    PATH=$PWD/node_modules/.bin:$PATH
    quorate-counter start --config cluster.json &
    quorate members wait --endpoints=http://${n1.http}
    quorate-counter counter add hits 5 --endpoints=http://${n1.http}
    kill -TERM $!
    wait $!
    echo "exited with code 0"`;
  await using shell = start(["sh", "-ec", script], { ...project, deadlineMs: 120_000 });
  await shell.printed("exited with code 0");
}
