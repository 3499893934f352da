// The `git` stage installs the repository from a Git URL and runs its commands.
import assert from "node:assert/strict";
import { globSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Place, run, start } from "@quorate/testkit/processes";
import { check } from "./checks.ts";
import { freeAddress, type Rehearsal, writeFiles } from "./rehearsal.ts";

export async function checkGitUrl(rehearsal: Rehearsal): Promise<void> {
  const cwd = join(rehearsal.projects, "from git");
  const temporary = join(rehearsal.projects, "git-temporary");
  const cache = join(rehearsal.projects, "git-cache");
  const project = { cwd };
  writeFiles(cwd, { "package.json": {} });
  mkdirSync(temporary);

  const isInstalled = await check("npm installs from a Git URL", async () => {
    // Don't share Turbo's cache, which would hide a dependency that's missing from the build.
    const env = { NODE_ENV: "production", TMPDIR: temporary, npm_config_cache: cache };
    const url = `git+${pathToFileURL(rehearsal.checkout).href}`;
    await run(["npm", "install", "--no-audit", url], { cwd, env, deadlineMs: 1_800_000 });
  });
  if (!isInstalled) return;

  await check("the install doesn't leave temporary files", () => {
    assert.deepEqual(readdirSync(temporary), []);
    assert.deepEqual(globSync("_cacache/tmp/**/node_modules", { cwd: cache }), []);
  });
  await check("`quorate-demo --once` passes", () =>
    run(["node_modules/.bin/quorate-demo", "--once"], project),
  );
  await check("`quorate-counter` answers `quorate`, and shuts down cleanly on SIGTERM", () =>
    runService(project),
  );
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
