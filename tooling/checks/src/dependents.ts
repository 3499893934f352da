// Follows a change to the packages that use the changed code.
//
// A package has two parts: its tests, and its product, which is everything else. The locks use the
// simulator only in their tests. So a change of the simulator affects these tests, but not the
// service that uses the locks.
import { posix } from "node:path";
import type { WorkspacePackage } from "./workspace.ts";

export interface Package extends WorkspacePackage {
  /** The text of each source file, by its path relative to the root. */
  readonly sources: ReadonlyMap<string, string>;
}

/** The folder of a package stands for its product, and `FOLDER/test` for its tests. */
type Part = string;

export function testsOf(folder: string): Part {
  return `${folder}/test`;
}

/** Returns undefined for a path outside all packages. */
export function partOf(path: string, packages: readonly WorkspacePackage[]): Part | undefined {
  const folder = packages.find((each) => isInside(path, each.folder))?.folder;
  if (folder === undefined) return undefined;
  const isForTests = isInside(path, testsOf(folder)) || path === `${folder}/vitest.config.ts`;
  return isForTests ? testsOf(folder) : folder;
}

/** Returns the changed parts, and all parts that use them, directly or through others. */
export function affectedParts(
  changed: readonly Part[],
  packages: readonly Package[],
): ReadonlySet<Part> {
  const uses = packages.flatMap((each) => [...usesOf(each, packages)]);
  const affected = new Set(changed);
  // The loop also visits the parts that it adds.
  for (const part of affected) {
    for (const { user, used } of uses) {
      if (used === part) affected.add(user);
    }
  }
  return affected;
}

function* usesOf(
  { folder, manifest, sources }: Package,
  packages: readonly Package[],
): Iterable<{ readonly user: Part; readonly used: Part | undefined }> {
  yield { user: testsOf(folder), used: folder };
  const { dependencies, peerDependencies, optionalDependencies, devDependencies = {} } = manifest;
  const shipped = { ...dependencies, ...peerDependencies, ...optionalDependencies };
  for (const other of packages) {
    if (other.manifest.name in shipped) yield { user: folder, used: other.folder };
    if (other.manifest.name in devDependencies) yield { user: testsOf(folder), used: other.folder };
  }
  // A source can also name a package that it cannot import, for example in the hint of an error.
  const importable = packages.filter(
    (other) => other.manifest.name in { ...shipped, ...devDependencies },
  );
  // The manifest does not show that a product bundles a development dependency, that a test uses
  // the helpers of other tests, or that a tool imports a file by a relative path.
  for (const [path, text] of sources) {
    const user = partOf(path, packages) ?? folder;
    for (const [, specifier = ""] of text.matchAll(/["`]((?:@quorate|\.\.)\/[^"`\s]+)["`]/g)) {
      yield { user, used: partOf(resolve({ specifier, from: path }, importable), packages) };
    }
  }
}

/** Returns a path in the package that a specifier names. */
function resolve(
  { specifier, from }: { readonly specifier: string; readonly from: string },
  packages: readonly Package[],
): string {
  if (specifier.startsWith("..")) return posix.join(from, "..", specifier);
  const target = packages.find(({ manifest }) => isInside(specifier, manifest.name));
  return target === undefined ? specifier : specifier.replace(target.manifest.name, target.folder);
}

function isInside(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}
