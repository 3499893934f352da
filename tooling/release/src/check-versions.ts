// Validates the versions in a release against the registry. `changeset version` normally picks
// valid versions, but its `--ignore` flag or a manual edit to a manifest can produce invalid ones.
import type { Manifest } from "@quorate/repo/workspace";
import { minVersion, rcompare, satisfies } from "semver";

/**
 * Throws if a package's version is unchanged even though one of its dependencies has moved outside
 * the published range, or if a package gets a compatible version bump when a dependency got a
 * breaking one.
 *
 * `current` holds the workspace's manifests, and `published` holds every version of them in the
 * registry.
 */
export function checkVersions(current: readonly Manifest[], published: readonly Manifest[]): void {
  const problems = current.flatMap((manifest) => {
    const previous = latestCompatible(manifest, published);
    if (previous === undefined) return [];
    const dependencies = current.filter(({ name }) => name in rangesOf(manifest));
    return dependencies.flatMap((dependency) => problemOf(manifest, previous, dependency) ?? []);
  });
  if (problems.length === 0) return;
  throw new Error(
    `${problems.join("\n")}\nAdd a changeset for each of these packages, then run \`pnpm ` +
      "next-versions`.",
  );
}

/** Returns the latest published version whose `^` range includes the version in `manifest`. */
function latestCompatible(
  manifest: Manifest,
  published: readonly Manifest[],
): Manifest | undefined {
  return published
    .filter(({ name }) => name === manifest.name)
    .filter(({ version }) => satisfies(manifest.version, `^${version}`))
    .toSorted((a, b) => rcompare(a.version, b.version))[0];
}

function problemOf(
  { name, version }: Manifest,
  previous: Manifest,
  dependency: Manifest,
): string | undefined {
  const range = rangesOf(previous)[dependency.name];
  if (range === undefined || satisfies(dependency.version, range)) return undefined;
  const cause = `${dependency.name} went from ${range} to ${dependency.version}`;
  const isCompatible = satisfies(dependency.version, `^${minVersion(range)?.version}`);
  if (!isCompatible) return `${name} needs a breaking version bump, because ${cause}.`;
  if (version === previous.version) return `${name} needs a new version, because ${cause}.`;
  return undefined;
}

function rangesOf(manifest: Manifest): Readonly<Record<string, string>> {
  const { dependencies, optionalDependencies, peerDependencies } = manifest;
  return { ...dependencies, ...optionalDependencies, ...peerDependencies };
}
