// The `clone` stage checks that projects set up by `create-quorate` and `pack-all` work without the
// clone or the local registry. The remaining templates are tested by the `templates` stage.
import assert from "node:assert/strict";
import { cpSync, renameSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";
import { check, forAll } from "./checks.ts";
import { readText, type Rehearsal, writeFiles } from "./rehearsal.ts";

export async function checkOwnProjects(rehearsal: Rehearsal): Promise<void> {
  await check("an adapter created from the clone installs and passes its tests", async () => {
    const cwd = join(rehearsal.projects, "own-adapter");
    await inClone(rehearsal, ["create-quorate", cwd, "--template", "storage"]);
    await installAndTest(cwd);
    const { dependencies, optionalDependencies } = JSON.parse(readText(cwd, "package.json"));
    assert.deepEqual(
      { ...dependencies, ...optionalDependencies },
      {},
      "the adapter's users would have to install these dependencies",
    );
  });
  await check(
    "an application created from the clone passes its tests and its Dockerfile's install step",
    () => tryApplication(rehearsal),
  );
  await check(
    "npm and pnpm install a vendored package, then pick up a second one and an update",
    () => tryPackages(rehearsal),
  );
}

async function tryApplication(rehearsal: Rehearsal): Promise<void> {
  const created = join(rehearsal.projects, "own-app");
  await inClone(rehearsal, ["create-quorate", created]);
  // Move the project to check that it doesn't depend on its original location.
  const project = `${created}-moved`;
  renameSync(created, project);
  await installAndTest(project);

  // Mimic the Docker build, where `npm ci` only sees the files that have been copied so far.
  const cwd = `${created}-image`;
  const [beforeInstall = ""] = readText(project, "Dockerfile").split("RUN npm ci");
  const copies = beforeInstall.match(/(?<=^COPY ).+(?= )/gm) ?? [];
  for (const path of copies.flatMap((line) => line.split(" "))) {
    cpSync(join(project, path), join(cwd, path), { recursive: true });
  }
  // Use an empty cache, since a cached tarball would hide a missing file.
  const flags = ["--omit=dev", "--omit=optional", "--no-audit", `--cache=${cwd}/cache`];
  await run(["npm", "ci", "--ignore-scripts", ...flags], { cwd });
  assert.match(await run([join(cwd, "node_modules/.bin/quorate"), "--help"]), /usage/i);
}

async function tryPackages(rehearsal: Rehearsal): Promise<void> {
  const managers = ["npm", "pnpm"];
  const folderOf = (manager: string) => join(rehearsal.projects, `own-${manager}`);
  const add = async (name: string): Promise<void> => {
    for (const manager of managers) await inClone(rehearsal, ["pack-all", folderOf(manager), name]);
    await run(["npm", "install", "--no-audit"], { cwd: folderOf("npm") });
    await run(["pnpm", "install", "--no-frozen-lockfile"], { cwd: folderOf("pnpm") });
  };
  for (const manager of managers) {
    writeFiles(folderOf(manager), {
      "package.json": { type: "module", dependencies: { msgpackr: "2" } },
      "pnpm-workspace.yaml": { allowBuilds: { "msgpackr-extract": false } },
      "own-msgpackr.ts": readText(import.meta.dirname, "../../programs/own-msgpackr.ts"),
    });
  }
  await add("@quorate/raft");

  // Simulate a `git pull` that changes a package's contents without changing its version.
  const readme = join(rehearsal.checkout, "packages/core/README.md");
  const original = readText(readme);
  writeFileSync(readme, "changed");
  await add("@quorate/codec-msgpack").finally(() => writeFileSync(readme, original));

  await forAll(managers.map(folderOf), async (cwd) => {
    assert.equal(readText(cwd, "node_modules/@quorate/core/README.md"), "changed");
    await run([process.execPath, "--import=@quorate/raft", "own-msgpackr.ts"], { cwd });
  });
}

function inClone({ checkout }: Rehearsal, args: readonly string[]): Promise<string> {
  const env = { TURBO_CACHE_DIR: join(root, ".turbo/cache") };
  return run(["pnpm", ...args], { cwd: checkout, env });
}

/** Removes the workspace's compiler from the PATH, so that the project can't rely on it. */
async function installAndTest(cwd: string): Promise<void> {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  const env = { PATH: folders.filter((folder) => !folder.startsWith(root)).join(delimiter) };
  await run(["npm", "install", "--no-audit"], { cwd, env });
  assert.match(await run(["npm", "test"], { cwd, env }), /pass [1-9]\d*\n. fail 0/);
}
