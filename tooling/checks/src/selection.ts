// Decides which packages and tests the changed files can affect. A file that no rule explains
// affects everything.
import { affectedParts, type Package, partOf, testsOf } from "./dependents.ts";
import { readers } from "./readers.ts";

/** A package to build, lint and type-check, and the tests of it that must run. */
export interface Selected {
  readonly folder: string;
  /** Test files are relative to `folder`. */
  readonly tests: "all" | readonly string[];
}

export interface Change {
  /** Relative to the root, with forward slashes. */
  readonly path: string;
  readonly isDeleted: boolean;
}

/** Its tests read every file of the repository. */
const tidy = "tooling/tidy";

/** Returns the affected packages, in the order of `packages`. */
export function select(changes: readonly Change[], packages: readonly Package[]): Selected[] {
  if (changes.length === 0) return [];
  const paths = changes.map(({ path }) => path);
  if (paths.some((path) => affectsEverything(path, packages))) {
    return packages.map(({ folder }) => ({ folder, tests: "all" }));
  }
  const code = paths.filter((path) => !isDocument(path) && !isTestFile(path));
  const changedParts = code.flatMap((path) => partOf(path, packages) ?? []);
  const parts = affectedParts(changedParts, packages);
  const testFiles = testFilesOf(changes);

  return packages.flatMap(({ folder }): Selected[] => {
    if (folder === tidy || parts.has(testsOf(folder))) return [{ folder, tests: "all" }];
    const own = testFiles.filter((path) => path.startsWith(`${folder}/`));
    const tests = own.map((path) => path.slice(folder.length + 1));
    return tests.length > 0 ? [{ folder, tests }] : [];
  });
}

/** Returns true for the settings of the workspace, and for other unknown files outside packages. */
export function affectsEverything(path: string, packages: readonly Package[]): boolean {
  // Packages extend these files in their tsconfig.json, without a dependency.
  if (path.startsWith("tooling/tsconfig/")) return true;
  return !isDocument(path) && partOf(path, packages) === undefined;
}

/** No program imports or ships these files. `readers` lists the tests that read some of them. */
function isDocument(path: string): boolean {
  if (path.includes("/templates/")) return false;
  return /\.md$|(^|\/)LICENSE$|^(docs|deploy|\.changeset|\.ci|\.github)\//.test(path);
}

function isTestFile(path: string): boolean {
  return /\/test\/.*\.test\.ts$/.test(path) && !path.includes("/templates/");
}

/** Returns the test files that have changed, or that read a changed file. */
function testFilesOf(changes: readonly Change[]): readonly string[] {
  const files = new Set<string>();
  for (const { path, isDeleted } of changes) {
    if (isTestFile(path) && !isDeleted) files.add(path);
    for (const [reader, inputs] of Object.entries(readers)) {
      if (inputs.some((input) => path.startsWith(input))) files.add(reader);
    }
  }
  return [...files].toSorted();
}
