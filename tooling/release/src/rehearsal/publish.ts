// A rehearsal makes two releases. The `publish` stage releases every package, and the `patch` stage
// releases one adapter along with the counter service that bundles it. Both run `pnpm release` in a
// copy of the repository.
import assert from "node:assert/strict";
import { appendFileSync, cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";
import { waitingChangesets } from "../plan.ts";
import { check, forAll } from "./checks.ts";
import { download } from "./contents.ts";
import { assertVersions, install, managers } from "./install.ts";
import { lookUp, readText, type Rehearsal, testRepository, writeFiles } from "./rehearsal.ts";

/**
 * Releases every package. Rejects if the release fails, because none of the other stages can run
 * without it.
 */
export async function publish(rehearsal: Rehearsal): Promise<void> {
  const { checkout } = rehearsal;
  if (existsSync(checkout)) {
    console.log(`Reusing the release from an earlier run in "${checkout}"`);
    const hasReleased = (await git(checkout, "tag")) !== "";
    if (hasReleased) return;
  } else {
    await copyRepository(checkout);
  }
  const manifest = JSON.parse(readText(checkout, "package.json"));
  writeFiles(checkout, { "package.json": { ...manifest, repository: undefined } });
  await check("a release refuses to start if package.json doesn't set `repository`", () =>
    assert.rejects(release(rehearsal), /"repository" .* is not set/),
  );
  writeFiles(checkout, { "package.json": { ...manifest, repository: testRepository } });
  await commitVersions(checkout);

  const packages = publishedPackages(checkout);
  const isPublished = await check(`${packages.length} packages are built and published`, () =>
    release(rehearsal),
  );
  assert(isPublished, "the other stages need the published packages");
  await check("every package is tagged and was published after its dependencies", async () => {
    const tags = (await git(checkout, "tag")).split("\n");
    const createdMs = async (name: string) => {
      const { time } = await lookUp(rehearsal, name);
      return Date.parse(time["created"] ?? "");
    };
    await forAll(packages, async ({ manifest: { name, version, dependencies = {} } }) => {
      assert(tags.includes(`${name}@${version}`), `${name} wasn't tagged`);
      const own = Object.keys(dependencies).filter((each) => each.startsWith("@quorate/"));
      for (const dependency of own) {
        const isInOrder = (await createdMs(dependency)) < (await createdMs(name));
        assert(isInOrder, `${name} was published before ${dependency}`);
      }
    });
  });
  await check("running the release again doesn't publish anything", async () =>
    assert.deepEqual(await release(rehearsal), []),
  );
}

/** Releases a patch version of one adapter, and upgrades each package manager's project to it. */
export async function checkPatch(rehearsal: Rehearsal): Promise<void> {
  const { checkout } = rehearsal;
  const name = "@quorate/storage-file";
  const folder = join(checkout, "packages/storage-file");
  await forAll(managers, (manager) => install(rehearsal, manager));

  const previous: string = JSON.parse(readText(folder, "package.json")).version;
  const version = previous.replace(/\d+$/, (patch) => String(Number(patch) + 1));
  const mark = `This is the patch ${version}.`;
  appendFileSync(join(folder, "src/index.ts"), `console.log("${mark}");\n`);
  writeFiles(checkout, { ".changeset/rehearsal.md": `---\n"${name}": patch\n---\n\n${mark}\n` });
  await check("a release rejects uncommitted changes", () =>
    assert.rejects(release(rehearsal), /Commit these/),
  );
  await commit(checkout);
  await check("a release rejects unapplied changesets", () =>
    assert.rejects(release(rehearsal), /Changesets are waiting/),
  );
  await check("a release rejects a version bump that leaves out the counter service", () =>
    releaseWithoutService(rehearsal),
  );
  await commitVersions(checkout);
  await check(
    "provenance can be required through the environment, and fails outside a CI workflow",
    () =>
      assert.rejects(
        release(rehearsal, { NPM_CONFIG_PROVENANCE: "true" }),
        /provenance generation/i,
      ),
  );
  await check(`only ${name} ${version} and the service that bundles it are published`, async () => {
    const service = JSON.parse(readText(checkout, "apps/counter/package.json"));
    const expected = [`${name}@${version}`, `${service.name}@${service.version}`];
    assert.deepEqual(await release(rehearsal), expected);
    assert(readText(folder, "CHANGELOG.md").includes(mark));
    const { unpacked, files } = await download(rehearsal, service);
    const bundle = files.filter((file) => file.startsWith("dist/bin-"));
    const hasPatch = bundle.some((file) => readText(unpacked, file).includes(mark));
    assert(hasPatch, "the counter service's bundle doesn't include the patch");
  });
  await forAll(managers, (manager) =>
    check(
      `${manager.name} installs the patch, and it works with packages from the first release`,
      async () => {
        const project = await install(rehearsal, manager);
        await run([...manager.update, name, "@quorate/counter"], project);
        await assertVersions(rehearsal, manager);
        for (const file of ["replicated-state.ts", "shop.ts", "free-addresses.ts"]) {
          cpSync(join(checkout, "examples", file), join(project.cwd, file));
        }
        assert.match(
          await run([...manager.node, "replicated-state.ts"], project),
          new RegExp(`${mark}[^]*without the leader: 4`),
        );
      },
    ),
  );
}

async function releaseWithoutService(rehearsal: Rehearsal): Promise<void> {
  const { checkout } = rehearsal;
  const ignored = ["--ignore=@quorate/counter", "--ignore=@quorate/demo"];
  await run(["pnpm", "run", "changeset", "version", ...ignored], { cwd: checkout });
  await commit(checkout);
  try {
    await assert.rejects(release(rehearsal), /@quorate\/counter needs a new version/);
  } finally {
    await git(checkout, "reset", "--hard", "HEAD~1");
  }
}

async function copyRepository(checkout: string): Promise<void> {
  const listing = await git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard");
  for (const path of listing.split("\0")) {
    if (path !== "" && existsSync(join(root, path))) cpSync(join(root, path), join(checkout, path));
  }
  await git(checkout, "init", "--initial-branch=main");
  await run(["pnpm", "install", "--frozen-lockfile", "--prefer-offline"], { cwd: checkout });
  await commit(checkout);
}

/**
 * Applies any pending changesets and commits the new versions, just as a release pull request
 * would.
 */
async function commitVersions(checkout: string): Promise<void> {
  if (waitingChangesets(checkout).length > 0) {
    await run(["pnpm", "run", "next-versions"], { cwd: checkout });
  }
  await commit(checkout);
}

/** Runs `pnpm release` and resolves to the `name@version` of each package that was published. */
async function release(
  { checkout, publisher }: Rehearsal,
  more: NodeJS.ProcessEnv = {},
): Promise<readonly string[]> {
  const reuse = { TURBO_CACHE_DIR: join(root, ".turbo/cache") };
  const output = await run(["pnpm", "run", "release"], {
    cwd: checkout,
    env: { ...publisher, ...reuse, ...more },
  });
  return [...(output.match(/(?<=^\+ )\S+@\S+$/gm) ?? [])];
}

async function commit(checkout: string): Promise<void> {
  await git(checkout, "add", "--all");
  const author = ["-c", "user.name=Rehearsal", "-c", "user.email=rehearsal@example.org"];
  if ((await git(checkout, "status", "--porcelain")) !== "") {
    await git(checkout, ...author, "commit", "--no-gpg-sign", "--message=Rehearse");
  }
}

function git(cwd: string, ...args: readonly string[]): Promise<string> {
  // Git sets these variables when it runs a hook, and they would redirect our commands to the real
  // repository.
  return run(["git", ...args], {
    cwd,
    env: { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined },
  });
}
