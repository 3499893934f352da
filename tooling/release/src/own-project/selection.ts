// Works out which Quorate packages a project needs, and which package.json field each one belongs
// in.
import { type Manifest, publishedPackages } from "@quorate/repo/workspace";
import { reject } from "create-quorate/workspace";
import { isAdapter, type Project } from "./project.ts";

/** The manifests of all published Quorate packages, keyed by name. */
export const ours: ReadonlyMap<string, Manifest> = new Map(
  publishedPackages().map(({ manifest }) => [manifest.name, manifest]),
);

/**
 * In priority order. A package needed by several fields goes in the first of them, so that
 * production installs still include it.
 */
const fields = ["dependencies", "optionalDependencies", "devDependencies"] as const;

/** Maps each package name to the package.json field that it belongs in. */
export type Selection = ReadonlyMap<string, (typeof fields)[number]>;

/**
 * Selects the `added` packages, the Quorate packages that the project already uses, and their
 * transitive dependencies.
 */
export function select(
  project: Project,
  added: readonly string[],
  { isDev = false } = {},
): Selection {
  if (isAdapter(project)) {
    // Adapters can only list vendored files in `devDependencies`. A local path anywhere else would
    // make the published adapter impossible to install.
    const listed = [...fields, "peerDependencies" as const].map((field) => project[field]);
    const names = withDependencies([...added, ...listed.flatMap(ourNamesIn)]);
    return new Map([...names].map((name) => [name, "devDependencies"]));
  }
  const selection = new Map<string, (typeof fields)[number]>();
  const fieldOfAdded = isDev ? "devDependencies" : "dependencies";
  for (const field of fields) {
    const listed = ourNamesIn(project[field]);
    const names = field === fieldOfAdded ? [...added, ...listed] : listed;
    for (const name of withDependencies(names)) {
      if (!selection.has(name)) selection.set(name, field);
    }
  }
  return selection;
}

/**
 * Adds peer dependencies to an adapter for the `added` packages and any Quorate packages it already
 * depends on.
 */
export function withPeers(adapter: Project, added: readonly string[]): Project {
  const listed = ourNamesIn({ ...adapter.dependencies, ...adapter.optionalDependencies });
  const peerDependencies = { ...adapter.peerDependencies };
  for (const name of [...added, ...listed]) {
    peerDependencies[name] ??= `^${ours.get(name)?.version}`;
  }
  return { ...adapter, peerDependencies };
}

/** Returns a copy of the project with a `file:` dependency for each selected package. */
export function withFiles(
  project: Project,
  selection: Selection,
  files: ReadonlyMap<string, string>,
): Project {
  const changed = { ...project };
  for (const field of fields) {
    const entries = Object.entries(project[field] ?? {}).filter(([name]) => !selection.has(name));
    for (const [name, file] of files) {
      if (selection.get(name) === field) entries.push([name, `file:${file}`]);
    }
    entries.sort(([a], [b]) => a.localeCompare(b, "en"));
    if (entries.length > 0 || field in project) changed[field] = Object.fromEntries(entries);
  }
  return changed;
}

function withDependencies(names: readonly string[]): ReadonlySet<string> {
  const needed = new Set(names);
  // Iterating over a Set also visits items added along the way, so this finds transitive
  // dependencies too.
  for (const name of needed) {
    const manifest = ours.get(name);
    if (manifest === undefined) {
      reject(
        `There's no package called "${name}" in this clone.`,
        "Remove it from the command line or package.json, and use npm to install third-party " +
          `libraries. Available packages: ${[...ours.keys()].join(", ")}.`,
      );
    }
    const ranges = { ...manifest.dependencies, ...manifest.optionalDependencies };
    for (const dependency of ourNamesIn(ranges)) needed.add(dependency);
  }
  return needed;
}

function ourNamesIn(ranges: Manifest["dependencies"] = {}): readonly string[] {
  return Object.keys(ranges).filter((name) => ours.has(name) || name.startsWith("@quorate/"));
}
