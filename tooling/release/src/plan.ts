// Finds unreleased changesets and works out the order in which to publish packages.
import { globSync } from "node:fs";
import type { WorkspacePackage } from "@quorate/repo/workspace";

export function waitingChangesets(workspace: string): readonly string[] {
  return globSync(".changeset/*.md", { cwd: workspace, exclude: [".changeset/README.md"] });
}

/**
 * Sorts packages topologically, so that each one is installable as soon as it's published. Dev
 * dependencies are included because the project templates use them. Throws if there's a dependency
 * cycle.
 */
export function dependenciesFirst(
  packages: readonly WorkspacePackage[],
): readonly WorkspacePackage[] {
  if (packages.length === 0) return [];
  const ready = packages.filter(({ manifest }) => {
    const needed = {
      ...manifest.dependencies,
      ...manifest.optionalDependencies,
      ...manifest.peerDependencies,
      ...manifest.devDependencies,
    };
    return !packages.some((other) => other.manifest.name in needed);
  });
  if (ready.length === 0) {
    throw new Error(
      `There is a dependency cycle among ${packages.map(({ folder }) => folder).join(", ")}.`,
    );
  }
  return [...ready, ...dependenciesFirst(packages.filter((each) => !ready.includes(each)))];
}
