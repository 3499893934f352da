// The changes that wait for a release, and the order in which packages are published.
import { globSync } from "node:fs";
import type { WorkspacePackage } from "@quorate/repo/workspace";

export function waitingChangesets(workspace: string): readonly string[] {
  return globSync(".changeset/*.md", { cwd: workspace, exclude: [".changeset/README.md"] });
}

/**
 * Sorts packages so that each can be installed as soon as it is published. Development dependencies
 * count too, because the templates use them. Throws if the dependencies form a cycle.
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
    throw new Error(`There is a cycle among ${packages.map(({ folder }) => folder).join(", ")}.`);
  }
  return [...ready, ...dependenciesFirst(packages.filter((each) => !ready.includes(each)))];
}
