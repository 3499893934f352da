// Implements `pnpm release`, which publishes every package version that isn't in the registry yet,
// in dependency order. If it fails partway through, running it again publishes the remaining
// packages.
//
// The registry, credentials and provenance settings come from the npm configuration.
import { execFileSync } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type Manifest,
  publishedPackages,
  root,
  type WorkspacePackage,
} from "@quorate/repo/workspace";
import { checkVersions } from "./check-versions.ts";
import { dependenciesFirst, waitingChangesets } from "./plan.ts";
import { absoluteLinks, manifestLinks, repositoryOf, type Source } from "./repository.ts";
import { outdatedPins } from "./service-pins.ts";

try {
  if (process.argv.length > 2) {
    throw new Error(
      "This command publishes packages and doesn't take any options. For a dry run, use `pnpm " +
        "release-check`.",
    );
  }
  await release();
} catch (error) {
  console.error(`Release failed: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}

async function release(): Promise<void> {
  const repository = repositoryOf(JSON.parse(readFileSync(join(root, "package.json"), "utf8")));
  const packages = dependenciesFirst(publishedPackages());
  checkReady(packages);
  const source = { repository, commit: outputOf("git", ["rev-parse", "HEAD"]) };
  const registry = outputOf("npm", ["config", "get", "registry"]).replace(/\/?$/, "/");
  const manifests = packages.map(({ manifest }) => manifest);
  const published: Manifest[] = [];
  for (const { name } of manifests) published.push(...(await publishedVersions(registry, name)));
  checkVersions(manifests, published);
  const publishedTags = published.map(tagOf);
  const due = packages.filter(({ manifest }) => !publishedTags.includes(tagOf(manifest)));
  console.log(`${due.length} of ${packages.length} packages need to be published to ${registry}`);

  if (due.length > 0) {
    // Start from a clean build, because the compiler leaves stale output behind when a source file
    // is deleted.
    for (const { folder } of packages) {
      rmSync(join(root, folder, "dist"), { recursive: true, force: true });
    }
    // Skip the documentation site, which is deployed by a separate workflow.
    run("turbo", ["run", "build", "--filter=!@quorate/docs", "--output-logs=errors-only"]);
  }
  using temporary = mkdtempDisposableSync(join(tmpdir(), "quorate-publish-"));
  // Pack everything before publishing anything, so that a packing error can't leave a partial
  // release.
  const folders = due.map((each) => prepare(each, source, join(temporary.path, each.folder)));
  const registryFlags = [`--registry=${registry}`, `--@quorate:registry=${registry}`];
  for (const folder of folders) {
    run("npm", ["publish", "--ignore-scripts", "--loglevel=warn", ...registryFlags], folder);
  }
  const tags = outputOf("git", ["tag"]).split("\n");
  for (const tag of manifests.map(tagOf)) {
    if (!tags.includes(tag)) run("git", ["tag", "--no-sign", tag]);
  }
}

function tagOf({ name, version }: Manifest): string {
  return `${name}@${version}`;
}

function checkReady(packages: readonly WorkspacePackage[]): void {
  const changed = outputOf("git", ["status", "--porcelain"]);
  if (changed !== "") {
    throw new Error(
      "The working tree must be clean, because published links point to a commit. Commit these " +
        `changes first:\n${changed}`,
    );
  }
  if (waitingChangesets(root).length > 0) {
    throw new Error(
      "Changesets are waiting to be applied. Run `pnpm next-versions` and commit the result.",
    );
  }
  const outdated = [...outdatedPins(root).keys()];
  if (outdated.length > 0) {
    throw new Error(
      `The counter service is pinned to a different version in ${outdated.join(", ")}. Run ` +
        "`pnpm pin-service` and commit the result.",
    );
  }
  for (const { folder, manifest } of packages) {
    const path = join(root, folder, "CHANGELOG.md");
    const changelog = existsSync(path) ? readFileSync(path, "utf8") : "";
    if (!changelog.includes(`\n## ${manifest.version}\n`)) {
      throw new Error(
        `"${folder}/CHANGELOG.md" doesn't have an entry for ${manifest.version}. Add a ` +
          "changeset for this package.",
      );
    }
  }
}

/** Fetches the manifest of every published version. Returns an empty list for a new package. */
async function publishedVersions(registry: string, name: string): Promise<readonly Manifest[]> {
  const url = `${registry}${name.replace("/", "%2f")}`;
  const response = await fetch(url, { signal: AbortSignal.timeout(60_000) }).catch(() => undefined);
  if (response?.status === 200) {
    // The registry omits `versions` if every version has been unpublished.
    const { versions = {} } = JSON.parse(await response.text());
    return Object.values(versions);
  }
  await response?.body?.cancel();
  if (response?.status === 404) return [];
  throw new Error(
    `${url} returned ${response?.status ?? "no response"}. ` +
      "Check `npm config get registry` and try again.",
  );
}

/**
 * Returns a directory containing the files to publish. `pnpm pack` resolves the `workspace:`
 * ranges, and then we add links to the repository.
 */
function prepare({ folder }: WorkspacePackage, source: Source, into: string): string {
  mkdirSync(into, { recursive: true });
  outputOf("pnpm", ["--dir", folder, "pack", "--out", join(into, "packed.tgz")]);
  run("tar", ["-xzf", "packed.tgz"], into);
  const cwd = join(into, "package");
  // All READMEs are packed regardless of the `files` field. Remove the translations so that npm
  // doesn't pick one for the package page.
  for (const translation of globSync("README.*.md", { cwd })) rmSync(join(cwd, translation));
  const edit = (file: string, change: (text: string) => string): void =>
    writeFileSync(join(cwd, file), change(readFileSync(join(cwd, file), "utf8")));
  edit("package.json", (text) =>
    JSON.stringify({ ...JSON.parse(text), ...manifestLinks(source, folder) }, undefined, 2),
  );
  for (const file of globSync("{*,src/**/*}.md", { cwd })) {
    edit(file, (text) => absoluteLinks(text, source, `${folder}/${file}`));
  }
  return cwd;
}

function run(program: string, args: readonly string[], cwd: string = root): void {
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: "1" };
  execFileSync(program, args, { cwd, env, stdio: "inherit" });
}

function outputOf(program: string, args: readonly string[]): string {
  return execFileSync(program, args, { cwd: root, encoding: "utf8" }).trim();
}
